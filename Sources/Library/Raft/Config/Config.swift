/// The parameters for starting a node (etcd/raft's `Config`). They are validated when the node is created.
public struct Config: Hashable, Sendable {
  /// The node's ID. It must not be 0 or the ID of a local storage thread.
  public var id: NodeID
  /// The number of ticks a follower waits without hearing from a leader before it campaigns. The actual timeout is randomized in
  /// [electionTicks, 2·electionTicks).
  public var electionTicks: Int
  /// The number of ticks between heartbeats. Must be less than ``electionTicks``.
  public var heartbeatTicks: Int
  /// The last index that the application has applied. Set this when restarting a node. It may exceed the stored commit index, because a
  /// crash can roll back the commit index. The storage must still hold the applied entries, or the node refuses to start. With the fast
  /// track, the last of them may be in slots above the log, where a new leader's append has moved them (rule R15).
  ///
  /// The node starts with the membership as of this index (``Storage/membershipSource``). See <doc:StorageAndAtomicWrites>.
  public var applied: LogIndex = 0
  /// Whether storage work is delivered as messages to local threads instead of being acknowledged with ``RawNode/advance()``.
  public var asyncStorageWrites = false
  /// Whether a candidate that uses ``asyncStorageWrites`` sends its vote requests immediately, as in etcd/raft. By default, it waits until
  /// the state that the requests advertise is durable (rule R18).
  ///
  /// Sending immediately is unsafe: a candidate that crashes before the write completes can campaign again in the same term with a shorter
  /// log, win with a vote granted before the crash, and overwrite a committed entry. Use this option only for comparison with etcd/raft,
  /// never with the fast track or in production.
  public var sendsVoteRequestsBeforeDurable = false
  /// The maximum total size in bytes of the entries in one append message. 0 means one entry per message.
  public var sizePerMessageMax: UInt64
  /// The maximum total size in bytes of committed entries that have been delivered but not yet applied. 0 means ``sizePerMessageMax``.
  public var committedSizePerReadyMax: UInt64 = 0
  /// The maximum total payload size in bytes of the leader's uncommitted entries. Further proposals are dropped. 0 means no limit.
  public var uncommittedEntriesSizeMax: UInt64 = 0
  /// The maximum number of in-flight append messages per follower. Must be greater than 0.
  public var inflightMessagesMax: Int
  /// The maximum number of in-flight bytes per follower. Must be 0 (no limit) or at least ``sizePerMessageMax``.
  public var inflightBytesMax: UInt64 = 0
  /// Whether a leader steps down if it has not heard from a quorum for an election timeout.
  public var checkQuorum = false
  /// Whether a node runs a pre-vote round to check that it could win before it increments its term.
  public var preVote = false
  /// How linearizable reads are confirmed.
  public var readOnlyOption = ReadOnlyOption.safe
  /// Whether the leader answers reads without a round trip while it holds a timed lease, and confirms them with a quorum otherwise. This
  /// overrides ``readOnlyOption``, and requires ``checkQuorum``.
  ///
  /// Reads are linearizable as long as no node ticks more than 10% faster than the leader. **A paused leader breaks that bound.** See
  /// <doc:ReadsAndLeases>.
  public var usesTimedLeases: Bool = false
  /// Whether followers drop proposals instead of forwarding them to the leader, or sending them on the fast track.
  public var disableProposalForwarding = false
  /// Whether the leader accepts configuration changes that appear incompatible with the current configuration. This setting cannot be
  /// combined with the fast track.
  public var disableConfChangeValidation = false
  /// Whether a leader becomes a follower when it is removed or demoted.
  public var stepDownOnRemoval = false
  /// Whether vote requests and their rejections carry the sender's commit index (rule E8). Without this, a membership change can leave a
  /// healthy cluster without a leader for good, because the only node that could win does not know that the change is committed.
  ///
  /// It works on either track. Nodes with different settings or older versions can be mixed, but it helps only between nodes that have it.
  /// See <doc:TheFastTrack>.
  public var sharesCommitInElections: Bool = false
  /// Whether the node avoids two more ways in which a membership change can stop a healthy cluster (rule E9). Snapshots are sent and
  /// restored even if they predate the receiver's membership. With ``sharesCommitInElections``, granted votes carry the commit index too.
  ///
  /// It works on either track. Nodes with different settings or older versions can be mixed. See <doc:TheFastTrack>.
  public var avoidsMembershipStalls: Bool = false
  /// Whether a node with a nonzero term accepts snapshot and acknowledgement messages that carry no term, as etcd/raft does. Nodes never
  /// send such messages. Accepting them is unsafe: a candidate that accepts such a snapshot reverts to term 0 and forgets its vote, so it
  /// may vote twice in one term. Use this setting only for comparison with etcd/raft. It cannot be combined with the fast track.
  public var takesTermlessMessages = false
  /// Whether the leader sends its latest snapshot to a member that joined after the snapshot was taken, as etcd/raft does. Such a member
  /// rejects the snapshot because the snapshot's configuration doesn't include it, so the leader retries forever. When false, the leader
  /// asks the application for a newer snapshot (``Ready/snapshotRequest``). Set this to true only for comparison with etcd/raft.
  public var sendsOutgrownSnapshots = false
  /// Whether the leader of a single-voter configuration answers every read immediately, as etcd/raft does. Such a read can be stale if a
  /// crash rolled back the commit index, or if the leader was removed and the remaining voter is another node. Use this setting only for
  /// comparison with etcd/raft. It has no effect with the fast track.
  public var answersReadsOfLoneVoterAtOnce = false
  /// Whether the fast track is enabled. The setting must be the same on every node and must not change for the lifetime of the storage
  /// (rule R17).
  public var enableFastPath = false
  /// Fast track: the maximum distance, in indexes, between the last leader-approved entry and a new self-approved entry (rule L5). This
  /// bounds the memory that a faulty or greedy proposer can consume.
  public var fastWindow: UInt64 = 256
  /// Fast track: the maximum number of earlier votes that each vote message repeats in case they were lost (rule L4). Must be greater than
  /// 0. The votes for the lowest indexes are repeated first, because the leader decides indexes in order and only the lowest undecided ones
  /// block progress. Each round trip recovers up to this many lost votes, and the message size stays independent of ``fastWindow``.
  public var fastVoteRepeatsMax: Int = 4
  /// Fast track: the number of ticks after which the leader decides an index without a quorum of votes (rule L3). It should cover one round
  /// trip.
  public var fastDecisionTicks: Int = 2
  /// Fast track: the number of ticks after which a proposer retransmits a proposal whose outcome is unknown (rule L1).
  public var fastRetransmitTicks: Int = 3
  /// Fast track: the maximum backoff in ticks before a proposal that lost its index is retried (rule L1). Must be greater than 0. The
  /// backoff is random, with an upper bound that starts at 2 ticks and doubles on each attempt up to this limit.
  public var fastBackOffTicksMax: Int = 16
  /// Fast track: whether the node avoids the fast track while other nodes are proposing. If true, the node sends its proposals through the
  /// leader until enough consecutive proposals commit without contention. If another value wins a proposal's index, the proposal is resent
  /// to the leader only. If false, the node uses the fast track despite contention, and retries a losing proposal after a backoff
  /// (``fastBackOffTicksMax``). Set this to false only for tests and demonstrations. With ``boundsProposals``, a losing proposal continues
  /// on the classic track in either case. See <doc:TheFastTrack>.
  public var yieldsUnderContention = true
  /// Fast track: whether the leader appends and replicates a proposal as soon as it arrives, instead of waiting for a classic quorum of
  /// votes (rule E1). Votes still count, so the entry commits on whichever track finishes first, and an uncontended proposal is never
  /// slower than in classic Raft. Only the leader's setting matters, so it may differ between nodes. See <doc:TheFastTrack>.
  public var appendsEagerly = false
  /// Fast track: whether the node works around faults that would delay a fast proposal but not a classic one. If true, a proposer that is
  /// lagging or has been removed learns the outcomes of its proposals from other nodes' rejections (rule E3), and sends new proposals
  /// through the leader. Also, a leader immediately fills any gap between the end of its log and a proposal's index.
  ///
  /// Use this together with ``appendsEagerly``. The setting may differ between nodes, but a proposer learns outcomes only from nodes that
  /// have it enabled. See <doc:TheFastTrack>.
  public var avoidsStalls = false
  /// Fast track: whether votes carry a content ID and a digest instead of the payload (rule E2). Nodes with different settings or older
  /// versions can be mixed, because a node omits payloads only if its leader has announced support. See <doc:TheFastTrack>.
  public var votesByContentID: Bool = false
  /// Whether the appends, acknowledgements, fast proposals and fast votes in one ``Ready`` are merged into one message per peer and kind,
  /// up to ``sizePerMessageMax``. The leader also sends no separate message to announce the classic commit of entries that are already
  /// fast-committed; the next append or heartbeat carries the new commit index. Merging works on either track and needs no support from
  /// peers. etcd/raft does not merge messages.
  public var mergesMessages: Bool = false
  /// Fast track: whether a proposal targets only one index, and only for a limited time (rules E4, E5). A proposal that loses its index
  /// continues as a classic proposal (``Ready/fastHandovers``), so it cannot starve. One that is still open after two election timeouts
  /// expires with an unknown outcome. The node votes only for proposals that it received recently, so abandoned writes rarely return.
  ///
  /// Nodes with different settings or older versions can be mixed, but the limit on a proposal's lifetime holds only once every node has
  /// this setting. See <doc:TheFastTrack>.
  public var boundsProposals: Bool = false
  /// Fast track: whether a follower learns that its proposal is committed straight from the voters, which copy their acknowledgements and
  /// votes to it (rule E6). That saves up to a round trip. It costs more messages, and a read waits for such writes to commit.
  ///
  /// With ``tune()``, it also keeps transfers, compactions and a full log from losing or reviving a proposal (rule E7). Nodes with different
  /// settings or older versions can be mixed. It has no effect without ``enableFastPath``. See <doc:DirectCommits>.
  public var commitsDirectly: Bool = false
  /// Fast track: whether the leader appends the loser of a collision at once, at the next index (rule E10). The loser then waits no longer
  /// than in classic Raft. It is reported and applied under its own content ID.
  ///
  /// It has no effect without ``appendsEagerly``, ``avoidsStalls``, ``boundsProposals`` and ``commitsDirectly``, or until every member has
  /// told the leader that it has the setting. Read <doc:TheFastTrack#Moving-the-loser> before going back to release 0.8 or earlier.
  public var movesLosers: Bool = false
  /// Whether the node avoids delays that follow a failover, a large value or a slow disk. On either track, a leader sends new entries at
  /// once even if they need several appends, and resends entries only as fast as they are acknowledged.
  ///
  /// With ``movesLosers``, a new leader offers moves although a member is down (rule E10.2), and a node without an offer proposes through
  /// the leader (rule E10.3). Nodes with different settings or older versions can be mixed. See <doc:TheFastTrack#Moving-the-loser>.
  public var avoidsDelays: Bool = false
  /// Whether a leader that is the only voter answers its pending reads at the next tick. It is false only in recordings of release 0.5 and
  /// earlier, whose leaders waited for a learner's response.
  package var confirmsReadsAlone: Bool = true
  /// Whether the node follows rule E9.3. It is false only in recordings of release 0.7 and earlier, and in simulated nodes that stand for
  /// release 0.6.
  package var guardsGrantedCommit: Bool = true
  /// Whether the node follows rule R19, which only asynchronous writes need. It is false in etcd/raft's transcripts, and in recordings of
  /// release 0.8 and earlier.
  package var appliesAfterTermIsDurable: Bool = true
  /// Whether ``disableProposalForwarding`` also stops fast proposals. It is false in recordings of release 0.9 and earlier, and is cleared
  /// where it has no effect.
  package var disablesFastProposals: Bool = true
  /// Whether the node is replaying a recording with redacted payloads. If so, the node cannot compute the digests of the original payloads.
  package var hasRedactedPayloads: Bool = false
  /// Fast track: the maximum number of this node's fast proposals in flight. Further proposals use the classic track (rule L6).
  public var fastProposalsMax: Int = 256
  /// The random seed for election timeouts and backoff. The node mixes in its ID, and safety never depends on the seed.
  public var seed: UInt64 = 0
  /// Whether the node records each protocol decision for ``RawNode/takeDecisions()``.
  public var recordsDecisions = false

  /// Creates a configuration. The defaults are the values commonly used with etcd/raft.
  public init(
    id: NodeID, electionTicks: Int = 10, heartbeatTicks: Int = 1, sizePerMessageMax: UInt64 = 1 << 20, inflightMessagesMax: Int = 256
  ) {
    self.id = id
    self.electionTicks = electionTicks
    self.heartbeatTicks = heartbeatTicks
    self.sizePerMessageMax = sizePerMessageMax
    self.inflightMessagesMax = inflightMessagesMax
  }

  /// Returns the configuration that a new cluster should use: ``enableFastPath``, the settings of ``tune()``, ``commitsDirectly``,
  /// ``movesLosers``, ``avoidsDelays``, ``sharesCommitInElections``, ``avoidsMembershipStalls``, ``preVote``, ``checkQuorum`` and
  /// ``stepDownOnRemoval``.
  ///
  /// Later versions may add settings, but only ones that work beside nodes without them. For classic Raft, or for storage that was written
  /// without the fast track, turn ``enableFastPath`` off afterwards.
  public static func recommended(id: NodeID) -> Config {
    var config = Config(id: id)
    config.enableFastPath = true
    config.tune()
    config.commitsDirectly = true
    config.movesLosers = true
    config.avoidsDelays = true
    config.sharesCommitInElections = true
    config.avoidsMembershipStalls = true
    config.preVote = true
    config.checkQuorum = true
    config.stepDownOnRemoval = true
    return config
  }

  /// Enables five of the settings of ``recommended(id:)``: ``appendsEagerly``, ``avoidsStalls``, ``votesByContentID``,
  /// ``mergesMessages`` and ``boundsProposals``. Later versions will not add to this list.
  ///
  /// It does not change ``enableFastPath`` or ``yieldsUnderContention``. A running cluster can be tuned one node at a time.
  public mutating func tune() {
    appendsEagerly = true
    avoidsStalls = true
    votesByContentID = true
    mergesMessages = true
    boundsProposals = true
  }
}

extension Config {
  /// How many ticks a timed lease lasts after the leader sent its heartbeat: 8 with the default ``electionTicks`` of 10.
  ///
  /// The margin before the shortest election timeout is one tick, because a follower's first tick can come at once, plus 10% for drift.
  public var leaseTicks: Int {
    let driftPercentMax: Int64 = 10
    return Int(Int64(electionTicks - 1) * 100 / (100 + driftPercentMax))
  }

  /// The upper limit of ``fastWindow``. The limit is needed because a single vote at the end of the window makes the leader append an entry
  /// at every index before it.
  static let fastWindowMax: UInt64 = 1 << 16

  /// Validates the configuration and resolves the defaults of unset limits.
  ///
  /// - Throws: ``ConfigError`` for the first invalid field.
  func validated() throws(ConfigError) -> Config {
    try require(id != noNode, "id", "must not be 0")
    try require(!id.isLocalThread, "id", "must not name a local thread")
    try require(heartbeatTicks > 0, "heartbeatTicks", "must be greater than 0")
    try require(electionTicks > heartbeatTicks, "electionTicks", "must be greater than heartbeatTicks")
    try require(electionTicks <= tickCountMax, "electionTicks", "must be at most \(tickCountMax)")
    try require(inflightMessagesMax > 0, "inflightMessagesMax", "must be greater than 0")
    try require(
      inflightBytesMax == 0 || inflightBytesMax >= sizePerMessageMax, "inflightBytesMax", "must be 0 or at least sizePerMessageMax")
    try require(readOnlyOption != .leaseBased || checkQuorum, "readOnlyOption", "leaseBased requires checkQuorum")
    try require(!usesTimedLeases || checkQuorum, "usesTimedLeases", "requires checkQuorum")
    try require(!(enableFastPath && disableConfChangeValidation), "disableConfChangeValidation", "must be off with enableFastPath (R14)")
    try require(
      !(enableFastPath && sendsVoteRequestsBeforeDurable), "sendsVoteRequestsBeforeDurable", "must be off with enableFastPath (R18)")
    try require(!(enableFastPath && takesTermlessMessages), "takesTermlessMessages", "must be off with enableFastPath")
    try require(fastWindow > 0 && fastWindow <= Self.fastWindowMax, "fastWindow", "must be from 1 to \(Self.fastWindowMax)")
    try require(fastVoteRepeatsMax > 0, "fastVoteRepeatsMax", "must be greater than 0")
    try require(fastDecisionTicks > 0, "fastDecisionTicks", "must be greater than 0")
    try require(fastRetransmitTicks > 0, "fastRetransmitTicks", "must be greater than 0")
    try require(fastBackOffTicksMax > 0, "fastBackOffTicksMax", "must be greater than 0")
    try require(fastProposalsMax > 0, "fastProposalsMax", "must be greater than 0")
    var config = self
    if !enableFastPath { config.commitsDirectly = false }
    let canMove: Bool = config.commitsDirectly && appendsEagerly && avoidsStalls && boundsProposals
    if !canMove { config.movesLosers = false }
    if !asyncStorageWrites { config.appliesAfterTermIsDurable = false }
    if !(enableFastPath && disableProposalForwarding) { config.disablesFastProposals = false }
    // Use a limit of at least 1 byte, which delivers one entry at a time. A limit of 0 would block every entry.
    if committedSizePerReadyMax == 0 { config.committedSizePerReadyMax = max(sizePerMessageMax, 1) }
    if uncommittedEntriesSizeMax == 0 { config.uncommittedEntriesSizeMax = .max }
    if inflightBytesMax == 0 { config.inflightBytesMax = .max }
    return config
  }

  private func require(_ holds: Bool, _ field: String, _ expectation: String) throws(ConfigError) {
    if !holds { throw ConfigError(field: field, expectation: expectation) }
  }
}
