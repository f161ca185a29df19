/// One step of a transcript: a command, its input and its expected output.
public struct Directive: Hashable, Sendable {
  /// The file name, for error messages.
  public var file: String
  /// The 1-based line number of the command.
  public var line: Int
  public var command: String
  public var arguments: [DirectiveArgument]
  /// The text between the command and `----`, with surrounding whitespace trimmed.
  public var input: String
  /// The expected output. Every line ends with a newline.
  public var expected: String
  /// The 0-based line range of the expected output, including any extra `----` separators that enclose it.
  var block: Range<Int>

  /// The 1-based line number at which the expected output starts.
  public var expectedLine: Int { block.lowerBound + 1 }

  /// Returns whether `output` matches the expected output byte for byte. Canonically equivalent strings, such as a precomposed and a
  /// decomposed é, do not match.
  public func expects(_ output: String) -> Bool { output.hasSameBytes(as: expected) }

  /// The command and its arguments in transcript syntax.
  public var text: String {
    arguments.reduce(into: command) { text, argument in
      text += " " + argument.key
      guard let values = argument.values else { return }
      text += "=" + (values.count == 1 ? values[0] : "(" + values.joined(separator: ",") + ")")
    }
  }

  /// Creates an error located at this directive.
  func error(_ expectation: String) -> TranscriptError {
    TranscriptError(file: file, line: line, expectation: "\(command): \(expectation)")
  }
}
