import Raft
import RaftSimulation

/// Where a node has a membership from.
enum MembershipSource: Hashable, Sendable {
  /// A change in the log, which it has applied.
  case change
  /// Its disk, when it starts again.
  case disk
  /// What the cluster was founded with, when the node is new.
  case founding
  /// A snapshot.
  case snapshot

  /// The rule to cite.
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

  /// Where a node has the membership from that it takes over at a position of an event's facts. The first one after a start is no change.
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

  /// Why a node has a membership.
  func membershipReason(_ state: ConfState, _ node: NodeID) -> String {
    let name = nodeName(node)
    let position = happened.firstIndex { if case .decision(node, .confChangeApplied(state)) = $0 { true } else { false } }
    let origin =
      switch position.map({ source(ofMembersAt: $0, in: happened, of: node) }) ?? .change {
      case .change: "\(name) has applied the change, and counts by it from now on"
      case .disk: "\(name) has these members from its disk, as of the last change that it had applied before it went down"
      case .founding: "\(name) is new, and begins with the members that the cluster was founded with. Later changes come with the log"
      case .snapshot: "\(name) took over a snapshot, and the members belong to it"
      }
    return "\(origin). \(Self.quorumWords(for: state))"
  }

  /// What an election or a commit takes in a membership.
  private static func quorumWords(for state: ConfState) -> String {
    let (incoming, outgoing) = (state.voters.count, state.votersOutgoing.count)
    if state.votersOutgoing.isEmpty {
      return "An election or a commit takes \(QuorumSize.classic(voters: incoming)) of \(counted(incoming, "voter"))."
    }
    return
      "It is between two memberships: until it leaves the old one, an election or a commit takes a majority of each, \(QuorumSize.classic(voters: incoming)) of "
      + "\(incoming) incoming voters and \(QuorumSize.classic(voters: outgoing)) of \(outgoing) outgoing ones."
  }

  /// Whether a node ever was a member, as far as the log says.
  func wasMember(_ node: NodeID) -> Bool {
    if node <= NodeID(settings.nodeCount + settings.learnerCount) { return true }
    return commits.records.contains { record in
      guard record.event <= eventNumber, let change = try? record.entry.confChange() else { return false }
      return change.asV2.changes.contains { $0.node == node && ($0.kind == .addNode || $0.kind == .addLearnerNode) }
    }
  }
}
