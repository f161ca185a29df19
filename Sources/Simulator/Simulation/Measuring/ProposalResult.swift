import Raft

/// The result of a proposal in one cluster.
package struct ProposalResult: Hashable, Sendable {
  /// The event in which the value was proposed.
  package var proposedByEvent: Int
  /// The index at which the value was first committed, if any.
  package var index: LogIndex?
  /// The track that committed the value.
  package var track: CommitTrack?
  /// The event in which the first node committed the value.
  package var committedByEvent: Int?
  /// The event in which the proposer learned of the commit, and so could answer its client.
  package var answeredByEvent: Int?
  /// The number of message delays until the leader committed the value. Nil if a tick or another request triggered the commit.
  package var delaysToCommit: Int?
  /// The number of message delays until the proposer learned of the commit. Nil if the proposer learned of it only because of a tick or
  /// another request.
  package var delaysAtProposer: Int?
  /// The number of message delays until every live node learned of the commit. Nil if any node learned of the commit only because of a
  /// tick or another request.
  package var delaysEverywhere: Int?
  /// The time until the leader committed the value, in microseconds.
  package var microseconds: UInt64?
  /// The time until the proposer learned of the commit, in microseconds.
  package var microsecondsAtProposer: UInt64?
  /// The time until the proposer applied the value, in microseconds. That also waits for its own disk.
  package var microsecondsUntilApplied: UInt64?
  /// The time until every live node learned of the commit, in microseconds.
  package var microsecondsEverywhere: UInt64?
  /// The reasons why the proposal did not commit directly on the fast track. Empty in a classic cluster.
  package var fallBacks: [FallBack] = []

  package var isCommitted: Bool { index != nil }
  package var isAnswered: Bool { answeredByEvent != nil }
}
