import Raft
import RaftSimulation

/// The result of a proposal in one cluster.
public struct ProposalResult: Hashable, Sendable {
  /// The event in which the value was proposed.
  public var proposedByEvent: Int
  /// The index at which the value was first committed, if any.
  public var index: LogIndex?
  /// The track that committed the value.
  public var track: CommitTrack?
  /// The event in which the first node committed the value.
  public var committedByEvent: Int?
  /// The event in which the proposer learned of the commit, and so could answer its client.
  public var answeredByEvent: Int?
  /// The number of message delays until the leader committed the value. Nil if a tick or another request triggered the commit.
  public var delaysToCommit: Int?
  /// The number of message delays until the proposer learned of the commit. Nil if the proposer learned of it only because of a tick or
  /// another request.
  public var delaysAtProposer: Int?
  /// The number of message delays until every live node learned of the commit. Nil if any node learned of the commit only because of a
  /// tick or another request.
  public var delaysEverywhere: Int?
  /// The time until the leader committed the value, in microseconds.
  public var microseconds: UInt64?
  /// The time until the proposer learned of the commit, in microseconds.
  public var microsecondsAtProposer: UInt64?
  /// The time until every live node learned of the commit, in microseconds.
  public var microsecondsEverywhere: UInt64?
  /// The reasons why the proposal did not commit directly on the fast track. Empty in a classic cluster.
  public var fallBacks: [FallBack] = []

  public var isCommitted: Bool { index != nil }
  public var isAnswered: Bool { answeredByEvent != nil }
}
