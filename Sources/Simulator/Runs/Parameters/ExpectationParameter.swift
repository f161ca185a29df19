/// Parses the assertion that follows `expect` in a command.
package struct ExpectationParameter: Parameter {
  package var usage: String { Expectation.forms.map { $0.usage }.joined(separator: " | ") }
  package var words: [WordKind] { [.condition] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Expectation { try .read(from: &reader) }
  package func text(_ written: Expectation) -> String { "\(written)" }
}

extension Parameter where Self == ExpectationParameter {
  static var expectation: ExpectationParameter { ExpectationParameter() }
}

/// Parses the condition that `watch` sets, or `off`.
package struct WatchParameter: Parameter {
  static let off = WordKind.Example("off", "stop watching")

  package var usage: String { "EXPECTATION|off" }
  package var words: [WordKind] { [.condition] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Expectation? {
    reader.take(Self.off.text) ? nil : try .read(from: &reader)
  }

  package func text(_ written: Expectation?) -> String { written?.description ?? Self.off.text }
}

/// Parses the optional `until EXPECTATION` clause, which gives the condition at which `play` stops.
package struct UntilParameter: Parameter {
  static let word = "until"
  static let example = WordKind.Example(word, "stop when a condition is true")

  package var usage: String { "[until EXPECTATION]" }
  package var words: [WordKind] { [.examples([Self.example]), .condition] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Expectation? {
    reader.take(Self.word) ? try .read(from: &reader) : nil
  }

  package func text(_ written: Expectation?) -> String { written.map { "\(Self.word) \($0)" } ?? "" }
}

extension Parameter where Self == UntilParameter {
  static var until: UntilParameter { UntilParameter() }
}
