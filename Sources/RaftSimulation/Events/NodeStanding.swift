import Raft

/// What a node was when it decided something. A decision says what it came to; why is often told by what was before.
public struct NodeStanding: Hashable, Sendable {
  /// Its role.
  public var role: Role
  /// Its term.
  public var term: Term
  /// Whom it followed, or `noNode`.
  public var leader: NodeID
  /// Whether it had no vote.
  public var isLearner: Bool
  /// Whether it had a vote, in one half at least.
  public var isVoter: Bool
  /// Whether two halves of voters had to agree.
  public var isJoint: Bool
  /// Where its log ended.
  public var last: LogIndex = 0
  /// Up to where it had applied its log.
  public var applied: LogIndex = 0
  /// For how many more ticks it would not have answered other candidates, since it had heard from its leader; nil where it knew none or does not check its
  /// quorum.
  public var leaseTicks: Int?

  public init(role: Role, term: Term, leader: NodeID = 0, isLearner: Bool = false, isVoter: Bool = true, isJoint: Bool = false) {
    self.role = role
    self.term = term
    self.leader = leader
    self.isLearner = isLearner
    self.isVoter = isVoter
    self.isJoint = isJoint
  }
}

extension NodeStanding {
  package init(_ replica: borrowing Replica) {
    self.init(
      role: replica.role, term: replica.term, leader: replica.leader, isLearner: replica.isLearner,
      isVoter: replica.tracker.config.voters.contains(replica.id),
      isJoint: replica.tracker.config.voters.isJoint)
    (last, applied) = (replica.log.lastIndex, replica.log.applied)
    if replica.config.checkQuorum, leader != noNode, replica.electionElapsed < replica.config.electionTicks {
      leaseTicks = replica.config.electionTicks - replica.electionElapsed
    }
  }

  /// Takes over what a decision of the node has changed.
  mutating func follow(_ decision: Decision, of node: NodeID) {
    switch decision {
    case .roleChanged(let role, let term, let leader): (self.role, self.term, self.leader) = (role, term, leader ?? noNode)
    case .confChangeApplied(let state):
      isJoint = !state.votersOutgoing.isEmpty
      isVoter = (state.voters + state.votersOutgoing).contains(node)
    default: break
    }
  }

  /// Whether a decision cannot be told without what the node was before it.
  ///
  /// - Parameter isBroken: whether rules are switched off: then a leader may commit what is not of its term.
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
