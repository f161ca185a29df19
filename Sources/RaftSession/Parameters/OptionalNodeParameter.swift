import Raft
import RaftSimulation

/// `[at NODE]`: one node that is up; without it all are meant.
package struct OptionalNodeParameter: InputParameter {
  /// What begins it.
  static let word = "at"
  /// What a journal holds instead of a node where all are meant.
  private static let allNodes: NodeID = 0

  package var usage: String { "[at NODE]" }
  package var words: [WordKind] { [.words([Self.word]), .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector? {
    reader.take(Self.word) ? try reader.node() : nil
  }

  package func text(_ written: NodeSelector?) -> String { written.map { "\(Self.word) \($0)" } ?? "" }

  package func meanings(of written: NodeSelector?, in run: Run) throws(CommandFailure) -> [NodeID?] {
    guard let written else { return [nil] }
    return [try run.running(written)]
  }

  package func words(for held: NodeID?, lastingIn run: Run?) -> NodeSelector? { held.map(NodeSelector.id) }
  package func encode(_ held: NodeID?, to record: inout InputRecord) { record.writer.write(number: (held ?? Self.allNodes).value) }

  package func decode(_ record: inout InputReader) -> NodeID?? {
    guard let node = record.reader.readNumber().map({ NodeID($0) }), node <= NodeID(ClusterSettings.nodeCountMax) else { return nil }
    return .some(node == Self.allNodes ? nil : node)
  }
}

extension Parameter where Self == OptionalNodeParameter {
  static var atNode: OptionalNodeParameter { OptionalNodeParameter() }
}
