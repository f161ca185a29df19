/// An error that makes a transcript invalid, with its location.
public struct TranscriptError: Error, Hashable, Sendable, CustomStringConvertible {
  public var file: String
  /// The 1-based line number.
  public var line: Int
  /// A description of what was expected or could not be parsed.
  public var expectation: String

  public init(file: String, line: Int, expectation: String) {
    self.file = file
    self.line = line
    self.expectation = expectation
  }

  /// Formatted as `file:line: expectation`.
  public var description: String { "\(file):\(line): \(expectation)" }
}
