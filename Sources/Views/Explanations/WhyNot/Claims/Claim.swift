import Raft
import Simulation

/// A statement about a cluster. Every answer to a "why not" question is rendered from claims, and the tests check each against the state.
indirect enum Claim: Hashable, Sendable {
  // MARK: Nodes, links and messages

  case notYet(subject: GoalSubject)
  case noSuchNode(node: NodeID)
  case unrecorded(node: NodeID)
  case fault(fault: Fault)
  case ruleOff(mutant: Mutant)
  case inFlight(message: InFlightMessage)
  case undeliverable(message: InFlightMessage)
  /// No deliverable request or reply for `quorum` is in flight between the two nodes.
  case nothingInFlight(node: NodeID, receiver: NodeID, quorum: Quorum)
  /// An entry is waiting for a quorum. The node has stored the entry, but its reply was lost: the reply has not been counted, is not in
  /// flight, and is not waiting for a disk write.
  case replyMissing(node: NodeID, receiver: NodeID, quorum: Quorum)
  /// The node has `count` writes queued for its disk. `only` is set if just one of them stores an entry, term or vote.
  case pendingWrites(node: NodeID, count: Int, only: StorageWrite?)
  case count(receiver: NodeID, count: Quorum.Count)

  // MARK: Leaders and elections

  case leads(node: NodeID, term: Term)
  case noLeader
  case lastLeaderDown(node: NodeID, term: Term)
  case knowsNoLeader(node: NodeID)
  case deposed(node: NodeID, term: Term, by: [NodeID])
  case higherTerm(node: NodeID, term: Term, than: Term)
  case campaigning(nodes: [NodeID], isPreVote: Bool)
  case notCampaigning(node: NodeID)
  case cannotCampaign(node: NodeID, denial: RejectionReason)
  case ownVoteUnwritten(node: NodeID)
  case refused(node: NodeID, candidate: NodeID)
  case votedFor(node: NodeID, candidate: NodeID, term: Term)
  case newerLog(node: NodeID, last: EntryPosition, candidate: NodeID, candidateLast: EntryPosition)
  case lease(node: NodeID, leader: NodeID, ticks: Int)
  case transferring(leader: NodeID, to: NodeID)

  // MARK: The log

  case committed(index: LogIndex, value: EntryValue, track: CommitTrack, by: NodeID, event: Int)
  case unaware(leader: NodeID, first: LogIndex, last: LogIndex)
  case unknownToRunningNodes(index: LogIndex)
  case commitErased(index: LogIndex, faults: [DiskFault])
  case unawareOfRemoval(node: NodeID)
  case earlierUncommitted(first: LogIndex, last: LogIndex)
  /// The entry is from an older term, so it commits only together with the entry of the leader's current term at index `with`.
  case olderTerm(leader: NodeID, index: LogIndex, term: Term, with: LogIndex)
  case holds(node: NodeID, index: LogIndex, value: EntryValue)
  case nothingAt(leader: NodeID, index: LogIndex)
  /// No proposal is on its way to an index that the leader's log has not reached.
  case nothingProposed(leader: NodeID, index: LogIndex)
  /// The same status as in Results.
  case status(of: EntryValue, RequestStatus)
  /// The leader has sent the entry, but the node lacks it.
  case appendLost(node: NodeID, leader: NodeID, index: LogIndex)
  case proposalLost(request: Request, reason: String)
  case proposalEnded(ProposalEnding)
  case direct(node: NodeID, index: LogIndex, claim: DirectClaim)

  // MARK: Followers that lag

  case commitUnknown(node: NodeID, leader: NodeID, index: LogIndex, isApplied: Bool = false)
  case caughtUp(node: NodeID, leader: NodeID, last: LogIndex)
  /// The node has the leader's whole log, but the leader does not know that.
  case unacknowledged(node: NodeID, leader: NodeID, last: LogIndex)
  case lacks(node: NodeID, leader: NodeID, first: LogIndex, last: LogIndex)
  case conflict(node: NodeID, leader: NodeID, index: LogIndex)
  case unapplied(node: NodeID, commit: LogIndex, applied: LogIndex)
  case windowFull(leader: NodeID, node: NodeID, messages: Int)
  case diskLostEntries(node: NodeID, leader: NodeID, last: LogIndex, match: LogIndex)
  case needsSnapshot(node: NodeID, leader: NodeID, compacted: LogIndex)
  case snapshotPredates(node: NodeID, leader: NodeID, index: LogIndex)

  // MARK: Membership

  case notMember(node: NodeID, viewer: NodeID)
  case learner(node: NodeID)
  case learnerNotCounted(node: NodeID, leader: NodeID, index: LogIndex)
  case voterElsewhere(node: NodeID, viewer: NodeID)
  /// The node counts votes among `voters`, because it has yet to apply a membership change that `viewer` has applied.
  case olderConfiguration(node: NodeID, voters: [NodeID], viewer: NodeID)
  /// The node would win an election if it knew that the membership change at `index` is committed. `isVoter` is its own, outdated view.
  case unawareOfChange(node: NodeID, index: LogIndex, change: EntryValue, isVoter: Bool)
  /// Only a leader tells a node of a commit, because elections do not carry the commit index (rule E8).
  case commitNotShared
  case pendingChange(node: NodeID, index: LogIndex, change: EntryValue, isCommitted: Bool)
  case explicitJoint(leader: NodeID)

  // MARK: Reads

  case readAnswered(answer: ReadAnswer)
  case noSuchRead(read: Int)
  case readLost(read: Int)
  case readStatus(read: Int, RequestStatus)
  case readAwaitsApply(read: Int, node: NodeID, index: LogIndex, applied: LogIndex)
  case readAwaitsNoop(read: Int, leader: NodeID, noop: LogIndex)
  case readAwaitsQuorum(read: Int, leader: NodeID)
  case readHeld(read: Int, leader: NodeID, index: LogIndex)

  // MARK: The fast track

  case fastPathOff
  case fastProposalsOff
  case fastTrack(leader: NodeID, closure: FastTrackClosedReason?)
  /// `needed` is 0 for an eager leader.
  case undecided(leader: NodeID, index: LogIndex, voted: [NodeID], needed: Int)
  /// All votes at the index carry only a content ID, and the proposal has not reached the leader (rule E2).
  case lacksPayload(leader: NodeID, index: LogIndex)
  case fastVoted(node: NodeID, leader: NodeID, index: LogIndex, value: EntryValue)
  case fastQuorumLost(leader: NodeID, index: LogIndex)

  // MARK: What a copy of the cluster has shown

  /// `claim` would be true after `inputs` were applied to the cluster.
  case after(inputs: [Input], claim: Claim)
  case wouldVote(node: NodeID, ForeseenVote)
  case wouldFollow(node: NodeID, leader: NodeID, term: Term)
  case wouldWin(candidates: [NodeID], winner: NodeID?)
  /// The leader has reached its limit of uncommitted bytes.
  case wouldDropProposal(leader: NodeID)
  case wouldEnd(goal: Goal, outcome: GoalOutcome)
  /// A value that is proposed at the node now does not commit on the fast track.
  case missesFastTrack(node: NodeID, FallBack?)
  /// What waiting for so many ticks achieves.
  case wait(goal: Goal, outcome: GoalOutcome, ticks: Int)
  /// `undecidedLeader` is the present leader, if the entry is not in its log.
  case fate(entry: Entry, fate: EntryFate, undecidedLeader: NodeID?)

  var namedFault: Fault? { if case .fault(let fault) = predicted { fault } else { nil } }

  /// The claim without the inputs that lead to it.
  var predicted: Claim { if case .after(_, let claim) = self { claim } else { self } }
}

/// How a voter answers a candidate if messages arrive in order.
struct ForeseenVote: Hashable, Sendable {
  let candidate: NodeID
  let term: Term
  let isPreVote: Bool
  /// Nil if the vote is granted.
  let refusal: VoteRefusal?
}

/// A statement about a proposer's own count for an index (rule E6).
enum DirectClaim: Hashable, Sendable {
  case committed(CommitTrack, event: Int)
  /// The index is committed, but the proposer does not know it.
  case unaware
  case count(CommitTrack, QuorumCount)
  case blocked(DirectWait.Obstacle)
  /// The voter has written the entry, but its copy is neither counted nor in the network.
  case copyMissing(voter: NodeID)
}
