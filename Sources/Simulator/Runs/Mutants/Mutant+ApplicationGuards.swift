import Raft
import Simulation

extension Mutant {
  /// Mutants of resending. In each, a follower resends its forwarded proposals, as those of release 0.13 do.
  static let resendGuards: [Mutant] = [
    Mutant(
      rule: "L1", .wholeBacklogResent, nodes: 3, verdict: .livenessOnly, "a proposer resends every waiting value on a fixed timer",
      "once a link is slow, the copies keep it full"),
    Mutant(
      rule: "E13", .resentForwardHasNoTerm, nodes: 3, "a follower resends a forward without its term",
      "a restarted leader passes it on to its successor, and the write commits twice"),
    Mutant(
      rule: "E13", .forwardOutlivesLeader, nodes: 3,
      "followers resend forwards, and a restarted leader accepts one that was sent to its earlier run",
      "it has forgotten that it appended a resent copy, and the write commits twice"),
  ]

  /// Mutants that do harm only if the application has certain habits, or a disk is lost.
  static let applicationGuards: [Mutant] = [
    Mutant(
      rule: "D1", .snapshotWrittenWithCommit, nodes: 3, "the write of a snapshot also raises the commit index",
      "a crash between the two parts leaves a commit index beyond the log, and the node cannot restart"),
    Mutant(
      rule: "D3", .changeCountedBeforeAnswer, nodes: 3, "a membership change counts as applied before the application has applied it",
      "the change is applied on top of a later snapshot, and nodes differ in their members"),
    Mutant(
      rule: "D4", .repeatedForwardAppended, nodes: 3, "a leader appends a forwarded proposal each time that it arrives",
      "a write that nobody retried commits twice"),
    Mutant(
      rule: "D4", .lateForwardDropped, nodes: 3, verdict: .livenessOnly, "a leader takes an overtaken forward for a repeat",
      "a network that only reorders loses writes"),
    Mutant(
      rule: "D4", .forwardNumbersReused, nodes: 3, "a restarted node numbers its forwarded proposals as it did before",
      "a new write is dropped as a repeat, or is reported as committed in place of an old one"),
    Mutant(
      rule: "D5", .promisesSentWhileWriting, nodes: 3, "a leader's messages that promise its write are in the same Ready as that write",
      "a proposer counts an acknowledgement that a crash takes back"),
    Mutant(
      rule: "D6", .lostStateOverlooked, nodes: 3, "a node runs on after a heartbeat has proved that it has lost its disk",
      "its vote can elect a leader that lacks a committed entry"),
    Mutant(
      rule: "D6", .heartbeatTermUnchecked, nodes: 3, "a node takes a heartbeat's commit index without comparing the entry's term",
      "a node on an old copy of its disk applies entries that never committed"),
    Mutant(
      rule: "D6", .lostStateForgotten, nodes: 3, "a node does not store that it has lost its disk",
      "it votes again after a restart"),
    Mutant(
      rule: "D7", .tornBootstrapCommitted, nodes: 3, "a restarted founder commits a bootstrap that a crash has cut short",
      "it founds a smaller cluster, with a leader of its own"),
    Mutant(
      rule: "D7", .bootstrapErasesVote, nodes: 3, "a bootstrap erases the node's term and vote", "the node can vote twice in one term"),
    Mutant(
      rule: "D7", .bootstrapDependsOnWrites, nodes: 3, "a founder with asynchronous writes does not mark the bootstrap's last entry",
      "founders commit different bytes at one index"),
    Mutant(
      rule: "D8", .ownChangeRejected, nodes: 3, "the application can reject a bootstrap's entries, and the exit from a joint configuration",
      "a node that joins knows none of the founders, and elects itself"),
    Mutant(
      rule: "D8", .savedMembershipTrusted, nodes: 3, "a restarted node takes a saved membership that is older than its snapshot's",
      "it counts votes among former members"),
    Mutant(
      rule: "D8", .rejectionForgotten, nodes: 3, "a node does not store that its application has rejected a membership change",
      "after a restart it applies the change, and counts votes among other members than its peers"),
    Mutant(
      rule: "D9", .lateReadAnswerTaken, nodes: 3, "the answer to a read also serves a later read with the same context",
      "a read is stale"),
    Mutant(
      rule: "D10", .slowSnapshotRepeated, nodes: 3, verdict: .livenessOnly,
      "a leader sends a snapshot again while its application is still sending it",
      "the copies slow each other down, and the follower may never catch up"),
    Mutant(
      rule: "D11", .uncommittedSizeRestarts, nodes: 3, verdict: .robustnessOnly,
      "a new leader counts none of its log toward the limit on uncommitted bytes", "its log outgrows the limit with every term"),
  ]
}
