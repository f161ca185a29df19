import Raft
import RaftSimulation

extension Explainer {
  func membership(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .confChangeApplied(let state): return hasMembers(node, state, by: .change)
    case .confChangeRefused(let reason):
      return Sentence(node, "puts an empty entry in place of the membership change: \(Self.plain(objection: reason))", .refused, .oneChange)
    case .messageIgnored(let kind, let from, let reason):
      return Sentence(node, "ignores \(kind) from \(nodeName(from)): \(reason)", .refused, reason.contains("R17") ? .r17 : .terms)
    case .halted(let reason): return Sentence(node, "STOPS ITSELF: \(withNodeNames(reason))", .violation)
    default: return nil
    }
  }

  /// What speaks against a membership change, without etcd/raft's turns of phrase.
  static func plain(objection: ConfChangeRefusal) -> String {
    switch objection {
    case .changePending(let index, let applied): "an earlier change, at \(index) or before, may not be applied yet: applied is \(applied)"
    case .jointConfiguration: "the configuration is joint, and has to be left first"
    case .notJoint: "the configuration is not joint, so there is nothing to leave"
    case .noopUncommitted: objection.description
    }
  }

  /// A membership in words.
  static func words(for state: ConfState) -> String {
    var words = state.votersOutgoing.isEmpty ? "voters " : "a joint configuration: incoming voters "
    words += nodeNames(state.voters)
    if !state.votersOutgoing.isEmpty { words += "; outgoing voters \(nodeNames(state.votersOutgoing))" }
    if !state.learners.isEmpty { words += "; learners \(nodeNames(state.learners))" }
    if !state.learnersNext.isEmpty { words += "; learners to be \(nodeNames(state.learnersNext))" }
    return words
  }
}
