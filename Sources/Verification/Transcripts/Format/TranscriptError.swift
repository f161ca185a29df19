/// An error that makes a transcript invalid, with its location.
package struct TranscriptError: Error, Hashable, Sendable, CustomStringConvertible {
  package var file: String
  /// The 1-based line number.
  package var line: Int
  /// A description of what was expected or could not be parsed.
  package var expectation: String

  package init(file: String, line: Int, expectation: String) {
    self.file = file
    self.line = line
    self.expectation = expectation
  }

  /// Formatted as `file:line: expectation`.
  package var description: String { "\(file):\(line): \(expectation)" }
}
