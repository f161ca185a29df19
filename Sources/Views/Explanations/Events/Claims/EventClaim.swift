import Raft
import Simulation

/// A statement about an event that can be checked against the cluster's state. The lines of the event log and their explanations are all
/// rendered from these claims.
///
/// ``EventWording``, ``statement`` and the tests' `Transition` switch exhaustively over claims, facts and decisions, so a new case does not
/// compile until there is code to describe it and to check it.
indirect enum EventClaim: Hashable, Sendable {
  // MARK: The subject of an event line

  case fact(Fact)
  /// An input that had no recorded effect.
  case input(Input)
  case violation(Violation)

  // MARK: Additional claims that explain an event log line

  /// A claim about the state after the event.
  case afterwards(Claim)
  case replaced(node: NodeID, by: NodeID, term: Term)
  /// The node sent the delivered message as the leader of `term`, but is no longer the leader of that term.
  case formerLeader(node: NodeID, term: Term)
  case resetsTimer(node: NodeID)
  case nonVoter(node: NodeID, isLearner: Bool)
  case configured(node: NodeID, source: MembershipSource)
  case sent(node: NodeID, kind: MessageKind, to: [NodeID])
  case nothingSent
  /// The node sent a fast proposal to all nodes or, if `only` is set, to that node alone.
  case proposalSent(node: NodeID, index: LogIndex, only: NodeID?)
  /// The node's fast vote was not sent in this event, because it is waiting for a disk write or the node crashed.
  case voteNotSent(node: NodeID)
  /// The candidate had already counted a reply from the voter.
  case repeatedVote(candidate: NodeID, voter: NodeID)
  /// The leader had votes at the index, but they carried only content IDs (rule E2).
  case votesWithoutValue(leader: NodeID, index: LogIndex, count: Int)
  case countsOwnEntries(node: NodeID, index: LogIndex)
  case countsOwnVote(node: NodeID)
  case lyingDisk(node: NodeID)
  case alreadyHad(node: NodeID, last: LogIndex)
  case discarded(node: NodeID, entries: [Entry])
  case alreadyCommitted(index: LogIndex)
  case committedFastBefore(first: LogIndex, last: LogIndex)
  case appliedBefore(node: NodeID, index: LogIndex)
  case appliesNow(node: NodeID, index: LogIndex)
  /// The node's log on disk ends at `last`, which is below the index that the node knows to be committed.
  case unwritten(node: NodeID, last: LogIndex)
  /// The leader had already appended the value with this content ID at `position`.
  case placed(leader: NodeID, position: EntryPosition, content: ContentID)
  /// The leader has enough fast votes at the index, but `blocker` keeps it from deciding or committing that index.
  case blocked(leader: NodeID, index: LogIndex, blocker: CountedIndex.Blocker)
  case reason(node: NodeID, reason: ChoiceReason)
  case proposal(node: NodeID, remark: ProposalRemark)
  /// An earlier event that helped cause the current event. `fact` normally describes what happened in the earlier event. If the current
  /// event delivers a message that the earlier event sent, `fact` instead describes that delivery or its effect.
  case cause(event: Int, fact: Fact, message: MessageNumber?)

  // MARK: Whether general statements about Raft apply

  case guaranteed(assumptions: Assumptions)
  case diskFault(fault: DiskFault)

  // MARK: Predictions, which are checked by simulation

  case wouldStepDown(leader: NodeID, reply: MessageNumber)
  case avoidable(Contrast)
}

/// Where a node's configuration came from.
enum MembershipSource: Hashable, Sendable {
  case change, disk, founding, snapshot
}

/// The claims behind one line of the event log, before they are rendered as text.
struct LineClaims {
  /// The fact, input or violation that the line reports.
  var subject: EventClaim
  /// All facts that are reported on this line, including the subject.
  var facts: [Fact] = []
  /// Background facts that change how the event-log line is worded, such as that the sender is no longer the leader.
  var details: [EventClaim] = []
  /// Claims that appear only in the line's explanation, as one sentence each.
  var remarks: [EventClaim] = []
  /// A claim about whether the Raft principle cited in the explanation applies to this run. The claim either confirms the principle's
  /// assumptions, or names the disabled rule or disk fault that violates them.
  var premise: EventClaim?
  /// Whether an injected bug invalidates the principle, but has had no effect yet. The explanation then mentions neither.
  var omitsPrinciple: Bool = false
  var causes: [EventClaim] = []

  var all: [EventClaim] {
    [subject] + facts.map(EventClaim.fact).filter { $0 != subject } + details + remarks + (premise.map { [$0] } ?? []) + causes
  }
}
