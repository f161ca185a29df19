import Raft
import Simulation

/// The membership change that leaders may propose during a search. Nodes that will become voters start as learners.
package enum PlannedChange: String, Hashable, Sendable, CaseIterable {
  /// The last node becomes a voter.
  case promote
  /// The last node is removed.
  case remove
  /// The first node, which is the initial leader, is removed.
  case removeLeader = "remove-leader"
  /// The last two nodes become voters, through a joint configuration.
  case joint
  /// The last node replaces the first, through a joint configuration.
  case swap

  /// How much of a change a node has applied.
  enum Stage: UInt8 {
    case before, joint, after
  }

  /// A short description, such as `the last node joins`.
  package var words: String {
    switch self {
    case .promote: "the last node joins"
    case .remove: "the last node is removed"
    case .removeLeader: "the first leader is removed"
    case .joint: "the last two nodes join together"
    case .swap: "the last node replaces the first leader"
    }
  }

  /// The number of nodes that start as learners.
  var learnerCount: Int {
    switch self {
    case .remove, .removeLeader: 0
    case .promote, .swap: 1
    case .joint: 2
    }
  }

  /// Returns the node additions and removals that make up this change.
  func parts(nodeCount: Int) -> [MemberChange] {
    let additions = (nodeCount - learnerCount..<nodeCount).map { MemberChange(kind: .add, node: NodeID($0 + 1)) }
    switch self {
    case .promote, .joint: return additions
    case .remove: return [MemberChange(kind: .remove, node: NodeID(nodeCount))]
    case .removeLeader, .swap: return additions + [MemberChange(kind: .remove, node: 1)]
    }
  }

  func stage(of replica: Replica, nodeCount: Int) -> Stage {
    let voters = replica.tracker.config.voters
    if voters.isJoint { return .joint }
    let first = parts(nodeCount: nodeCount)[0]
    return voters.incoming.voters.ids.contains(first.node) == (first.kind == .add) ? .after : .before
  }

  /// Returns the next membership change for the leader to propose, both as a simulation input and as an `AnyConfChange`. If the leader's
  /// configuration is joint, the next change is to leave the joint configuration.
  func request(to leader: Replica, nodeCount: Int) -> (input: Input, change: AnyConfChange) {
    if leader.tracker.config.voters.isJoint { return (.leaveJoint, .v2(ConfChangeV2())) }
    let parts = parts(nodeCount: nodeCount)
    let joint = JointChange(parts, transition: .jointExplicit)
    return parts.count == 1 ? (.member(parts[0]), parts[0].confChange) : (.joint(joint), joint.confChange)
  }
}
