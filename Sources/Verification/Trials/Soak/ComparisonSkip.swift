/// Why a proposal's fate on the fast track was not compared with classic Raft.
package enum ComparisonSkip: String, Hashable, Sendable, CaseIterable {
  case classicLost = "classic Raft did not commit it"
  /// The same faults then have different effects.
  case leadersDiffer = "the clusters had different leaders"
  /// Only one cluster accepted a membership change. The other had a full log, or refused it, as a fast-track leader must until it has
  /// committed its no-op.
  case votersDiffer = "the clusters had different voters"
  /// Classic Raft committed the proposal just before a membership change took effect, whereas a retry came after it.
  case quorumLost = "the leader could no longer reach a majority"
  /// A fast proposal may leave its index only once its proposer has learned that another value took it (rule L1), whereas a classic
  /// proposal needs no reply.
  case uninformed = "the proposer could not learn what was committed"
  /// The proposer would hand a lost proposal to that leader (rule E4), whereas classic Raft sent it earlier, to the former leader.
  case noRoute = "the proposer could not reach the new leader"
  /// Classic Raft committed the proposal just before the transfer, whereas the handover came after it (rule E7.2).
  case failedTransfer = "a transfer left no leader that could commit"
  /// A transfer or a full log drops a classic proposal in either cluster, but not at the same moment.
  case classicInBoth = "it took the classic track, and could be dropped there"
  /// Submitting it again could commit it twice (rule E7.3).
  case compacted = "compaction hid what was committed at its index"
  case unknownWithoutDirect = "its outcome was unknown, which is accepted without direct commits"
}
