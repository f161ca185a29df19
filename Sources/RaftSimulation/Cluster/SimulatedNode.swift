import Raft

/// One node: its disk, its application, and, while it runs, the protocol's state machine.
public struct SimulatedNode: Sendable {
  /// Its identifier.
  public let id: NodeID
  /// The protocol; nil while the node is down. The storage inside is the disk.
  package internal(set) var raft: RunningNode?
  /// The application.
  @Boxed package internal(set) var application = Application()
  /// The membership that the application has applied.
  @Boxed package internal(set) var confState: ConfState
  /// How often the node was started.
  public internal(set) var startCount = 0
  /// Where it crashes at its next write, if it does.
  public internal(set) var crashPoint: CrashPoint?
  /// Reads that its clients wait for.
  public internal(set) var reads: [ReadRequest] = []
  /// Writes that wait for a slow disk, oldest first: messages to the node's append thread.
  public internal(set) var waitingWrites: [Message] = []
  /// Whether its application takes no committed entries for now. A restart does not change that.
  public internal(set) var isApplicationHeld = false
  /// Committed entries that wait for the application, oldest first: messages to the node's apply thread.
  public internal(set) var waitingApplies: [Message] = []
  /// Whether its slow disk writes nothing for now.
  public internal(set) var isDiskStalled = false
  /// Whether its disk says that it has written what it has not: a crash goes back to ``keptDisk``.
  public internal(set) var isDiskLying = false
  /// How fast its clock runs, in percent.
  public internal(set) var clockPercent = 100
  /// What is left of a tick of its clock, in percent.
  var clockRemainder = 0
  /// The settings that it has of its own from its next start on, by name.
  public internal(set) var ownSettings: [NodeSetting] = []
  /// The event in which its disk first acknowledged what it did not write.
  var firstLieEvent: Int?
  /// A copy of its disk from earlier.
  @Boxed var keptDisk: KeptDisk?
  /// The event in which the copy was made.
  var keptDiskEvent: Int?
  /// A snapshot that waits until the classic frontier has reached it (rule R15).
  @Boxed package internal(set) var unpublishedSnapshot: UnpublishedSnapshot?
  /// What it has of its recording, in a cluster that comes from recordings.
  @Boxed package internal(set) var recorded: RecordedState?
  /// What the checkers were last told.
  package var observed = ObservedState()

  /// Whether it runs.
  public var isAlive: Bool { raft != nil }

  @Boxed private var diskWhileDown: MemoryStorage

  init(id: NodeID, confState: ConfState) {
    self.id = id
    self.confState = confState
    diskWhileDown = MemoryStorage(snapshot: Snapshot(confState: confState), hardState: HardState())
  }

  /// Whether nothing is known of it now: it has no recording, or none of this time.
  public var isUnknown: Bool { recorded?.isKnown == false }

  /// What is durable.
  public var disk: MemoryStorage {
    raft?.storage ?? diskWhileDown
  }
}

extension SimulatedNode {
  /// Starts the protocol from the disk. `seed` is new at each start.
  mutating func start(
    settings: ClusterSettings, seed: UInt64, fastProposalsSuspended: Bool, traceLogger: (any TraceLogger)?
  ) throws {
    startCount += 1
    crashPoint = nil
    if !settings.isApplicationDurable || application.appliedIndex < diskWhileDown.snapshot().index {
      restoreFromSnapshot()
    }
    let broken = settings.mutants.broken
    diskWhileDown.compactsBeyondCommit = broken.contains(.compactionBeyondCommit)
    var node = try RawNode(
      config: config(settings: settings, seed: seed), storage: diskWhileDown, traceLogger: traceLogger, broken: broken)
    node.fastProposalsSuspended = fastProposalsSuspended
    raft = RunningNode(raw: node)
    diskWhileDown = MemoryStorage()
  }

  /// Puts another disk into the node, which is down.
  mutating func putDisk(_ kept: KeptDisk) {
    diskWhileDown = kept.storage
    application = kept.application
    confState = kept.confState
  }

  /// Becomes the node that a recording begins with. What its application stores is not in a recording.
  mutating func follow(_ node: RawNode<MemoryStorage>, isSameLife: Bool) {
    raft = RunningNode(raw: node)
    raft?.storage.appliedConfState = node.replica.tracker.confState
    diskWhileDown = MemoryStorage()
    var state = isSameLife ? recorded ?? RecordedState() : RecordedState()
    (state.isKnown, state.hasDisk, state.isFollowing, state.config) = (true, true, true, node.replica.config)
    recorded = state
    if isSameLife { return }
    startCount += 1
    (waitingWrites, waitingApplies) = ([], [])
    application = Application(unknownAt: node.replica.log.applied)
    confState = node.replica.tracker.confState
    observed = ObservedState()
    observed.commit = node.replica.log.committed
    observed.fast = node.replica.log.fast
    if node.replica.role == .leader { observed.leaderTerm = node.replica.term }
    if node.replica.role == .candidate { observed.candidateTerm = node.replica.term }
    observed.standing = NodeStanding(node.replica)
  }

  /// Lets what a ready asks of the disk and of the application wait.
  mutating func addWaiting(_ messages: [Message]) {
    waitingWrites += messages.filter { $0.kind == .storageAppend }
    waitingApplies += messages.filter { $0.kind == .storageApply }
  }

  /// Takes the memory away.
  mutating func crash() {
    diskWhileDown = disk
    raft = nil
    isDiskStalled = false
    crashPoint = nil
    reads = []
    waitingWrites = []
    waitingApplies = []
    unpublishedSnapshot = nil
  }

  private mutating func restoreFromSnapshot() {
    let snapshot = diskWhileDown.snapshot()
    application = Application(decoding: snapshot.data) ?? (recorded == nil ? Application() : Application(unknownAt: snapshot.index))
    confState = snapshot.confState
  }

  private func config(settings: ClusterSettings, seed: UInt64) -> Config {
    if var config = recorded?.config {
      (config.applied, config.seed) = (application.appliedIndex, seed)
      for own in ownSettings { own.apply(to: &config) }
      return config
    }
    let limits = settings.limits
    var config = Config(
      id: id, electionTicks: settings.electionTicks, heartbeatTicks: settings.heartbeatTicks,
      sizePerMessageMax: settings.messageBytesMax, inflightMessagesMax: limits.inflightMessagesMax)
    config.preVote = settings.preVote
    config.checkQuorum = settings.checkQuorum
    config.stepDownOnRemoval = !settings.leadsWhenRemoved
    config.asyncStorageWrites = settings.hasSlowDisks
    if settings.readsByLease { config.readOnlyOption = .leaseBased }
    // `memberWithFastPathOff`: the last voter is a member with the fast path off.
    let isOdd = settings.mutants.broken.contains(.memberWithFastPathOff) && id == NodeID(settings.nodeCount)
    config.enableFastPath = settings.fastPath && !isOdd
    config.inflightBytesMax = UInt64(limits.inflightBytesMax)
    config.uncommittedEntriesSizeMax = UInt64(limits.uncommittedBytesMax)
    config.fastWindow = UInt64(limits.fastWindow)
    config.fastProposalsMax = limits.fastProposalsMax
    config.fastVoteRepeatsMax = limits.fastVoteRepeatsMax
    config.fastDecisionTicks = limits.fastDecisionTicks
    config.fastRetransmitTicks = limits.fastRetransmitTicks
    config.fastBackOffTicksMax = limits.fastBackOffTicksMax
    config.yieldsUnderContention = settings.yieldsUnderContention
    config.recordsDecisions = settings.recordsDecisions
    for own in ownSettings { own.apply(to: &config) }
    config.applied = application.appliedIndex
    config.seed = seed
    return config
  }
}

/// The application's state at an index, kept until it may become the latest snapshot.
package struct UnpublishedSnapshot: Hashable, Sendable {
  package let index: LogIndex
  let data: [UInt8]
  package let confState: ConfState
  let cause: SnapshotCause
}

/// What the simulation knew of a running node after the last event that touched it.
package struct ObservedState: Hashable, Sendable {
  var commit: LogIndex = 0
  var fast: LogIndex = 0
  var leaderTerm: Term = 0
  var candidateTerm: Term = 0
  /// What the node was, where its decisions are recorded.
  var standing: NodeStanding?

  /// Up to where the values are known to be fixed.
  package var frontier: LogIndex { max(commit, fast) }
}

extension SimulatedNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    for value in [isAlive, isApplicationHeld, isDiskStalled, isDiskLying] { encoder.encode(value) }
    encoder.encode(clockPercent)
    encoder.encode(clockRemainder)
    encoder.encode(ownSettings)
    encoder.encode(keptDisk)
    encoder.encode(id)
    encoder.encode(raft)
    if !isAlive { encoder.encode(diskWhileDown) }
    encoder.encode(application)
    encoder.encode(confState)
    encoder.encode(crashPoint.map { Int($0.rawValue) + 1 } ?? 0)
    encoder.encode(reads)
    encoder.encode(waitingWrites)
    encoder.encode(waitingApplies)
    encoder.encode(unpublishedSnapshot)
    // Each start draws its election timeouts anew.
    if !encoder.omits(.counts) { encoder.encode(startCount) }
  }
}

extension UnpublishedSnapshot: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(data)
    encoder.encode(confState)
  }
}
