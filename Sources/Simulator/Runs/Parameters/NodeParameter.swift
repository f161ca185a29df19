import Raft
import Simulation

/// Parses a command argument that names a node.
package struct NodeParameter: InputParameter {
  /// The state that the node must be in for the command to be valid.
  enum Requirement: Sendable {
    case up
    /// The node must be down, because the command erases or replaces its disk.
    case down
    /// The node is the target of a leadership transfer. It may be in any state, but the cluster must have a leader.
    case successor
    case known
    /// The node must have a pending disk write.
    case writing
  }

  fileprivate let requirement: Requirement

  package var usage: String { "NODE" }
  package var words: [WordKind] { [.node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector {
    if requirement == .successor {
      reader.skip("leadership")
      reader.skip("to")
    }
    return try reader.node()
  }

  package func text(_ written: NodeSelector) -> String { "\(written)" }

  package func resolve(_ written: NodeSelector, in run: Run) throws(CommandFailure) -> [NodeID] {
    switch requirement {
    case .up: [try run.running(written)]
    case .down: [try run.stopped(written)]
    case .known: [try run.known(written)]
    case .successor: [try run.successor(written)]
    case .writing: [try run.writing(written)]
    }
  }

  package func words(for held: NodeID, stableIn run: Run?) -> NodeSelector { .id(held) }
  package func encode(_ held: NodeID, to record: inout InputRecord) { record.writer.write(number: held.value) }
  package func decode(_ record: inout InputReader) -> NodeID? { record.readNode() }
}

extension Parameter where Self == NodeParameter {
  static func node(_ requirement: NodeParameter.Requirement) -> NodeParameter { NodeParameter(requirement: requirement) }
  static var node: NodeParameter { .node(.up) }
}

/// Parses the optional `at NODE` clause, which must name a running node. Without it, the command applies to all nodes.
package struct OptionalNodeParameter: InputParameter {
  static let word = "at"
  /// The node ID that means "all nodes" in an encoded journal.
  private static let allNodes: NodeID = 0

  package var usage: String { "[at NODE]" }
  package var words: [WordKind] { [.word(Self.word, "at one node only"), .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector? {
    reader.take(Self.word) ? try reader.node() : nil
  }

  package func text(_ written: NodeSelector?) -> String { written.map { "\(Self.word) \($0)" } ?? "" }

  package func resolve(_ written: NodeSelector?, in run: Run) throws(CommandFailure) -> [NodeID?] {
    guard let written else { return [nil] }
    return [try run.running(written)]
  }

  package func words(for held: NodeID?, stableIn run: Run?) -> NodeSelector? { held.map(NodeSelector.id) }
  package func encode(_ held: NodeID?, to record: inout InputRecord) { record.writer.write(number: (held ?? Self.allNodes).value) }

  package func decode(_ record: inout InputReader) -> NodeID?? {
    guard let node = record.reader.readNumber().map({ NodeID($0) }), node <= ClusterSettings.nodeIDMax else { return nil }
    return .some(node == Self.allNodes ? nil : node)
  }
}

extension Parameter where Self == OptionalNodeParameter {
  static var atNode: OptionalNodeParameter { OptionalNodeParameter() }
}

/// Parses an optional `at NODE` or `from NODE` clause, which sends a request to that node instead of the current leader.
package struct RecipientParameter: InputParameter {
  fileprivate let word: String

  package var usage: String { "[\(word) NODE]" }
  package var words: [WordKind] { [.word(word, "ask another node than the leader"), .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector? {
    reader.take(word) ? try reader.node() : nil
  }
  package func text(_ written: NodeSelector?) -> String { written.map { "\(word) \($0)" } ?? "" }

  package func resolve(_ written: NodeSelector?, in run: Run) throws(CommandFailure) -> [NodeID?] {
    guard let written else { return [nil] }
    return [try run.running(written)]
  }

  package func words(for held: NodeID?, stableIn run: Run?) -> NodeSelector? { held.map(NodeSelector.id) }

  /// Encodes the node ID, if there is one. The verb has two opcodes, and only the second is followed by a node ID. The first opcode is used
  /// when no node is given, so journals written before this parameter was added can still be decoded.
  package func encode(_ held: NodeID?, to record: inout InputRecord) {
    guard let held else { return }
    record.codePosition = 1
    record.writer.write(number: held.value)
  }

  package func decode(_ record: inout InputReader) -> NodeID?? {
    record.codePosition == 0 ? .some(nil) : record.readNode().map { .some($0) }
  }
}

extension Parameter where Self == RecipientParameter {
  static func recipient(_ word: String) -> RecipientParameter { RecipientParameter(word: word) }
}
