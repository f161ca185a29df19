extension Recording {
  /// Loads a file and decodes its header.
  ///
  /// - Throws: ``RecordingError``.
  package init(path: String) throws(RecordingError) {
    let bytes: [UInt8]
    do throws(FileCalls.Failure) { bytes = try FileCalls.read(path) } catch { throw .unreadable(error.reason) }
    try self.init(bytes, name: path)
  }

  /// Loads the recordings at the given paths, which may be files or directories.
  ///
  /// - Throws: ``RecordingLoadError`` with the file name and the cause.
  package static func load(_ names: [String]) throws(RecordingLoadError) -> [Recording] {
    let paths: [String]
    do throws(RecordingError) { paths = try RecordingFiles.paths(in: names) } catch { throw RecordingLoadError(description: "\(error)") }
    if paths.isEmpty {
      throw RecordingLoadError(description: "\(names.joined(separator: " ")): contains no recordings; expected files that end with .frlog")
    }
    var recordings: [Recording] = []
    for path in paths {
      do throws(RecordingError) { recordings.append(try Recording(path: path)) } catch {
        throw RecordingLoadError(description: "\(path): \(error)")
      }
    }
    return recordings
  }
}
