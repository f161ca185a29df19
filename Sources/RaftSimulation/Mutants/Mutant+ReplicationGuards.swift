extension Mutant {
  static let replicationGuards = [
    Mutant(
      rule: "thesis 3.5", .previousEntryUnchecked, nodes: 3, "an append is accepted without checking the preceding entry",
      "two logs share an entry but differ before it"),
    Mutant(
      rule: "thesis 3.5", .matchingTailCut, nodes: 3, "an append truncates all later entries even if there is no conflict",
      "a delayed append removes acknowledged entries"),
    Mutant(
      rule: "thesis 3.5", .acknowledgesBeyondMatch, nodes: 3, "a follower acknowledges its whole log, not just the matching part",
      "stale entries count toward a commit"),
    Mutant(
      rule: "thesis 3.5", .refusedAppendCounts, nodes: 3, "a refused append counts as an acknowledgement",
      "an entry commits without a quorum"),
    Mutant(
      rule: "thesis 3.3", .appendsOfOlderTermsTaken, nodes: 3, "appends from older terms are accepted",
      "a deposed leader replaces acknowledged entries"),
    Mutant(
      rule: "thesis 3.3", .acknowledgementsOfOlderTermsCount, nodes: 3, "acknowledgements of older terms count",
      "a re-elected leader counts entries that have since been replaced"),
    Mutant(
      rule: "thesis 3.8", .acknowledgementBeforeDurable, nodes: 3, "a follower acknowledges entries before they are on disk",
      "a crash loses an entry that counted toward a commit"),
    Mutant(
      rule: "thesis 10.2.1", .leaderCountsUnwritten, nodes: 3, "a leader counts itself before its entries are durable",
      "a crash loses an entry that counted toward a commit"),
    Mutant(
      rule: "thesis 3.6.2, figure 3.7", .olderTermsCommittedByCount, nodes: 3,
      "entries from older terms are committed by counting replicas",
      "a later leader that lacks those entries overwrites them"),
    Mutant(
      rule: "thesis 4.3", .commitByUnion, nodes: 4,
      "in a joint configuration, a single majority of all voters, old and new together, can commit an entry",
      "the old or the new voters may elect a leader without the entry"),
    Mutant(
      rule: "thesis 4.3", .commitByIncomingHalf, nodes: 4, "in a joint configuration, the new voters alone can commit an entry",
      "the old voters may elect a leader without the entry"),
    Mutant(
      rule: "thesis 4.2.1", .learnersAcknowledge, nodes: 3, "learners count towards a commit", "the voters elect a leader without the entry"
    ),
    Mutant(
      rule: "etcd/raft", .heartbeatCommitUnclamped, nodes: 3, "a heartbeat's commit index is not capped at the follower's match index",
      "a follower commits stale entries"),
    Mutant(
      rule: "thesis 3.5", .commitClampedByOwnLog, nodes: 3, verdict: .safeWhereSearched,
      "a follower caps an append's commit index at the end of its own log",
      "nothing: an accepted append never leaves stale entries at the end of the log"),
    Mutant(
      rule: "etcd/raft", .commitBeyondLogTaken, nodes: 3, verdict: .robustnessOnly, "a commit index beyond the log is accepted",
      "nothing with correct peers: no leader sends one"),
    Mutant(
      rule: "etcd/raft", .staleRefusalsHeeded, nodes: 3, verdict: .livenessOnly, "every refusal sends the leader back to probing",
      "late refusals slow replication down"),
    Mutant(
      rule: "R11, thesis 10.2.1", .olderWritesCountByIndex, nodes: 3,
      "a completed write marks entries as durable by index, without checking their term",
      "unwritten entries are treated as durable, and stale ones are read from disk"),
    Mutant(
      rule: "R11, thesis 10.2.1", .replacedEntriesCountAsWritten, nodes: 3,
      "when a write completes, entries that have since replaced the written ones count as durable",
      "unwritten entries are treated as durable, and stale ones are read from disk"),
    Mutant(
      rule: "etcd/raft", .unwrittenEntriesApplied, nodes: 3, "entries are applied before this node has written them",
      "a crash leaves an application that is ahead of its log"),
    Mutant(
      rule: "thesis 5.2", .olderSnapshotRestored, nodes: 3, "a snapshot below the commit index is restored",
      "acknowledged entries after the snapshot are lost"),
    Mutant(
      rule: "thesis 5.2", .matchingLogRebased, nodes: 3,
      "a snapshot replaces the log even if the log already has the snapshot's last entry",
      "acknowledged entries after the snapshot are lost"),
    Mutant(
      rule: "etcd/raft", .snapshotOfStrangersRestored, nodes: 3, verdict: .livenessOnly,
      "a node restores a snapshot in which it is not a member",
      "it is inactive until it receives a change that adds it"),
    Mutant(
      rule: "etcd/raft", .messagesNotValidated, nodes: 3, verdict: .robustnessOnly, "messages are not validated",
      "nothing with correct peers; a faulty peer can crash a node"),
    Mutant(
      rule: "etcd/raft", .strangersHeard, nodes: 3, verdict: .safeWhereSearched, "responses from non-members are accepted",
      "nothing: each rule that counts them checks the configuration again"),
    Mutant(
      rule: "etcd/raft", .uncommittedTailUnlimited, nodes: 3, verdict: .robustnessOnly, "the size of uncommitted entries is not limited",
      "nodes use more memory, but nothing breaks"),
    Mutant(
      rule: "thesis 3.10", .proposalsDuringTransfer, nodes: 3, verdict: .livenessOnly,
      "a leader accepts proposals during a leadership transfer",
      "the successor never catches up under load"),
    Mutant(
      rule: "thesis 3.10", .transferBeforeLogComplete, nodes: 3, verdict: .livenessOnly,
      "the successor is told to campaign before its log is complete", "it loses the election that it was asked to win"),
    Mutant(
      rule: "etcd/raft", .transferToLearner, nodes: 3, verdict: .livenessOnly, "leadership is transferred to a learner",
      "it cannot campaign, and proposals wait for an election timeout"),
  ]
}
