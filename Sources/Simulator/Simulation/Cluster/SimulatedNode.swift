import Raft

/// A simulated node: its disk, its application and, while it is running, its in-memory Raft state.
package struct SimulatedNode: Sendable {
  package let id: NodeID
  /// The in-memory Raft state, or nil while the node is down. While the node is running, this value also holds the node's simulated disk.
  package internal(set) var raft: RunningNode?
  @Boxed package internal(set) var application = Application()
  /// The cluster membership as of the last entry that the application has applied.
  @Boxed package internal(set) var confState: ConfState
  /// The number of times the node has started.
  package internal(set) var startCount = 0
  /// The crash scheduled for the node's next write, if any.
  package internal(set) var crashPoint: CrashPoint?
  /// The pending client reads.
  package internal(set) var reads: [ReadRequest] = []
  /// The writes queued for a slow disk, oldest first, as messages to the append thread.
  package internal(set) var waitingWrites: [Message] = []
  /// When each of those writes is done. Empty unless syncs take time.
  var writeDueTimes: [UInt64] = []
  /// The `Ready` for whose write a blocking loop is waiting.
  @Boxed var blockedReady: Ready?
  /// Whether the application is paused. This persists across restarts.
  package internal(set) var isApplicationHeld = false
  /// The committed entries queued for the application, oldest first, as messages to the apply thread.
  package internal(set) var waitingApplies: [Message] = []
  package internal(set) var isDiskStalled = false
  /// Whether the disk acknowledges writes without persisting them. If so, a crash reverts the disk to ``savedDisk``.
  package internal(set) var isDiskLying = false
  /// The clock rate as a percentage of normal.
  package internal(set) var clockPercent = 100
  /// The fraction of a tick, in percent, that a fast or slow clock carries over to the next tick.
  var clockRemainder = 0
  /// The setting overrides to use at the next start, sorted by name.
  package internal(set) var ownSettings: [NodeSetting] = []
  /// What the application does in this run. It follows from ``ownSettings`` at the start.
  package private(set) var habits = ApplicationHabits()
  /// The commit index that a crash would return the disk to, if the application has not synced the latest one.
  var syncedCommit: LogIndex?
  /// Only the outcomes that an application with habits reports are checked, because following them takes time.
  @Boxed var trackedWrites: TrackedWrites?
  /// The first event in which the disk acknowledged a write without persisting it.
  var firstLieEvent: Int?
  /// A saved copy of the disk, which a disk fault can later restore.
  @Boxed var savedDisk: SavedDisk?
  /// The event in which `savedDisk` was saved.
  var keptDiskEvent: Int?
  /// A snapshot that is held in memory until the classic commit index reaches the snapshot's index (rule R15).
  @Boxed package internal(set) var unpublishedSnapshot: UnpublishedSnapshot?
  /// The replay state, if the cluster comes from recordings.
  @Boxed package internal(set) var recorded: RecordedState?
  /// The state last reported to the checkers.
  package var observed = ObservedState()

  package var isAlive: Bool { raft != nil }

  @Boxed private var diskWhileDown: MemoryStorage

  init(id: NodeID, confState: ConfState) {
    self.id = id
    self.confState = confState
    diskWhileDown = MemoryStorage(snapshot: Snapshot(confState: confState), hardState: HardState())
  }

  /// Whether the node's state is unknown because no recording covers the current time.
  package var isUnknown: Bool { recorded?.isKnown == false }

  /// The node's durable state, whether the node is running or down.
  package var disk: MemoryStorage {
    raft?.storage ?? diskWhileDown
  }
}

extension SimulatedNode {
  /// Creates the in-memory Raft state from the node's disk. `seed` randomizes the election timeouts. It and `entropy` differ for each
  /// start.
  mutating func start(
    settings: ClusterSettings, seed: UInt64, entropy: UInt64, fastProposalsSuspended: Bool, traceLogger: (any TraceLogger)?
  ) throws(StartError) {
    startCount += 1
    crashPoint = nil
    habits = ApplicationHabits(ownSettings)
    trackedWrites = habits == ApplicationHabits() ? nil : TrackedWrites()
    // The saved membership is out of date if the node has crashed just after it stored a leader's snapshot.
    if settings.isApplicationDurable && settings.rules >= .release13 && recorded == nil {
      diskWhileDown.appliedConfState = habits.savesMembers ? confState : nil
    }
    if !settings.isApplicationDurable || application.appliedIndex < diskWhileDown.snapshot().index {
      restoreFromSnapshot()
    }
    let broken = settings.mutants.broken
    diskWhileDown.compactsBeyondCommit = broken.contains(.compactionBeyondCommit)
    var node = try RawNode(
      config: config(settings: settings, seed: seed), storage: diskWhileDown, traceLogger: traceLogger, entropy: entropy, broken: broken,
      checksItself: settings.skipsSelfChecks ? false : nil)
    node.fastProposalsSuspended = fastProposalsSuspended
    if settings.startsUncontended { node.replica.proposer.contention.win(since: 0) }
    raft = RunningNode(raw: node)
    diskWhileDown = MemoryStorage()
  }

  /// Replaces the disk. The node must be down.
  mutating func installDisk(_ kept: SavedDisk) {
    diskWhileDown = kept.storage
    application = kept.application
    confState = kept.confState
  }

  /// Replaces the node's state with the state at the start of a recording. Recordings do not include the application's data.
  mutating func follow(_ node: RawNode<MemoryStorage>, continuesRecording: Bool) {
    raft = RunningNode(raw: node)
    raft?.storage.appliedConfState = node.replica.tracker.confState
    diskWhileDown = MemoryStorage()
    var state = continuesRecording ? recorded ?? RecordedState() : RecordedState()
    state.isKnown = true
    state.hasDisk = true
    state.isFollowing = true
    state.config = node.replica.config
    recorded = state
    if continuesRecording { return }
    startCount += 1
    waitingWrites = []
    waitingApplies = []
    application = Application(unknownAt: node.replica.log.lastHandedOut)
    confState = node.replica.tracker.confState
    observed = ObservedState()
    observed.commit = node.replica.log.committed
    observed.fast = node.replica.log.fast
    if node.replica.role == .leader { observed.leaderTerm = node.replica.term }
    if node.replica.role == .candidate { observed.candidateTerm = node.replica.term }
    observed.summary = NodeStateSummary(node.replica)
  }

  /// Queues the messages of a `Ready` that are addressed to the append thread or the apply thread.
  mutating func addWaiting(_ messages: [Message]) {
    waitingWrites += messages.filter { $0.kind == .storageAppend }
    waitingApplies += messages.filter { $0.kind == .storageApply }
  }

  /// Discards all in-memory state.
  mutating func crash() {
    diskWhileDown = disk
    if let syncedCommit {
      var state: HardState = diskWhileDown.hardState
      state.commit = syncedCommit
      diskWhileDown.setHardState(state)
    }
    syncedCommit = nil
    raft = nil
    isDiskStalled = false
    crashPoint = nil
    reads = []
    waitingWrites = []
    writeDueTimes = []
    blockedReady = nil
    waitingApplies = []
    unpublishedSnapshot = nil
  }

  private mutating func restoreFromSnapshot() {
    let snapshot = diskWhileDown.snapshot()
    application = Application(decoding: snapshot.data) ?? (recorded == nil ? Application() : Application(unknownAt: snapshot.index))
    confState = snapshot.confState
  }

  func config(settings: ClusterSettings, seed: UInt64) -> Config {
    if var config = recorded?.config {
      config.applied = application.appliedIndex
      config.seed = seed
      for own in ownSettings { own.apply(to: &config) }
      return config
    }
    let limits = settings.limits
    var config = Config.published(
      id: id, electionTicks: settings.electionTicks, heartbeatTicks: settings.heartbeatTicks,
      sizePerMessageMax: settings.messageBytesMax, inflightMessagesMax: limits.inflightMessagesMax)
    config.rules.legacy = Legacy(release: settings.rules)
    // The simulator teaches the paper's Raft.
    config.rules.ignoresOlderTerms = false
    config.preVote = settings.preVote
    config.checkQuorum = settings.checkQuorum
    config.stepDownOnRemoval = !settings.leadsWhenRemoved
    config.asyncStorageWrites = settings.hasSlowDisks
    if settings.readsByLease { config.readOnlyOption = .leaseBased }
    // The `memberWithFastPathOff` mutant disables the fast track on the last voter.
    let isOdd = settings.mutants.broken.contains(.memberWithFastPathOff) && id == NodeID(settings.nodeCount)
    config.enableFastPath = settings.fastPath && !isOdd
    config.inflightBytesMax = UInt64(limits.inflightBytesMax)
    config.uncommittedEntriesSizeMax = UInt64(limits.uncommittedBytesMax)
    config.fastWindow = UInt64(limits.fastWindow)
    config.fastProposalsMax = limits.fastProposalsMax
    config.rules.fastVoteRepeatsMax = limits.fastVoteRepeatsMax
    config.rules.fastDecisionTicks = limits.fastDecisionTicks
    config.rules.fastRetransmitTicks = limits.fastRetransmitTicks
    config.rules.fastBackOffTicksMax = limits.fastBackOffTicksMax
    config.rules.yieldsUnderContention = settings.yieldsUnderContention
    settings.options.apply(to: &config)
    config.recordsDecisions = settings.recordsDecisions
    for own in ownSettings { own.apply(to: &config) }
    config.applied = application.appliedIndex
    config.seed = seed
    return config
  }
}

/// A snapshot of the application's state. It is held in memory, and written to storage once the classic commit index reaches the snapshot's
/// index.
package struct UnpublishedSnapshot: Hashable, Sendable {
  package let index: LogIndex
  let data: [UInt8]
  package let confState: ConfState
  let cause: SnapshotCause
}

/// The observed state of a running node after the last event that involved it.
package struct ObservedState: Hashable, Sendable {
  var commit: LogIndex = 0
  var fast: LogIndex = 0
  var leaderTerm: Term = 0
  var candidateTerm: Term = 0
  /// The node's role, term and related state. Nil unless the cluster records the nodes' decisions for explanations.
  var summary: NodeStateSummary?

  /// The highest index known to be committed on either track.
  package var knownCommit: LogIndex { max(commit, fast) }
}

extension SimulatedNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    for value in [isAlive, isApplicationHeld, isDiskStalled, isDiskLying] { encoder.encode(value) }
    encoder.encode(clockPercent)
    encoder.encode(clockRemainder)
    encoder.encode(ownSettings)
    encoder.encode(savedDisk)
    encoder.encode(id)
    encoder.encode(raft)
    if !isAlive { encoder.encode(diskWhileDown) }
    encoder.encode(application)
    encoder.encode(confState)
    encoder.encode(crashPoint.map { Int($0.rawValue) + 1 } ?? 0)
    encoder.encode(reads)
    encoder.encode(waitingWrites.map { $0.withoutTermAcknowledgement })
    encoder.encode(waitingApplies)
    encoder.encode(unpublishedSnapshot)
    if habits != ApplicationHabits() { encoder.encode(habits) }
    if let syncedCommit { encoder.encode(syncedCommit) }
    // Include the start count, because it seeds the node's randomized election timeouts.
    if !encoder.omits(.counts) { encoder.encode(startCount) }
  }
}

extension Message {
  /// That response follows from the write itself. Leaving it out of the digest keeps the share tokens of earlier releases valid.
  fileprivate var withoutTermAcknowledgement: Message {
    guard responses.last?.acknowledgesOnlyTerm == true else { return self }
    var write = self
    write.responses.removeLast()
    return write
  }
}

extension UnpublishedSnapshot: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(index)
    encoder.encode(data)
    encoder.encode(confState)
  }
}
