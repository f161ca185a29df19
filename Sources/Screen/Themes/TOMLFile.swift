import TextFormats

/// An error or a warning about a theme or the configuration.
package struct UserFileError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file that has the problem, or nil if no file was read.
  package var file: String?
  /// The one-based line number, or nil if the problem is not on a particular line.
  package var line: Int?
  package var problem: String

  package init(file: String? = nil, line: Int? = nil, problem: String) {
    self.file = file
    self.line = line
    self.problem = problem
  }

  package var description: String {
    [file, line.map { String($0) }].compactMap { $0 }.map { $0 + ":" }.joined() + (file == nil ? "" : " ") + problem
  }
}

package enum TOMLFile {
  /// Decodes the bytes of a theme or the configuration.
  ///
  /// - Parameter expected: A description of the expected contents, for error messages.
  package static func text(of bytes: [UInt8], file: String, expected: String) throws(UserFileError) -> String {
    guard bytes.count <= InputLimits.tomlBytes else {
      throw UserFileError(file: file, problem: "is larger than \(InputLimits.tomlBytes >> 20) MiB; expected \(expected)")
    }
    do throws(SourceText.DecodingError) { return try SourceText.decode(bytes) } catch {
      throw UserFileError(file: file, line: error.line, problem: error.problem + (error.line == nil ? "; expected \(expected)" : ""))
    }
  }
}
