import Raft
import Simulation

/// A statement about a cluster that can be checked against its state. Every answer to a "why not" question is rendered from these claims.
///
/// ``holds(in:)`` and ``Wording/phrase(_:)`` switch over all cases without a default, so a new kind of claim does not compile until it
/// has both a check and a wording.
indirect enum Claim: Hashable, Sendable {
  // MARK: Nodes, links and messages

  case notYet(subject: GoalSubject)
  case noSuchNode(node: NodeID)
  case unrecorded(node: NodeID)
  case fault(fault: Fault)
  /// A request and its reply on this link take at least the shortest election timeout.
  case slowRoundTrip(link: Link)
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
  case cannotWin(node: NodeID, term: Term, opponents: [NodeID])
  case ownVoteUnwritten(node: NodeID)
  case refused(node: NodeID, candidate: NodeID)
  case votedFor(node: NodeID, candidate: NodeID, term: Term)
  case newerLog(node: NodeID, last: EntryPosition, candidate: NodeID, candidateLast: EntryPosition)
  case lease(node: NodeID, leader: NodeID, ticks: Int)
  case transferring(leader: NodeID, to: NodeID)
  /// The target of the leadership transfer has the whole log but has not campaigned, and no MsgTimeoutNow is in flight.
  case timeoutNowLost(leader: NodeID, node: NodeID)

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
  case pending(proposal: PendingProposal)
  case status(of: PendingProposal, RequestStatus)
  /// The leader has sent the entry, but the node lacks it. `loss` comes from the run's history.
  case appendLost(node: NodeID, leader: NodeID, index: LogIndex, loss: EntryLoss? = nil)
  case proposalLost(request: Request, reason: String)
  case proposalEnded(ProposalEnding)
  case direct(node: NodeID, index: LogIndex, claim: DirectClaim)
  case proposalStranded(request: Request, node: NodeID, index: LogIndex)

  // MARK: Followers that lag

  /// The node is a running member that is behind, and there is no leader to bring it up to date.
  case noLeaderToFollow(node: NodeID)
  case commitUnknown(node: NodeID, leader: NodeID, index: LogIndex, isApplied: Bool = false)
  /// The node has caught up, or it is down with the leader's whole log on disk.
  case caughtUp(node: NodeID, leader: NodeID, last: LogIndex)
  /// The node has the leader's whole log on disk, but the leader does not know that.
  case unacknowledged(node: NodeID, leader: NodeID, last: LogIndex)
  case lacks(node: NodeID, leader: NodeID, first: LogIndex, last: LogIndex)
  case conflict(node: NodeID, leader: NodeID, index: LogIndex)
  case unapplied(node: NodeID, commit: LogIndex, applied: LogIndex)
  case progress(leader: NodeID, node: NodeID, state: ProgressState, match: LogIndex, next: LogIndex, isPaused: Bool)
  case windowFull(leader: NodeID, node: NodeID, messages: Int, bytes: UInt64)
  /// `late` comes from the run's history.
  case diskLostEntries(node: NodeID, leader: NodeID, last: LogIndex, match: LogIndex, late: LateAcknowledgement? = nil)
  case needsSnapshot(node: NodeID, leader: NodeID, compacted: LogIndex)
  case snapshotPredates(node: NodeID, leader: NodeID, index: LogIndex)
  case snapshotUnpublished(node: NodeID, index: LogIndex)
  /// The leader's snapshot at `index` needs a commit, which needs `nodes`, which need that snapshot.
  case snapshotDeadlock(leader: NodeID, nodes: [NodeID], index: LogIndex)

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
  case votersAfterChange(leader: NodeID, incoming: [NodeID], outgoing: [NodeID])
  case explicitJoint(leader: NodeID)
  /// The leader should have left its joint configuration by itself, and has no entry to apply that would make it try again.
  case stuckJoint(leader: NodeID)

  // MARK: Reads

  case readAnswered(answer: ReadAnswer)
  case noSuchRead(read: Int)
  case readLost(read: Int)
  case readDropped(read: Int, retryTicks: Int)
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

  // MARK: Predictions, which are checked by simulating a copy of the cluster

  /// `claim` would be true after `inputs` were applied to the cluster.
  case after(inputs: [Input], claim: Claim)
  /// The node would respond with `verdict` if messages arrived in order. `overtaking`, if set, is a message to deliver ahead of the others.
  case wouldRespond(node: NodeID, verdict: Verdict, overtaking: MessageNumber?)
  /// The node would respond with `verdict` after other messages have reached it. Unlike in `wouldRespond`, the node is not yet
  /// in the state that causes this response.
  case wouldRespondLater(node: NodeID, verdict: Verdict)
  case wouldCount(node: NodeID, receiver: NodeID, quorum: Quorum)
  case wouldWin(candidates: [NodeID], winner: NodeID?)
  /// The leader has reached its limit of uncommitted bytes.
  case wouldDropProposal(leader: NodeID)
  case wouldProposeClassic(node: NodeID, reason: ClassicReason)
  /// The node would forward a proposal for a reason that the core does not record: it has stale entries, or else it suspects that it lags.
  case wouldForward(node: NodeID, hasStaleSlots: Bool)
  /// The same, because the leader has not offered to move the losers of collisions (rule E10.3).
  case awaitsMoveOffer(node: NodeID)
  /// The node has a self-approved entry at the index that it no longer votes for (rule E5).
  case staleSlot(node: NodeID, index: LogIndex, value: EntryValue)
  case wouldCommit(entry: Entry, commits: Bool)
  case wouldEnd(goal: Goal, outcome: GoalOutcome)
  /// No node could get a new proposal committed on the fast track. `voters` is the largest set of nodes that would vote for such a
  /// proposal.
  case noFastCommit(leader: NodeID, voters: [NodeID], needed: Int, hindrance: FastProbe.Hindrance)
  case enough(goal: Goal, opening: [Input], way: WhyNot.Solution)
  case notEnough(goal: Goal, opening: [Input])
  case wait(goal: Goal, wait: WhyNot.Wait)
  case remedy(goal: Goal, remedy: Remedy)
  /// Without these faults the goal would happen or, if `isOnlyDelayed`, happen at least an election timeout sooner. `proposer` is where
  /// the fast track was tried, if not at every follower. `mustCatchUp` says that the node's log cannot win an election yet.
  case cause(goal: Goal, faults: [Fault], isOnlyDelayed: Bool, proposer: NodeID?, mustCatchUp: Bool)
  /// `undecidedLeader` is the present leader, if the entry is not in its log.
  case fate(entry: Entry, fate: EntryFate, undecidedLeader: NodeID?)

  var namedFault: Fault? { if case .fault(let fault) = predicted { fault } else { nil } }

  /// The claim without the inputs that lead to it.
  var predicted: Claim { if case .after(_, let claim) = self { claim } else { self } }
}

/// How a node responds to a request.
enum Verdict: Hashable, Sendable {
  case grants(candidate: NodeID, term: Term, isPreVote: Bool)
  case refuses(candidate: NodeID, term: Term, VoteRefusal, candidateLast: EntryPosition, ownLast: EntryPosition)
  case rejectsAppend(leader: NodeID, previous: LogIndex)
  case refusesProposal(index: LogIndex, SlotRefusal)
  case keepsSlot(index: LogIndex)
  case follows(leader: NodeID, term: Term)

  init?(_ decision: Decision) {
    switch decision {
    case .voteGranted(let candidate, let term, let preVote, _, _, _): self = .grants(candidate: candidate, term: term, isPreVote: preVote)
    case .voteRefused(let candidate, let term, _, let reason, let candidateLast, let ownLast):
      self = .refuses(candidate: candidate, term: term, reason, candidateLast: candidateLast, ownLast: ownLast)
    case .appendRejected(let leader, let previous, _, _): self = .rejectsAppend(leader: leader, previous: previous.index)
    case .slotRefused(let index, _, let reason): self = .refusesProposal(index: index, reason)
    case .slotTaken(let index, let held, let proposed) where held != proposed: self = .keepsSlot(index: index)
    case .roleChanged(.follower, let term, let leader?): self = .follows(leader: leader, term: term)
    default: return nil
    }
  }

  /// Returns a claim that predicts this response from node `id`, assuming that messages arrive in order. The claim is `wouldRespond` if the
  /// reason for the response already holds in `cluster`, and `wouldRespondLater` otherwise.
  func claim(about id: NodeID, in cluster: Cluster) -> Claim {
    let voter: Replica? = cluster.replica(of: id)
    let isCurrent: Bool =
      switch self {
      case .refuses(_, let term, .votedFor(let other), _, _): voter?.term == term && voter?.vote == other
      case .refuses(_, let term, .leaderKnown(let leader), _, _): voter?.term == term && voter?.leader == leader
      case .refuses(_, let term, .staleTerm, _, _): voter?.term ?? 0 > term
      case .refuses(_, _, .logNotUpToDate, _, let last): voter?.log.lastPosition == last
      case .refuses(_, _, .leaseNotExpired, _, _): voter.flatMap { NodeStateSummary($0).leaseTicks } != nil
      case .refusesProposal(_, .gateClosed(_, let term)): voter?.term == term
      default: true
      }
    return isCurrent ? .wouldRespond(node: id, verdict: self, overtaking: nil) : .wouldRespondLater(node: id, verdict: self)
  }

  var isAboutProposal: Bool {
    switch self {
    case .refusesProposal, .keepsSlot: true
    default: false
    }
  }

  var isGrant: Bool { if case .grants = self { true } else { false } }
}
