import Raft
import RaftSimulation

/// One checkable statement about an event. Event lines and answers to "why" consist of claims and nothing else.
///
/// ``Transition`` and ``EventWording`` switch over all claims, facts and decisions without a default, so a new kind does not compile until
/// it has both a check and a wording. Case names and labels appear in the output of `why --json`.
indirect enum EventClaim: Hashable, Sendable {
  // MARK: What a line is about

  case fact(Fact)
  /// An input that left no facts.
  case input(Input)
  case violation(Violation)

  // MARK: Its context

  /// A claim about the state after the event.
  case afterwards(Claim)
  case replaced(node: NodeID, by: NodeID, term: Term)
  /// The sender of the delivered message no longer leads the term in which it sent it.
  case formerLeader(node: NodeID, term: Term)
  case resetsTimer(node: NodeID)
  case nonVoter(node: NodeID, isLearner: Bool)
  case configured(node: NodeID, source: MembershipSource)
  case sent(node: NodeID, kind: MessageKind, to: [NodeID])
  case nothingSent
  /// With `only`, the proposal went to no other node.
  case proposalSent(node: NodeID, index: LogIndex, only: NodeID?)
  /// The node's fast vote did not leave in this event: it waits for a write, or the node crashed.
  case voteNotSent(node: NodeID)
  case countsOwnEntries(node: NodeID, index: LogIndex)
  case countsOwnVote(node: NodeID)
  case lyingDisk(node: NodeID)
  case alreadyHad(node: NodeID, last: LogIndex)
  case discarded(node: NodeID, entries: [Entry])
  case alreadyCommitted(index: LogIndex)
  case committedFastBefore(first: LogIndex, last: LogIndex)
  case appliedBefore(node: NodeID, index: LogIndex)
  case appliesNow(node: NodeID, index: LogIndex)
  /// The node's log ends at `last` on disk, before what it knows to be committed.
  case unwritten(node: NodeID, last: LogIndex)
  /// The leader had already appended a value at the index.
  case placed(leader: NodeID, position: EntryPosition, content: ContentID)
  /// The leader has enough votes at the index, but cannot act on them.
  case blocked(leader: NodeID, index: LogIndex, blocker: CountedIndex.Blocker)
  /// An earlier event with its relevant fact. If the message was still in flight after that event, the fact is from the present one.
  case cause(event: Int, fact: Fact, message: MessageNumber?)

  // MARK: Whether general statements about Raft apply

  case guaranteed(assumptions: Assumptions)
  case diskFault(fault: DiskFault)

  // MARK: Predictions, which are checked by running the core

  case wouldStepDown(leader: NodeID, reply: MessageNumber)
  case avoidable(Contrast)
}

/// Where a node's configuration came from.
enum MembershipSource: Hashable, Sendable {
  case change, disk, founding, snapshot
}

/// An event line before it is put into words.
struct LineClaims {
  /// The fact, input or violation that the line reports.
  var subject: EventClaim
  /// The subject's fact with its neighbors that share the line.
  var facts: [Fact] = []
  /// What the wording of the line depends on.
  var details: [EventClaim] = []
  /// What "why" adds, one sentence each.
  var remarks: [EventClaim] = []
  /// The assumptions of the line's general statement about Raft or, if they do not hold, the faults that break them.
  var premise: EventClaim?
  var causes: [EventClaim] = []

  var all: [EventClaim] {
    [subject] + facts.map(EventClaim.fact).filter { $0 != subject } + details + remarks + (premise.map { [$0] } ?? []) + causes
  }
}
