import Raft
import RaftSimulation

/// `[at NODE]` or `[from NODE]`: who is asked, where it shall not be the leader of the highest term: an older one, or one that leads no more.
package struct AskedParameter: InputParameter {
  fileprivate let word: String

  package var usage: String { "[\(word) NODE]" }
  package var words: [WordKind] { [.words([word]), .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector? {
    reader.take(word) ? try reader.node() : nil
  }
  package func text(_ written: NodeSelector?) -> String { written.map { "\(word) \($0)" } ?? "" }

  package func meanings(of written: NodeSelector?, in run: Run) throws(CommandFailure) -> [NodeID?] {
    guard let written else { return [nil] }
    return [try run.running(written)]
  }

  package func words(for held: NodeID?, lastingIn run: Run?) -> NodeSelector? { held.map(NodeSelector.id) }

  /// A journal knows by the byte that begins the input whether a node follows, so that older ones are read as before.
  package func encode(_ held: NodeID?, to record: inout InputRecord) {
    guard let held else { return }
    record.codePosition = 1
    record.writer.write(number: held.value)
  }

  package func decode(_ record: inout InputReader) -> NodeID?? {
    record.codePosition == 0 ? .some(nil) : record.readNode().map { .some($0) }
  }
}

extension Parameter where Self == AskedParameter {
  static func asked(_ word: String) -> AskedParameter { AskedParameter(word: word) }
}
