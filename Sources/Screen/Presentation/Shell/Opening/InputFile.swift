import TextFormats

/// Decodes the bytes of a scenario, a lesson or another text file that the user opens.
package enum InputFile {
  package struct Problem: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
  }

  /// - Parameter expected: A description of the expected kind of file, used in error messages.
  package static func text(of bytes: [UInt8], name: String, expected: String) throws(Problem) -> String {
    if bytes.count > InputLimits.fileBytes {
      // Three consecutive zero bytes mean a binary file. Even UTF-16 text never has them.
      let isBinary: Bool = (0..<1022).contains { bytes[$0...].starts(with: [0, 0, 0]) }
      let problem: String = isBinary ? SourceText.DecodingError.notText.problem : "is larger than \(InputLimits.fileBytes >> 20) MiB"
      throw Problem(description: "\(name): \(problem); expected \(expected)")
    }
    do throws(SourceText.DecodingError) { return try SourceText.decode(bytes) } catch {
      throw Problem(description: error.line.map { "\(name):\($0): \(error.problem)" } ?? "\(name): \(error.problem); expected \(expected)")
    }
  }
}
