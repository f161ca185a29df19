/// The parameters for starting a node (etcd/raft's `Config`). They are validated when the node is created.
public struct Config: Hashable, Sendable {
  /// The node's ID. It must not be 0 or the ID of a local storage thread.
  public var id: NodeID
  /// The number of ticks a follower waits without hearing from a leader before it campaigns. The actual timeout is randomized in
  /// [electionTicks, 2·electionTicks).
  public var electionTicks: Int
  /// The number of ticks between heartbeats. Must be less than ``electionTicks``.
  public var heartbeatTicks: Int
  /// The last index that the application has applied, or 0 for that of the latest snapshot. Set this when restarting a state machine that
  /// has saved a newer state. It may exceed the stored commit index, but the storage must still hold the applied entries.
  ///
  /// The node starts with the membership as of this index (``Storage/membershipSource``). See <doc:StorageAndAtomicWrites>.
  public var applied: LogIndex = 0
  /// Whether storage work is delivered as messages to local threads instead of being acknowledged with ``RawNode/advance()``.
  public var asyncStorageWrites: Bool = false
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
  public var checkQuorum: Bool = true
  /// Whether a node runs a pre-vote round to check that it could win before it increments its term.
  public var preVote: Bool = true
  /// How linearizable reads are confirmed.
  public var readOnlyOption: ReadOnlyOption = .safe
  /// Whether followers drop proposals instead of forwarding them to the leader, or sending them on the fast track.
  public var disableProposalForwarding: Bool = false
  /// Whether the leader accepts configuration changes that appear incompatible with the current configuration. This setting cannot be
  /// combined with the fast track.
  public var disableConfChangeValidation: Bool = false
  /// Whether a leader becomes a follower when it is removed or demoted.
  public var stepDownOnRemoval: Bool = true
  /// Whether the fast track is enabled (<doc:TheFastTrack>). The setting must be the same on every node, and must not change for the
  /// lifetime of the storage.
  public var enableFastPath: Bool
  /// Fast track: the maximum distance, in indexes, between the last leader-approved entry and a new self-approved entry. This bounds the
  /// memory that a faulty or greedy proposer can consume.
  public var fastWindow: UInt64 = 256
  /// Fast track: the maximum number of this node's fast proposals in flight. Further proposals use the classic track.
  public var fastProposalsMax: Int = 256
  /// The random seed for election timeouts. The node mixes in its ID, and safety never depends on the seed.
  public var seed: UInt64 = 0
  /// Whether the node records each protocol decision for ``RawNode/takeDecisions()``.
  public var recordsDecisions: Bool = false

  package var rules: ProtocolRules = .standard
  /// Whether the node is replaying a recording with redacted payloads. If so, the node cannot compute the digests of the original payloads.
  package var hasRedactedPayloads: Bool = false

  /// Creates the configuration of a classic Raft node or, with `enableFastPath`, of a Fast Raft node.
  public init(
    id: NodeID, electionTicks: Int = 10, heartbeatTicks: Int = 1, sizePerMessageMax: UInt64 = 1 << 20, inflightMessagesMax: Int = 256,
    enableFastPath: Bool = false
  ) {
    self.id = id
    self.electionTicks = electionTicks
    self.heartbeatTicks = heartbeatTicks
    self.sizePerMessageMax = sizePerMessageMax
    self.inflightMessagesMax = inflightMessagesMax
    self.enableFastPath = enableFastPath
  }

  /// Returns the default configuration with ``enableFastPath`` set.
  public static func recommended(id: NodeID) -> Config { Config(id: id, enableFastPath: true) }

  /// Returns a configuration with etcd/raft's rules and defaults or, once you set ``enableFastPath``, the rules of the Fast Raft paper.
  ///
  /// It is for research, and for running beside etcd/raft. These rules have the faults that <doc:MigratingFromEtcdRaft> lists.
  public static func published(
    id: NodeID, electionTicks: Int = 10, heartbeatTicks: Int = 1, sizePerMessageMax: UInt64 = 1 << 20, inflightMessagesMax: Int = 256
  ) -> Config {
    var config = Config(
      id: id, electionTicks: electionTicks, heartbeatTicks: heartbeatTicks, sizePerMessageMax: sizePerMessageMax,
      inflightMessagesMax: inflightMessagesMax)
    config.rules = .published
    config.rules.ignoresOlderTerms = true
    config.checkQuorum = false
    config.preVote = false
    config.stepDownOnRemoval = false
    return config
  }
}

extension Config {
  /// How many ticks a lease lasts after the leader sent its heartbeat: 8 with the default ``electionTicks`` of 10.
  ///
  /// The margin before the shortest election timeout is one tick, because a follower's first tick can come at once, plus 10% for drift.
  public var leaseTicks: Int {
    let driftPercentMax: Int64 = 10
    return Int(Int64(electionTicks - 1) * 100 / (100 + driftPercentMax))
  }

  /// Whether the leader answers reads for as long as it leads, as in etcd/raft. Such reads can be stale.
  package var usesUntimedLeases: Bool { readOnlyOption == .leaseBased && !rules.usesTimedLeases && !rules.timesEveryLease }
}
