import Platform
import TextFormats
@_exported import Themes

enum UserFile {
  /// Reads and decodes a text file.
  ///
  /// - Parameters:
  ///   - expected: A description of the expected contents, for error messages.
  ///   - alternative: Text appended to `expected` in the error for a missing file.
  static func text(of path: String, expected: String, orIfMissing alternative: String = "") throws(UserFileError) -> String {
    guard let isDirectory: Bool = SystemFile.isDirectory(path) else {
      throw UserFileError(file: path, problem: "no such file; expected \(expected + alternative)")
    }
    if isDirectory { throw UserFileError(file: path, problem: "is a directory; expected \(expected)") }
    guard let bytes: [UInt8] = SystemFile.bytes(of: path, countMax: InputLimits.tomlBytes + 1) else {
      throw UserFileError(file: path, problem: "cannot be read; check its permissions")
    }
    return try TOMLFile.text(of: bytes, file: path, expected: expected)
  }
}
