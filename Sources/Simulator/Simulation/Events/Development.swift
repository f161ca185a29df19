import Raft

/// Something that an event changed and that a viewer must not miss. A run keeps these for all its events, so the news of a step of any
/// length, the timeline and the milestone keys need no replay.
package indirect enum Development: Hashable, Sendable {
  case violation(Violation)

  // What the user or a client did.
  case proposed(NodeID, [EntryValue])
  case readAsked(NodeID, key: String)
  case crashed(NodeID)
  case restarted(NodeID)
  case linksCut
  case networkHealed
  /// A rarer action, which the event log describes well enough.
  case acted(ChangeKind)

  // The fate of a value. `request` is a position in the history of requests.
  case lost(request: Int, EntryValue)
  /// The leader chose a value from the fast votes.
  case chosen(by: NodeID, LogIndex, EntryValue, votesForValue: Int, votes: Int, voters: Int, DecisionCause)
  /// The first commit of these indexes. The value is the last one that a client proposed, or else the last one.
  case committed(ClosedRange<LogIndex>, EntryValue, isFast: Bool)
  /// A leader committed a value that a leader of an earlier term had committed without its knowledge.
  case recommitted(by: NodeID, LogIndex, EntryValue)
  /// A request that is committed at `first` was committed at another index too.
  case duplicated(LogIndex, EntryValue, first: LogIndex)
  /// A proposer committed the indexes on its own count, after another node had committed them.
  case countedDirectly(by: NodeID, ClosedRange<LogIndex>, CommitTrack, QuorumCount)
  /// A proposal lost its index. It goes to the index `to`, or without one to the leader.
  case retried(by: NodeID, EntryValue, from: LogIndex, to: LogIndex?)
  /// The leader appended a proposal that had lost its index at a later one.
  case moved(by: NodeID, EntryValue, from: LogIndex, to: LogIndex)
  case readAnswered(request: Int)

  // Leadership.
  case elected(NodeID, Term)
  case voteSplit(SplitVote)
  case candidacyFailed(NodeID, Term)
  case steppedDown(NodeID, Term, StepDownCause)

  // Logs.
  /// A follower dropped the entries from `from` on. If `isSameValues`, it got the same values again, with another term.
  case truncated(NodeID, from: LogIndex, [EntryValue], leader: NodeID, isSameValues: Bool)
  /// A node replaced a self-approved entry with the leader's.
  case replaced(NodeID, LogIndex, old: EntryValue, new: EntryValue?)
  case installedSnapshot(NodeID, LogIndex)
  /// A follower that had missed entries now has them.
  case caughtUp(NodeID, ClosedRange<LogIndex>)
  /// The first node applied a membership change.
  case membershipChanged(from: ConfState, to: ConfState)

  package enum StepDownCause: Hashable, Sendable {
    case higherTerm(Term, leader: NodeID?)
    case noQuorum
    case removed
  }

  package var kind: ChangeKind {
    switch self {
    case .violation: .violation
    case .proposed, .readAsked: .request
    case .crashed, .linksCut: .fault
    case .restarted, .networkHealed: .heal
    case .acted(let kind): kind
    case .lost: .loss
    case .chosen: .decision
    case .committed(_, _, let isFast): isFast ? .commitFast : .commitClassic
    case .recommitted, .duplicated: .commitClassic
    case .countedDirectly: .directCommit
    case .retried, .moved: .retry
    case .readAnswered: .read
    case .elected: .election
    case .voteSplit, .candidacyFailed, .steppedDown: .setback
    case .replaced: .replacement
    case .truncated, .installedSnapshot, .caughtUp: .repair
    case .membershipChanged: .membership
    }
  }
}
