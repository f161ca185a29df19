/// Locates recording files.
package enum RecordingFiles {
  /// The maximum depth of the directory search.
  private static let depthMax = 4

  /// Expands paths into recording files. File paths are returned unchanged, and directories are searched recursively for `.frlog` files.
  ///
  /// - Throws: ``RecordingError/unreadable(_:)`` with the path that failed.
  package static func paths(in names: [String]) throws(RecordingError) -> [String] {
    var paths: [String] = []
    for name in names {
      if FileCalls.isDirectory(name) { try add(name, depth: 0, to: &paths) } else { paths.append(name) }
    }
    return paths
  }

  private static func add(_ directory: String, depth: Int, to paths: inout [String]) throws(RecordingError) {
    let names: [String]
    do throws(FileCalls.Failure) { names = try FileCalls.names(in: directory) } catch {
      throw .unreadable("\(directory): \(error.reason)")
    }
    for name in names {
      let path = directory.hasSuffix("/") ? directory + name : "\(directory)/\(name)"
      if name.hasSuffix(RecordingRing.ending) {
        paths.append(path)
      } else if depth < depthMax, FileCalls.isDirectory(path) {
        try add(path, depth: depth + 1, to: &paths)
      }
    }
  }
}
