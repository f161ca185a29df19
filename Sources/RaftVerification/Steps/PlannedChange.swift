import Raft
import RaftSimulation

/// The change of the membership that the leaders of a search may make. Nodes that are to become voters begin as learners.
public enum PlannedChange: String, Hashable, Sendable, CaseIterable {
  /// The last node becomes a voter.
  case promote
  /// The last node is removed.
  case remove
  /// The first node is removed, which leads at the start.
  case removeLeader = "remove-leader"
  /// The last two nodes become voters, through a joint configuration.
  case joint
  /// The last node takes the place of the first, through a joint configuration.
  case swap

  /// How far a node has applied a change.
  enum Stage: UInt8 {
    case before, joint, after
  }

  /// What happens, such as `the last node joins`.
  public var words: String {
    switch self {
    case .promote: "the last node joins"
    case .remove: "the last node is removed"
    case .removeLeader: "the first leader is removed"
    case .joint: "the last two nodes join together"
    case .swap: "the last node replaces the first leader"
    }
  }

  /// How many nodes begin as learners.
  var learnerCount: Int {
    switch self {
    case .remove, .removeLeader: 0
    case .promote, .swap: 1
    case .joint: 2
    }
  }

  /// What becomes of which node.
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

  /// What a leader is asked for next, in the words of the simulation and of the core. Leaving a joint configuration is a step of its own.
  func request(to leader: Replica, nodeCount: Int) -> (input: Input, change: AnyConfChange) {
    if leader.tracker.config.voters.isJoint { return (.leaveJoint, .v2(ConfChangeV2())) }
    let parts = parts(nodeCount: nodeCount)
    let joint = JointChange(parts, transition: .jointExplicit)
    return parts.count == 1 ? (.member(parts[0]), parts[0].confChange) : (.joint(joint), joint.confChange)
  }
}
