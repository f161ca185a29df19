import Raft

/// The configuration of a simulated cluster, fixed for the whole run.
package struct ClusterSettings: Hashable, Sendable {
  package static let nodeCountMax = 9
  /// The highest ID that a node from a recording may have. Simulated nodes are numbered only up to ``nodeCountMax``.
  package static let nodeIDMax: NodeID = 999

  /// The initial number of voters, from 1 to ``nodeCountMax``.
  package var nodeCount: Int
  /// The seed for all randomness in the run.
  package var seed: UInt64
  /// Whether the fast track is enabled. This applies to every node for the lifetime of the cluster (rule R17).
  package var fastPath: Bool
  /// The release whose rules the nodes run. Only a stored run has an earlier one.
  package var rules: Release = .current
  /// Whether nodes hold a pre-vote before starting an election.
  package var preVote = false
  /// Whether a leader steps down when it has not heard from a quorum.
  package var checkQuorum = false
  /// The election timeout in ticks; see `Config.electionTicks`.
  package var electionTicks = 10
  /// The heartbeat interval in ticks.
  package var heartbeatTicks = 1
  package var tickMicroseconds: UInt64 = 100_000
  /// The minimum message latency.
  package var latencyMicroseconds: UInt64 = 10_000
  /// The maximum random delay added to ``latencyMicroseconds``. Up to half of it is a fixed offset for each link, and the rest varies from
  /// message to message.
  package var jitterMicroseconds: UInt64 = 4_000
  /// The minimum latency in microseconds, indexed by sender and then receiver, with S1 at index 0. If not empty, it overrides
  /// `latencyMicroseconds`. Scenario files store it as round trips, so they need it to be symmetric.
  package var latencyMatrix: [[UInt64]] = []
  /// The bytes per second that each link carries in each direction, or nil if it has no limit. Only measurements and the soak set this.
  package var linkBytesPerSecond: UInt64?
  /// The time that a disk takes to sync. With ``hasSlowDisks`` a node works on meanwhile, and otherwise its loop blocks. Only measurements
  /// set this.
  package var syncMicroseconds: UInt64 = 0
  /// The name of each initial voter's site, with S1's first. Empty if the nodes have no sites.
  package var siteNames: [String] = []
  /// Whether a message that is sent to a node while it is down is always lost. If not, it still arrives if the node restarts before the
  /// first tick after the message is due.
  package var dropsWhenDown: Bool = false
  /// Protocol rules that are disabled to show why they are needed.
  package var mutants: [Mutant] = []
  /// The initial number of learners, numbered after the voters. Learners store entries and can propose, but never count toward a quorum.
  package var learnerCount = 0
  /// The maximum size of the entries in one message, or 0 for one entry per message.
  package var messageBytesMax: UInt64 = 1 << 20
  /// The nodes' other size limits and timeouts.
  package var limits = NodeLimits()
  /// Whether the application's state and applied index survive a crash. If not, it restarts from the latest snapshot.
  package var isApplicationDurable = true
  /// Whether the initial members are added with `RawNode.bootstrap`, as in a new etcd cluster. If true, every log starts with committed
  /// configuration changes, and the cluster cannot start with learners. If false, the initial configuration is preloaded in storage and the
  /// log starts empty.
  package var bootstrap = false
  /// Whether each founder of a cluster with ``bootstrap`` starts empty, and waits for ``Input/bootstrap(_:)``.
  package var isUnfounded: Bool = false
  /// Whether every application rejects a change that makes a voter of a node that is not a learner, and tries to reject the leader's own
  /// exit from a joint configuration.
  package var vetoesChanges: Bool = false
  /// Whether disk writes stay pending until they are explicitly completed, while the protocol keeps running (etcd/raft's asynchronous
  /// storage writes).
  package var hasSlowDisks = false
  /// Whether leaders serve reads under their lease instead of confirming with a quorum. Requires ``checkQuorum``.
  package var readsByLease = false
  /// Whether a removed or demoted leader keeps leading until it transfers leadership or is shut down. Such a leader does not count itself
  /// toward a quorum. This is etcd/raft's behavior without `StepDownOnRemoval`. By default the leader steps down.
  package var leadsWhenRemoved = false
  /// Whether nodes fall back to the classic track when proposals collide (`ProtocolRules.yieldsUnderContention`).
  package var yieldsUnderContention = false
  /// Whether a node's first proposal takes the fast track even with `yieldsUnderContention`, as if the node had already made an uncontended
  /// proposal. The side-by-side comparison of classic Raft and Fast Raft sets this to avoid making warm-up proposals. Scenario files do not
  /// store this setting.
  package var startsUncontended: Bool = false
  /// Whether the nodes leave out the checks of their own state, which take a fifth of a measurement. The safety checkers still run.
  package var skipsSelfChecks: Bool = false
  /// The optional protocol settings that are on.
  package var options: OptionalSettings = []
  /// Whether the cluster replays recordings. If so, each node's state is unknown until its recording begins.
  package var isRecorded = false
  /// The IDs of the initial voters of a recorded cluster, in ascending order. Empty if they are 1 to `nodeCount`.
  package var recordedIDs: [NodeID] = []
  /// The logs, terms and votes before the first event. It must have passed `GivenState.check(in:)`.
  package var given = GivenState()

  /// Whether nodes record each protocol step as a `Decision`, from which event explanations are generated. Soak tests turn this off.
  package var recordsDecisions = true

  /// Creates settings with the given size, seed and protocol variant. All other settings get their defaults.
  ///
  /// - Precondition: `nodeCount` is from 1 to ``nodeCountMax``.
  package init(nodeCount: Int = 5, seed: UInt64 = 1, fastPath: Bool = true) {
    precondition((1...Self.nodeCountMax).contains(nodeCount), "a cluster has 1 to \(Self.nodeCountMax) nodes")
    self.nodeCount = nodeCount
    self.seed = seed
    self.fastPath = fastPath
  }

  /// Returns these settings with the words that every new cluster has, and that an old file may lack.
  package func forNewCluster() -> ClusterSettings {
    var settings: ClusterSettings = self
    settings.rules = .current
    settings.dropsWhenDown = true
    settings.options.formUnion(.repairs)
    return settings
  }

  /// Adopts the settings of `Config.recommended(id:)`, but leaves the choice of track as it is.
  package mutating func adoptRecommended() {
    let config = Config.recommended(id: 1)
    rules = config.rules.legacy.release
    options.formUnion(.recommended)
    preVote = config.preVote
    checkQuorum = config.checkQuorum
    leadsWhenRemoved = !config.stepDownOnRemoval
    yieldsUnderContention = config.rules.yieldsUnderContention
  }
}
