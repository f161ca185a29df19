#if RealNodes
  import Logging
  import Raft
  import RaftObservation
  import RaftRecording
  import ServiceLifecycle

  /// A server node: it replicates a ``StateMachine`` with a log on disk and a transport to its peers.
  ///
  /// ```swift
  /// let members: [NodeID: String] = [1: "127.0.0.1:7001", 2: "127.0.0.1:7002", 3: "127.0.0.1:7003"]
  /// let node = try ReplicatedNode(
  ///   config: ServerConfig(id: 1, members: members), transport: TCPTransport(node: 1, address: "127.0.0.1:7001"),
  ///   storage: WriteAheadLog(directory: "data", node: 1), stateMachine: Counter())
  /// async let end: Void = node.run()
  /// let sum = try await node.propose([1])           // committed, and applied here
  /// let same = try await node.read { $0.sum }       // linearizable
  /// ```
  ///
  /// It runs on its transport's thread. Disk writes and snapshots have threads of their own, so they do not delay heartbeats.
  public actor ReplicatedNode<Machine: StateMachine, Store: ServerStorage>: Service {
    enum Phase { case new, running, leaving, ended }

    let config: ServerConfig
    let transport: any Transport
    let logger: Logger
    let recorder: FlightRecorder?
    /// The first half of every ``RequestID`` that this server issues. It is not derived from the configured seed, because it must differ
    /// between nodes and between restarts. Otherwise a caller could get the result of another request.
    let session: UInt64 = .random(in: 1 ... .max)
    /// Whether the storage supports metadata, and can therefore save the node's ``StorageIdentity``.
    let hasIdentity: Bool
    let disk: Disk<Store>
    let snapshots: SnapshotStore
    /// The state before the first entry, from which the node catches up after a conflict.
    let initialMachine: Machine
    let snapshotWorker = Worker("snapshot")
    let transferWorker = Worker("transfer")

    /// The Raft node. Its storage is an in-memory copy of the log, which includes writes that are not yet on disk.
    var node: RawNode<MemoryStorage>
    var writes = WriteQueue()
    var state: ReplicatedState<Machine>
    var proposals: Proposals<Machine.Answer> = Proposals()
    /// Proposals from other nodes, held while writes are throttled or the leader is changing. Raft would silently drop them during a leader
    /// change.
    var heldProposals = HeldMessages()
    /// Incoming messages that are delayed until a disk write completes. See ``delayUntilWritten(_:)``.
    var delayedMessages = HeldMessages()
    var reads = Reads()
    var changes = MembershipChanges()
    var gate: MembershipGate
    var elections: ElectionBackoff
    var peerDelays: [NodeID: PeerDelays] = [:]
    /// The pings sent to the current leader since its last answer.
    var unansweredPingCount: Int = 0
    var lastSyncDuration: Duration = .zero
    var schedule: SnapshotSchedule
    var throttle = WriteThrottle()
    var transfers = SnapshotTransfers()
    var chooser = TrackChooser()
    var leaderDistance = LeaderDistance()
    var roundTripSample: RoundTripSample?
    var metrics: NodeMetrics
    let storageMetrics: StorageMetrics
    var identity: StorageIdentity
    var runs = ProvisionalRuns()
    var refusals: PeerRefusals
    /// The origin of the first peer that had one, if this node's log had no leader's entries then.
    var joinedOrigin: Origin?
    /// The latest term in which this node, as the leader, has made sure that its log has an origin.
    var originTerm: Term = 0
    /// The index at which this node last learned that it was not a member. See ``isRemoved``.
    var removalIndex: LogIndex?
    /// Initially true, so that the identity is written a second time soon after startup. Otherwise the identity could be the last record in
    /// the log, and a corrupt last record is mistaken for a torn write and truncated.
    var hasUnsavedIdentity: Bool = true
    var isSavingIdentity: Bool = false
    /// The peers that have a new identity, for example after a restart, which this node has not yet synced to disk.
    var unsavedPeers: Set<NodeID> = []
    /// Messages wait while this is true, so that a restart never finds entries without ``StorageIdentity/joinIndex``.
    var isJoinIndexUnsaved: Bool = false
    /// The peers whose credentials this node has accepted since it started.
    var acceptedPeers: Set<NodeID> = []
    /// The voters that have answered a ping since this node started. See ``awaitedFounders``.
    var answeredFounders: Set<NodeID> = []
    /// Whether this node has stopped for lost state, and a witness has yet to hear that from it. See ``Admission``.
    var owesAdmission: Bool = false
    var setAside = SetAsideLedger()
    /// The tick at which the latest ``SetAsideCopy`` was found.
    var setAsideAt: Int = 0
    /// Whether the node is paused, because it is clearing a log that contradicts the leader's.
    var isStartingOver: Bool = false
    var isCheckingStorage: Bool = false
    var addressEvidence: [NodeID: AddressEvidence] = [:]
    var ownAddressTest: OwnAddressTest?
    /// The steps of the membership changes that callers are waiting for, oldest first.
    var requestedSteps: [MembershipStep] = []
    var nextUpgradeAt: Int = 0
    var nextGenerationAt: Int = 0
    var storedCommit: LogIndex
    /// The term in which the commit index last rose, or a later one.
    var commitTerm: Term
    var appliedTerm: Term = 0
    /// Ticks since the start.
    private(set) var now: Int = 0
    private(set) var failure: (any Error)?
    private(set) var phase: Phase = .new
    private var isWorkScheduled: Bool = false
    private var jobCount: Int = 0
    private var requestCount: UInt64 = 0

    var connections: (any ConnectingTransport)? { transport as? any ConnectingTransport }
    var listeningAddress: String? { connections?.listeningAddress }

    /// The transport's executor.
    public nonisolated var unownedExecutor: UnownedSerialExecutor { transport.executor.asUnownedSerialExecutor() }

    /// Creates a node from its storage. Call ``run()`` to start it. If the node refuses its storage or settings, it writes nothing.
    ///
    /// - Parameters:
    ///   - config: the settings.
    ///   - transport: the connection to the peers.
    ///   - storage: the node's log. For a new node, call ``ServerStorage/initialize(for:at:)`` first.
    ///   - stateMachine: the initial state. If the storage holds a snapshot, the state is restored from the snapshot instead.
    ///   - logger: the logger.
    ///   - recorder: records every input to the node, for `fastraft open`.
    /// - Throws: `ConfigError` if the settings are invalid, `RaftError` or `StorageError` if the storage is unusable, ``StartupError``
    ///   if the two do not fit together, or ``DataLossError`` if the node has lost acknowledged state. Also rethrows any error from
    ///   restoring the state machine.
    public init(
      config: ServerConfig, transport: any Transport, storage: Store, stateMachine: Machine, logger: Logger = Logger(label: "raft"),
      recorder: FlightRecorder? = nil
    ) throws {
      try config.requireLinearizableReads()
      var config: ServerConfig = config
      if config.raft.seed == 0 { config.raft.seed = .random(in: 1 ... .max) }
      config.raft.asyncStorageWrites = true
      // Otherwise the node would step aside wherever a sync takes longer than a round trip, as on one machine (rule E12).
      if config.forcesFastTrack { config.raft.rules.yieldsUnderContention = false }
      // Limit the bytes in flight, because heartbeats queue behind entries on the same connection, and a follower buffers unwritten entries
      // in memory.
      if config.raft.inflightBytesMax == 0 { config.raft.inflightBytesMax = max(32 << 20, config.raft.sizePerMessageMax) }
      (self.transport, self.recorder) = (transport, recorder)
      var storage: Store = storage
      var logger: Logger = logger
      logger[metadataKey: "raft.node"] = "\(config.raft.id)"
      self.logger = logger
      var identity: StorageIdentity = try Self.beginRun(on: storage, config: config)
      let latest: Snapshot = try storage.snapshot()
      // The log may still hold entries that the snapshot includes. Mark them as applied, so that they are not applied again.
      config.raft.applied = latest.index
      let snapshots = SnapshotStore(directory: storage.snapshotDirectory)
      let state: ReplicatedState<Machine> =
        try latest.isEmpty ? ReplicatedState(stateMachine) : ReplicatedState(restoring: latest, from: snapshots)
      try config.requireSupport(for: state.cluster.stateMachineVersion)
      let stored: StoredCluster = try StoredCluster(storage, cluster: state.cluster, identity: identity)
      try Self.compareMembers(of: config, with: stored, logger: logger)
      if let address: String = (transport as? any ConnectingTransport)?.listeningAddress {
        try Self.check(address: address, config: config, identity: identity, stored: stored, logger: logger)
        identity.remember(address: address)
      }
      identity.isRestored = state.cluster.generation != nil
      transport.setFounders(state.cluster.generation == nil ? try storage.founders(state.cluster) : state.cluster.id)
      storedCommit = try storage.initialState().hardState.commit
      commitTerm = try storage.initialState().hardState.term
      var node: RawNode<MemoryStorage> = try RawNode(
        config: config.raft, storage: MemoryStorage(mirroring: storage), logger: CoreLogger(logger))
      recorder?.makeRoom(for: config.raft.id)
      try storage.saveMetadata(identity.encoded, mustSync: true)
      if storage.truncatedByteCount > 0 {
        logger.warning("truncated \(storage.truncatedByteCount) bytes at the end of the log: the last record is incomplete or damaged")
      }
      hasIdentity = !storage.metadata.isEmpty
      disk = Disk(storage)
      node.record(to: recorder)
      elections = ElectionBackoff(config: config.raft, term: node.basicStatus.hardState.term)
      self.node = node
      self.config = config
      self.state = state
      self.identity = identity
      gate = MembershipGate(electionTicks: config.raft.electionTicks)
      self.snapshots = snapshots
      initialMachine = stateMachine
      schedule = SnapshotSchedule(
        thresholdBytes: config.snapshotThresholdBytes, latest: latest, stateByteCount: state.machine.estimatedByteCount)
      metrics = NodeMetrics(node: config.raft.id)
      storageMetrics = StorageMetrics(node: config.raft.id)
      refusals = PeerRefusals(lifetimeTicks: 20 * config.raft.electionTicks)
      removalIndex = latest.isEmpty || state.members.names(config.raft.id) ? nil : latest.index
    }

    /// Runs the node until the task is cancelled, its service group shuts down, or the node fails. A leader transfers leadership before it
    /// stops.
    ///
    /// - Throws: ``DataLossError``, which a restart does not fix, or another error if the disk fails or the node halts. After a disk
    ///   failure or a halt, the node can be recreated from its storage.
    public func run() async throws {
      guard phase == .new else { throw ServerError.notRunning }
      phase = .running
      if hasIdentity { transport.setVerifier(Verifier(node: self)) }
      connections?.setLimits(ConnectionLimits(electionTimeout: electionTimeout))
      // Apply the stored entries before starting the transport, so that the addresses and the state machine version are current when the
      // first peer connects.
      for (node, address) in state.members.voters.isEmpty ? config.members : state.cluster.addresses {
        transport.setAddress(address, of: node)
      }
      work()
      do {
        try await reloadSetAside()
        await watchSnapshotFile()
        if let voter: NodeID = identity.pendingAdmission { noteAdmission(of: voter) }
        try await transport.start { [weak self] event in self?.assumeIsolated { $0.handle(event) } }
        while !Task.isCancelled && !Task.isShuttingDownGracefully { try await awaitTick() }
      } catch is CancellationError {} catch { failure = error }
      // Shut down in a new task, since this one may be cancelled.
      await Task { await self.leave() }.value
      if let failure { throw failure }
    }

    private func awaitTick() async throws {
      // Skip missed ticks instead of catching up on them, so that a node that was paused does not conclude that its leader is dead.
      try await Task.sleep(for: config.tick)
      if let failure { throw failure }
      tick()
    }

    /// Transfers leadership, waits briefly for proposals in flight, and stops.
    private func leave() async {
      phase = .leaving
      var successor: NodeID?
      scheduleWork()
      for _ in 0..<2 * config.raft.electionTicks where failure == nil {
        successor = startHandover(to: successors(), avoiding: successor) ?? successor
        let status: BasicStatus = node.basicStatus
        let isTransferring: Bool = successor != nil || status.leadTransferee != nil
        let isHandedOver: Bool = !isTransferring || status.softState.leader.map { $0 != config.raft.id } == true
        let holdsProposals: Bool = !heldProposals.isEmpty || !node.replica.direct.heldHandovers.isEmpty
        if isHandedOver && proposals.isEmpty && !holdsProposals { break }
        try? await awaitTick()
      }
      // A witness believes only the answer to a call of its own, and that call is on its way.
      if owesAdmission { try? await Task.sleep(for: electionTimeout * 4) }
      phase = .ended
      snapshots.cancel()
      transfers.incoming?.events.finish()
      await transport.stop()
      while jobCount > 0 { try? await Task.sleep(for: .milliseconds(1)) }
      await closeDisk()
      proposals.failAll()
      reads.failAll()
      changes.failAll()
    }

    private func tick() {
      now += 1
      proposals.expire(at: now)
      heldProposals.expire(at: now)
      delayedMessages.expire(at: now)
      reads.expire(at: now)
      reads.retry(requestedBy: now - config.raft.electionTicks)
      confirmRemovals()
      changes.expire(at: now)
      gate.tick(commit: storedCommit, isLeader: node.basicStatus.softState.role == .leader)
      refusals.expire(at: now)
      tickRaft()
      askFounders()
      pingPeers()
      watchStorage()
      reviewStrayCalls()
      reportHangingDisk()
      // A paused node gives the recorder no ticks.
      if diskProblem != nil { recorder?.makeRoom(for: config.raft.id) }
      announceRun()
      tickTransfers()
      repairSnapshotIfDamaged()
      tickThrottle()
      if schedule.isRunning && schedule.backoff.allowsAttempt(at: now) { announceSnapshot() }
      if now % 10 == 1 { metrics.measure(node.basicStatus, config.raft.enableFastPath ? node.fastStatus : nil) }
      if now % 10 == 1 { reportTrack() }
      if now % 20 == 1 || needsIdentitySync { saveIdentity() }
      scheduleWork()
    }

    func handle(_ event: TransportEvent) {
      if phase == .ended || failure != nil || diskProblem != nil { return }
      switch event {
      case .messages(let messages): for message in messages where failure == nil { receive(message) }
      case .unreachable(let peer):
        node.reportUnreachable(peer)
        tryOtherAddress(of: peer)
      case .snapshotSent(let peer, succeeded: false): reportLostSnapshot(to: peer)
      case .snapshotSent(let peer, succeeded: true):
        // For a snapshot stored as a file, the message carries only a reference to the file. Don't report success yet, because the
        // follower still has to download the file.
        if transfers.outgoing[peer] == nil { node.reportSnapshot(peer, succeeded: true) }
      }
      scheduleWork()
    }

    func receive(_ message: Message) {
      if isStartingOver { return }
      if message.bindsSender && !runs.peers.isEmpty { confirmRun(of: message.from) }
      noteJoinIndex(in: message)
      if interceptSignal(message) || delayUntilWritten(message) { return }
      checkForDataLoss(message)
      if failure != nil || interceptConflict(message) || interceptSnapshotMessage(message) || interceptMembershipMessage(message) { return }
      if identity.observe(message) { hasUnsavedIdentity = true }
      if message.kind == .heartbeatResponse && state.members.names(message.from) { gate.heard(from: message.from, at: now) }
      guard let message: Message = withoutShortcutsIfSlow(message) else { return }
      if message.kind == .propose && (node.basicStatus.softState.leader == nil || node.basicStatus.leadTransferee != nil || isThrottled) {
        return heldProposals.hold(message, until: now + 2 * config.raft.electionTicks)
      }
      step(message)
    }

    func step(_ message: Message) {
      // The node may have been a candidate when it adopted an origin.
      let isVote: Bool = message.kind == .voteResponse || message.kind == .preVoteResponse
      if isVote && awaitsFirstEntries { return }
      if identity.forbidsVote(for: message) { return }
      do { try node.step(message) } catch { logger.debug("message rejected: \(error)", metadata: ["raft.peer": "\(message.from)"]) }
    }

    /// Stops the node. ``run()`` throws the error at the next tick.
    func fail(_ error: any Error) {
      if failure != nil { return }
      logger.critical("the node must stop: \(error)")
      failure = error
    }

    /// Schedules ``work()`` to run after the jobs that are already queued, so that a single call handles the results of all those jobs.
    func scheduleWork() {
      if isWorkScheduled || phase == .ended { return }
      isWorkScheduled = true
      Task {
        self.isWorkScheduled = false
        self.work()
      }
    }

    /// Starts an asynchronous job, such as one that waits for a background thread. The storage stays open until all jobs have finished.
    func startJob(_ job: @escaping @Sendable (isolated ReplicatedNode) async -> Void) {
      if phase == .ended { return }
      jobCount += 1
      Task {
        await job(self)
        self.jobCount -= 1
      }
    }

    func nextRequestID() -> RequestID {
      requestCount += 1
      return RequestID(session: session, number: requestCount)
    }
  }

  extension ReplicatedNode {
    /// The Raft status. A node that is paused or stopped reports itself as a follower without a leader, since it no longer takes part.
    public var status: BasicStatus {
      var status: BasicStatus = node.basicStatus
      if diskProblem != nil || failure != nil || phase == .ended { (status.softState, status.leadTransferee) = (SoftState(), nil) }
      return status
    }

    /// Why the node cannot do its job now, or nil if there is no known problem.
    public var problem: String? {
      if let failure { return "\(failure)" }
      if phase != .running { return ServerError.notRunning.description }
      if let diskProblem { return diskProblem }
      if isRemoved { return Self.removalReason }
      if hasPredecessorsVote { return Self.joiningReason }
      if let problem: String = snapshotFileProblem { return problem }
      if let leader: NodeID = node.basicStatus.softState.leader { return problem(reaching: leader) ?? schedule.problem }
      var reasons: [NodeID: String] = refusals.reasons
      for peer in state.members.all where reasons[peer] == nil { reasons[peer] = connections?.connectionFailure(of: peer) }
      let causes: [String] = reasons.sorted { $0.key < $1.key }.map { "node \($0.key) is not connected: \($0.value)" }
      return (["there is no leader"] + causes + electionProblems).joined(separator: "; ")
    }

    /// The membership as of the last applied entry.
    public var members: ConfState { state.members }

    /// The members' addresses.
    public var addresses: [NodeID: String] { state.cluster.addresses }

    /// The highest state machine version that each member is known to support. It is 0 for a member that has never connected to this node.
    public var memberVersions: [NodeID: UInt16] {
      var versions: [NodeID: UInt16] = [:]
      for member in state.members.all {
        versions[member] = member == config.raft.id ? config.stateMachineVersion : identity.peers[member]?.identity.stateMachineVersion ?? 0
      }
      return versions
    }
  }
#endif
