import Platform

/// A directory for files that nobody needs afterwards.
enum TemporaryDirectory {
  /// Makes one that only its owner can read, and removes it when the body has ended.
  ///
  /// - Throws: ``Failure`` where the system does not allow it, and what the body throws.
  static func with<Result>(_ body: (String) throws -> Result) throws -> Result {
    let parent = ProcessInfo.processInfo.environment["TMPDIR"] ?? "/tmp"
    var pattern = Array("\(parent)/fastraft-XXXXXX".utf8CString)
    guard let path = pattern.withUnsafeMutableBufferPointer({ mkdtemp($0.baseAddress!).map { String(cString: $0) } }) else {
      throw Failure.unusable("\(parent): \(String(cString: strerror(errno))); expected a directory for temporary files")
    }
    defer { try? FileManager.default.removeItem(atPath: path) }
    return try body(path)
  }
}
