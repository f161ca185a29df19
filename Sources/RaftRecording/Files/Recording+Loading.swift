extension Recording {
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
