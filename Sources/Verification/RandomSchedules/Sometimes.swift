import Simulation

/// A situation that random schedules should reach at least sometimes. The safety checkers assert what must always hold, and counting these
/// situations shows that the schedules reached states in which a check could have failed.
package enum Sometimes: Int, Hashable, Sendable, CaseIterable {
  // Commits.
  /// An index was committed by a fast quorum of votes (rule R5).
  case fastCommit
  /// An index was committed by a classic quorum of acknowledgements (rule R6).
  case classicCommit
  /// The leader chose an index's value from fast votes, but the index was first committed on the classic track.
  case fallback
  /// The leader chose an index's value without a quorum of votes, after a timeout (rule L3).
  case overdueDecision
  /// A node stored a fast proposal as a self-approved entry while it had no entry at the previous index.
  case gap
  /// A node received a fast proposal for an index at which it already held a self-approved entry (rule R2).
  case contention
  /// A proposal was retried, at a new index or on the classic track, because another value took its index (rules L1, E4).
  case reproposal
  /// A fast proposal was rejected, or used the classic track, because too many fast proposals were outstanding (rule L5).
  case windowFull
  /// The leader dropped a proposal because of the uncommitted size limit.
  case uncommittedFull
  /// Replication to a follower was blocked by the in-flight limit.
  case inflightFull
  // Elections.
  /// A node became leader.
  case election
  /// A node became leader through a leadership transfer.
  case transfer
  /// A node became leader after a pre-vote (Raft thesis, section 9.6).
  case preVoteElection
  /// A leader stepped down because it had not heard from a quorum (CheckQuorum).
  case quorumLost
  /// A node rejected a candidate whose log was not up to date (rule R8).
  case outdatedCandidate
  /// A node rejected a candidate because it had recently heard from a leader.
  case leaseRefusal
  /// A new leader recovered a value from the self-approved entries reported in its vote responses (rule R10).
  case recovery
  /// A new leader recovered a value that was first committed on the fast track.
  case recoveryOfFastCommit
  /// A new leader recovered a value that was reported by at most half of the nodes whose votes elected that leader.
  case recoveryByPlurality
  /// A node truncated a conflicting leader-approved entry from its log, and kept it as a self-approved entry (rule R7).
  case demotion
  /// A value was committed by the smallest possible quorum. Right afterwards, a different leader was elected, also by the smallest possible
  /// quorum.
  case duel
  // Crashes and disks.
  /// A node crashed between two events.
  case crash
  /// A node crashed just before a write.
  case crashBeforeWrite
  /// A node crashed after a write but before sending the messages that depend on it.
  case crashAfterWrite
  /// A node with a slow disk crashed with writes still queued.
  case crashWithWritesWaiting
  /// A node crashed right after sending a fast vote, a vote request or response, or an acknowledgement.
  case crashAfterPromise
  /// A node restarted from its disk.
  case restart
  /// A message was delivered after its sender or receiver had restarted.
  case messageAcrossRestart
  /// A node was granted a vote that it had requested before restarting.
  case grantAcrossRestart
  /// A node's application was paused, so that committed entries waited to be applied.
  case heldApplication
  /// A node restored a snapshot from its leader.
  case snapshotRestored
  /// A node restored a snapshot that did not match its log (rule R15).
  case snapshotRebased
  /// A node compacted its log.
  case compaction
  // The network.
  /// A message was lost.
  case loss
  /// A message was duplicated.
  case duplicate
  /// A message overtook an earlier one on its link.
  case reorder
  /// A link was cut in one direction only.
  case oneWayCut
  /// The network was partitioned.
  case partition
  /// One node's clock ticked while the other clocks did not.
  case clockSkew
  // Membership.
  /// A membership change was applied.
  case confChange
  /// A membership change was applied while some node held self-approved entries.
  case confChangeBesideFastTrack
  /// A joint configuration was entered (Raft thesis, section 4.3).
  case jointConfiguration
  /// A learner was added.
  case learner
  /// A learner became a voter.
  case learnerPromoted
  /// A leader was removed from the configuration.
  case leaderRemoved
  // Clients.
  /// A linearizable read was answered.
  case read
  /// A read was served under the leader's lease.
  case leaseRead
  /// A read waited for the leader's no-op to commit (rule R16).
  case readPostponed

  /// A short description of the situation, for coverage reports.
  package var name: String {
    switch self {
    case .fastCommit: "fast commits"
    case .classicCommit: "classic commits"
    case .fallback: "fallbacks to the classic track"
    case .overdueDecision: "indexes decided because they were overdue"
    case .gap: "slots filled above a gap"
    case .contention: "slots that another proposal had taken"
    case .reproposal: "proposals retried after losing an index"
    case .windowFull: "proposals beyond the window"
    case .uncommittedFull: "proposals dropped at the uncommitted size limit"
    case .inflightFull: "followers with a full in-flight window"
    case .election: "elections"
    case .transfer: "elections by leadership transfer"
    case .preVoteElection: "elections after a pre-vote"
    case .quorumLost: "leaders that lost their quorum"
    case .outdatedCandidate: "candidates refused for an outdated log"
    case .leaseRefusal: "candidates refused during a lease"
    case .recovery: "values recovered"
    case .recoveryOfFastCommit: "fast-committed values recovered"
    case .recoveryByPlurality: "values recovered without a majority"
    case .demotion: "truncated entries moved to a slot"
    case .duel: "elections by a minimal quorum"
    case .crash: "crashes"
    case .crashBeforeWrite: "crashes before a write"
    case .crashAfterWrite: "crashes after a write"
    case .crashWithWritesWaiting: "crashes with writes waiting"
    case .crashAfterPromise: "crashes right after a vote or ack"
    case .restart: "restarts"
    case .messageAcrossRestart: "messages delivered across a restart"
    case .grantAcrossRestart: "votes granted before the candidate restarted"
    case .heldApplication: "paused applications"
    case .snapshotRestored: "snapshots restored"
    case .snapshotRebased: "snapshots that did not match the log"
    case .compaction: "logs compacted"
    case .loss: "messages lost"
    case .duplicate: "messages duplicated"
    case .reorder: "messages out of order"
    case .oneWayCut: "one-way cuts"
    case .partition: "partitions"
    case .clockSkew: "clock ticks on a single node"
    case .confChange: "membership changes"
    case .confChangeBesideFastTrack: "membership changes with filled slots"
    case .jointConfiguration: "joint configurations"
    case .learner: "learners added"
    case .learnerPromoted: "learners promoted"
    case .leaderRemoved: "leaders removed"
    case .read: "reads"
    case .leaseRead: "reads by lease"
    case .readPostponed: "reads that waited for the no-op"
    }
  }
}
