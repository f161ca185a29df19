import Simulation

/// Parses a free-text argument of a command: a key or a value.
package struct TextParameter: InputParameter {
  package let usage: String
  package let words: [WordKind]
  fileprivate let expected: String

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> String { try reader.text(expected) }
  package func text(_ written: String) -> String { quoted(written) }
  package func encode(_ held: String, to record: inout InputRecord) { record.writer.write(text: held) }
  package func decode(_ record: inout InputReader) -> String? { record.reader.readText() }
}

extension Parameter where Self == TextParameter {
  static var value: TextParameter { TextParameter(usage: "VALUE", words: [.value], expected: "a value") }
  static var key: TextParameter { TextParameter(usage: "KEY", words: [.key], expected: "a key") }
}

/// Parses the `NODE VALUE` pairs of the `contend` command, each of which is one concurrent proposal.
package struct ContendersParameter: Parameter {
  package var usage: String { "NODE VALUE NODE VALUE …" }
  package var words: [WordKind] { [.node, .value] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> [Contender] {
    var contenders: [Contender] = []
    repeat {
      let node = try reader.node()
      contenders.append(Contender(node: node, value: try reader.text("a value")))
    } while !reader.isAtEnd
    if contenders.count < 2 { throw reader.unexpected("a second node and value") }
    return contenders
  }

  package func text(_ written: [Contender]) -> String { written.map { "\($0.node) \(quoted($0.value))" }.joined(separator: " ") }
}

extension Parameter where Self == ContendersParameter {
  static var contenders: ContendersParameter { ContendersParameter() }
}

package struct Contender: Hashable, Sendable {
  package var node: NodeSelector
  package var value: String

  package init(node: NodeSelector, value: String) {
    self.node = node
    self.value = value
  }
}
