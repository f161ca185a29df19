import Raft
import RaftSimulation

extension Explainer {
  func membership(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .confChangeApplied(let state): return hasMembers(node, state, by: .change)
    case .confChangeRefused(let reason):
      return Sentence(node, "replaces the membership change with a no-op: \(Self.plain(objection: reason))", .refused, .oneChange)
    case .messageIgnored(let kind, let from, let reason):
      return Sentence(node, "ignores \(kind) from \(nodeName(from)): \(reason)", .refused, reason.contains("R17") ? .r17 : .terms)
    case .halted(let reason): return Sentence(node, "halts: \(withNodeNames(reason))", .violation)
    default: return nil
    }
  }

  /// Why a membership change is rejected, in plainer words than etcd/raft's.
  static func plain(objection: ConfChangeRefusal) -> String {
    switch objection {
    case .changePending(let index, let applied):
      "an earlier change may still be pending, since it has applied index \(applied) but not yet index \(index)"
    case .jointConfiguration: "it has to leave the joint configuration first"
    case .notJoint: "the configuration is not joint, so there is nothing to leave"
    case .noopUncommitted: objection.description
    }
  }

  static func words(for state: ConfState) -> String {
    var words = state.votersOutgoing.isEmpty ? "voters " : "a joint configuration: new voters "
    words += nodeNames(state.voters)
    if !state.votersOutgoing.isEmpty { words += "; old voters \(nodeNames(state.votersOutgoing))" }
    if !state.learners.isEmpty { words += "; learners \(nodeNames(state.learners))" }
    if !state.learnersNext.isEmpty { words += "; future learners \(nodeNames(state.learnersNext))" }
    return words
  }
}

/// Where a node's configuration came from.
enum MembershipSource: Hashable, Sendable {
  /// An applied log entry.
  case change
  /// Its disk, after a restart.
  case disk
  /// The cluster's initial configuration, for a new node.
  case founding
  case snapshot

  func rule(for state: ConfState) -> Rule? {
    if !state.votersOutgoing.isEmpty { return .jointQuorums }
    return switch self {
    case .change: .r14
    case .disk, .founding: nil
    case .snapshot: .snapshots
    }
  }
}

extension Explainer {
  func hasMembers(_ node: NodeID, _ state: ConfState, by source: MembershipSource) -> Sentence {
    Sentence(node, "now has \(Self.words(for: state))", .membership, source.rule(for: state))
  }

  /// The source of the configuration adopted at this position in the event. The first one after a start is loaded, not changed.
  func source(ofMembersAt position: Int, in facts: [Fact], of node: NodeID) -> MembershipSource {
    for fact in facts[position...] {
      if case .decision(node, .snapshotRestored(_, rebased: true)) = fact { return .snapshot }
      if case .applied(node, _, _) = fact { break }
    }
    for fact in facts[..<position].reversed() {
      switch fact {
      case .decision(node, .confChangeApplied): return .change
      case .restarted(node, _): return .disk
      case .joined(node): return .founding
      default: break
      }
    }
    return .change
  }

  func membershipReason(_ state: ConfState, _ node: NodeID) -> String {
    let name = nodeName(node)
    let position = happened.firstIndex { if case .decision(node, .confChangeApplied(state)) = $0 { true } else { false } }
    let origin =
      switch position.map({ source(ofMembersAt: $0, in: happened, of: node) }) ?? .change {
      case .change: "\(name) has applied the change and uses the new configuration from now on"
      case .disk: "\(name) loaded this configuration from its disk. It reflects the last change that \(name) applied before it went down"
      case .founding: "\(name) is new, so it starts with the cluster's initial configuration. Later changes arrive through the log"
      case .snapshot: "\(name) took this configuration from the snapshot that it restored"
      }
    return "\(origin). \(Self.quorumWords(for: state))"
  }

  private static func quorumWords(for state: ConfState) -> String {
    let (incoming, outgoing) = (state.voters.count, state.votersOutgoing.count)
    if state.votersOutgoing.isEmpty {
      return "An election or a commit needs \(QuorumSize.classic(voters: incoming)) of \(counted(incoming, "voter"))."
    }
    return
      "Until it leaves the joint configuration, an election or a commit needs two majorities: "
      + "\(QuorumSize.classic(voters: incoming)) of the \(incoming) new voters and \(QuorumSize.classic(voters: outgoing)) of the "
      + "\(outgoing) old ones."
  }

  /// Whether the log shows that the node was ever a member.
  func wasMember(_ node: NodeID) -> Bool {
    if node <= NodeID(settings.nodeCount + settings.learnerCount) { return true }
    return commits.records.contains { record in
      guard record.event <= eventNumber, let change = try? record.entry.confChange() else { return false }
      return change.asV2.changes.contains { $0.node == node && ($0.kind == .addNode || $0.kind == .addLearnerNode) }
    }
  }
}
