/// What `expect` claims.
package struct ClaimParameter: Parameter {
  package var usage: String { Expectation.forms.map(\.usage).joined(separator: " | ") }
  package var words: [WordKind] { [.words(Expectation.firstWords), .node, .value] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> Expectation { try .read(from: &reader) }
  package func text(_ written: Expectation) -> String { "\(written)" }
}

extension Parameter where Self == ClaimParameter {
  static var claim: ClaimParameter { ClaimParameter() }
}
