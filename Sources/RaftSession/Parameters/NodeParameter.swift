import Raft
import RaftSimulation

/// `NODE`, or `NODE|all`.
package struct NodeParameter: InputParameter {
  /// What a node has to be for the verb.
  enum Demand: Sendable {
    /// Up.
    case up
    /// One that is up, or all that are.
    case upOrAll
    /// One that is down, or all that are.
    case downOrAll
    /// Down, so that its disk can be replaced.
    case down
    /// Any that the leader, which there has to be, can hand over to.
    case successor
    /// Up or down.
    case known
    /// One with a write that waits for its disk.
    case writing
  }

  fileprivate let demand: Demand

  private var takesAll: Bool { demand == .upOrAll || demand == .downOrAll }
  package var usage: String { takesAll ? "NODE|all" : "NODE" }
  package var words: [WordKind] { [takesAll ? .nodeOrAll : .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSelector {
    takesAll ? try reader.nodeOrAll() : try reader.node()
  }

  package func text(_ written: NodeSelector) -> String { "\(written)" }

  package func meanings(of written: NodeSelector, in run: Run) throws(CommandFailure) -> [NodeID] {
    switch demand {
    case .up: [try run.running(written)]
    case .upOrAll: try run.live(written)
    case .downOrAll: try run.dead(written)
    case .down: [try run.opened(written)]
    case .known: [try run.known(written)]
    case .successor: [try run.successor(written)]
    case .writing: [try run.writing(written)]
    }
  }

  package func words(for held: NodeID, lastingIn run: Run?) -> NodeSelector { .id(held) }
  package func encode(_ held: NodeID, to record: inout InputRecord) { record.writer.write(number: held.value) }
  package func decode(_ record: inout InputReader) -> NodeID? { record.readNode() }
}

extension Parameter where Self == NodeParameter {
  static func node(_ demand: NodeParameter.Demand) -> NodeParameter { NodeParameter(demand: demand) }
  /// A node that is up.
  static var node: NodeParameter { .node(.up) }
}
