import Raft
import RaftSimulation

extension Explainer {
  /// The sentence for a decision of a core. Every decision has one.
  ///
  /// - Parameter before: what the node was when it decided, as far as that is known.
  func sentence(for decision: Decision, of node: NodeID, _ before: NodeStanding? = nil) -> Sentence {
    election(decision, of: node, before) ?? replication(decision, of: node) ?? fastTrack(decision, of: node, before) ?? leadership(
      decision, of: node)
      ?? membership(decision, of: node) ?? Sentence(node, "\(decision)")
  }
}
