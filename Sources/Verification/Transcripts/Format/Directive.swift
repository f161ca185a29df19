import Raft

/// One step of a transcript: a command, its input and its expected output.
package struct Directive: Hashable, Sendable {
  /// The file name, for error messages.
  package var file: String
  /// The 1-based line number of the command.
  package var line: Int
  package var command: String
  package var arguments: [DirectiveArgument]
  /// The text between the command and `----`, with surrounding whitespace trimmed.
  package var input: String
  /// The expected output. Every line ends with a newline.
  package var expected: String
  /// The 0-based line range of the expected output, including any extra `----` separators that enclose it.
  var block: Range<Int>

  /// The 1-based line number at which the expected output starts.
  package var expectedLine: Int { block.lowerBound + 1 }

  /// Returns whether `output` matches the expected output byte for byte. Canonically equivalent strings, such as a precomposed and a
  /// decomposed é, do not match.
  package func expects(_ output: String) -> Bool { output.hasSameBytes(as: expected) }

  /// The command and its arguments in transcript syntax.
  package var text: String {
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

/// An argument of a directive: `key`, `key=value` or `key=(value, value)`.
package struct DirectiveArgument: Hashable, Sendable {
  package var key: String
  /// The values after the `=`, or nil if there is no `=`.
  package var values: [String]?

  package init(key: String, values: [String]? = nil) {
    self.key = key
    self.values = values
  }
}

extension Directive {
  /// Parses a Boolean in any spelling that etcd/raft's tests accept.
  func boolean(_ value: String, of key: String) throws(TranscriptError) -> Bool {
    do throws(GoNumber.Problem) { return try GoNumber.boolean(value) } catch {
      throw self.error("expected \(key)=true or \(key)=false" + but(value))
    }
  }

  /// Parses a node ID.
  func node(_ value: String, of key: String) throws(TranscriptError) -> NodeID { NodeID(try number(value, of: key) as UInt64) }

  /// Parses an integer. A leading sign is allowed only for signed types.
  func number<Number: FixedWidthInteger>(_ value: String, of key: String) throws(TranscriptError) -> Number {
    let isSign: (UInt8) -> Bool = { $0 == UInt8(ascii: "+") || $0 == UInt8(ascii: "-") }
    let digits = Number.isSigned && value.utf8.first.map(isSign) == true ? value.utf8.dropFirst() : value.utf8[...]
    guard digits.allSatisfy(GoNumber.isDigit), let number = Number(value) else {
      throw error("expected a number for \(key)" + but(value))
    }
    return number
  }

  /// Returns the suffix `, not VALUE` for an error message, or an empty string if `value` is empty.
  private func but(_ value: String) -> String { value.isEmpty ? "" : ", not \(value)" }
}
