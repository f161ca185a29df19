import Platform
import TextFormats

/// An error or a warning about a theme or the configuration.
public struct UserFileError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file that has the problem, or nil if no file was read.
  public var file: String?
  /// The one-based line number, or nil if the problem is not on a particular line.
  public var line: Int?
  public var problem: String

  public var description: String {
    [file, line.map(String.init)].compactMap { $0 }.map { $0 + ":" }.joined() + (file == nil ? "" : " ") + problem
  }
}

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
    guard bytes.count <= InputLimits.tomlBytes else {
      throw UserFileError(file: path, problem: "is larger than \(InputLimits.tomlBytes >> 20) MiB; expected \(expected)")
    }
    do throws(SourceText.DecodingError) { return try SourceText.decode(bytes) } catch {
      throw UserFileError(file: path, line: error.line, problem: error.problem + (error.line == nil ? "; expected \(expected)" : ""))
    }
  }
}
