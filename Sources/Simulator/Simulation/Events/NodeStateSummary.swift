import Raft

/// A node's state just before the Raft core records a `Decision`. The decision holds only the outcome, and explaining it to the user often
/// requires the previous state.
package struct NodeStateSummary: Hashable, Sendable {
  package var role: Role
  package var term: Term
  /// The node's known leader, or `noNode`.
  package var leader: NodeID
  package var isLearner: Bool
  /// Whether the node was a voter in the incoming or outgoing configuration.
  package var isVoter: Bool
  /// Whether the configuration was joint.
  package var isJoint: Bool
  /// The last log index.
  package var last: LogIndex = 0
  /// The last applied index.
  package var applied: LogIndex = 0
  /// The number of ticks that were left on the leader's lease. The node ignores vote requests until the lease expires. Nil if no lease
  /// applied. A timed lease can apply to a node that knows no leader.
  package var leaseTicks: Int?

  package init(role: Role, term: Term, leader: NodeID = 0, isLearner: Bool = false, isVoter: Bool = true, isJoint: Bool = false) {
    self.role = role
    self.term = term
    self.leader = leader
    self.isLearner = isLearner
    self.isVoter = isVoter
    self.isJoint = isJoint
  }
}

extension NodeStateSummary {
  package init(_ replica: borrowing Replica) {
    self.init(
      role: replica.role, term: replica.term, leader: replica.leader, isLearner: replica.isLearner,
      isVoter: replica.tracker.config.voters.contains(replica.id),
      isJoint: replica.tracker.config.voters.isJoint)
    (last, applied) = (replica.log.lastIndex, replica.log.applied)
    if replica.voteBlockingTicks > 0 { leaseTicks = replica.voteBlockingTicks }
  }

  /// Updates this summary if the decision changes the node's role or membership configuration.
  mutating func follow(_ decision: Decision, of node: NodeID) {
    switch decision {
    case .roleChanged(let role, let term, let leader): (self.role, self.term, self.leader) = (role, term, leader ?? noNode)
    case .confChangeApplied(let state):
      isJoint = !state.votersOutgoing.isEmpty
      isVoter = (state.voters + state.votersOutgoing).contains(node)
    default: break
    }
  }

  /// Returns whether this summary of the node's previous state is needed to explain the decision.
  ///
  /// - Parameter isBroken: Whether any protocol rules are disabled, in which case a leader may commit entries from earlier terms.
  func explains(_ decision: Decision, isBroken: Bool) -> Bool {
    switch decision {
    case .committedClassic: isBroken
    case .roleChanged: true
    case .voteRefused(_, _, _, .leaseNotExpired, _, _): true
    case .fastVoteCounted: isJoint
    case .slotFilled: isLearner || leader == noNode
    default: false
    }
  }
}
