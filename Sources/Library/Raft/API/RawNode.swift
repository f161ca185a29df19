/// A Raft node as a value type, driven by one caller at a time (etcd/raft's `RawNode`).
///
/// The caller feeds it ticks, messages and proposals, and processes each ``Ready``. The node owns its ``storage``, but the caller performs
/// the writes.
///
/// ```swift
/// while node.hasReady() {
///   let ready = node.ready()
///   try node.storage.write(ready.storageWrite)
///   send(ready.messages)
///   if let snapshot = ready.snapshot, snapshot.index > appliedIndex { restore(snapshot) }
///   apply(ready.committedEntries)
///   node.advance()
/// }
/// ```
public struct RawNode<Store: Storage>: Sendable {
  /// The Raft state machine, exposed for inspection within the package.
  @usableFromInline package var replica: Replica

  let isAsync: Bool
  var previousSoftState: SoftState
  var previousHardState: HardState
  var stepsOnAdvance = StepsOnAdvance()
  @Boxed var awaitedChanges = AwaitedConfChanges()
  var memberships: MembershipsByIndex
  var slotCheck = SlotStorageCheck()
  /// Whether the node checks what its application stores. A replay cannot, because it has only a reconstruction of the storage.
  var checksStorage: Bool = false

  #if !hasFeature(Embedded)
    /// Creates a node from the state in `storage`. With the fast track enabled, this increments the node's start count
    /// (``HardState/incarnation``).
    ///
    /// First restore the state machine from the storage's latest snapshot, unless its own state is newer. The node delivers the committed
    /// entries after ``Config/applied`` or, if that is 0, after the snapshot.
    ///
    /// - Throws: ``ConfigError`` if `config` is invalid, or ``RaftError`` if `storage` is unreadable or is inconsistent with `config`.
    public init(config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil) throws {
      do throws(StartError) {
        try self.init(
          config: config, storage: storage, logger: logger, traceLogger: traceLogger, entropy: .random(in: 0 ... .max), checksItself: false)
      } catch {
        switch error {
        case .config(let error): throw error
        case .raft(let error): throw error
        }
      }
    }
  #endif

  /// Creates a node. Applications, the simulator and every checker start their nodes here.
  ///
  /// - Parameters:
  ///   - entropy: Random bits that differ at each start. The simulator derives them from its seed.
  ///   - broken: The rules to disable.
  ///   - checksItself: Whether the node checks its invariants after each step, and halts on a violation. By default it does unless a rule
  ///     is disabled, because violations are expected then.
  package init(
    config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil, entropy: UInt64,
    broken: BrokenRules = [], checksItself: Bool? = nil
  ) throws(StartError) {
    var config: Config = config
    do { config = try config.validated() } catch { throw .config(error) }
    checksStorage = !config.rules.legacy.keepsNoBooks && broken.keepsProtocol
    var initial: InitialState
    do { initial = try storage.initialState() } catch { throw .raft(.storage(error)) }
    do {
      if checksStorage { config.applied = try storage.restartIndex(applied: config.applied) }
      let trustsSaved: Bool = config.rules.legacy.leavesMembershipToApplication || broken.contains(.savedMembershipTrusted)
      let box = StorageBox(storage)
      let mayLackNotes: Bool = box.isRebuilt && !config.rules.legacy.trustsRebuiltStorage
      initial.confState = try storage.membership(asOf: config.applied, from: initial, trustsSaved: trustsSaved, mayLackNotes: mayLackNotes)
      box.noteStart()
      replica = try Replica(
        config: config, storage: box, initial: initial, logger: logger, traceLogger: traceLogger, entropy: entropy, broken: broken)
    } catch { throw .raft(error) }
    memberships = MembershipsByIndex(replica.tracker.confState, from: config.applied)
    isAsync = config.asyncStorageWrites
    previousSoftState = replica.softState
    previousHardState = replica.hardState
    // If startup raised the commit index to `Config.applied`, the first `Ready` must persist the new value.
    if !initial.hardState.isEmpty { previousHardState.commit = initial.hardState.commit }
    // The same goes for a term that was raised to that of the log (rule D1).
    if replica.term != initial.hardState.term { previousHardState = initial.hardState }
    // Make the first `Ready` persist the incremented start count (the incarnation).
    if config.enableFastPath { previousHardState.incarnation = 0 }
    // Clear the count of a mistaken start with the fast track, or a later start would take the storage for a fast one (rule R17).
    let hasChangedTrack: Bool = !config.enableFastPath && initial.hardState.incarnation > 0
    let wasCorrected: Bool = hasChangedTrack && (try? replica.holdsOnlyBootstrap(initial)) == true
    if wasCorrected && !previousHardState.isEmpty { previousHardState.incarnation = initial.hardState.incarnation }
    slotCheck.hardStateAtStart = initial.hardState
    slotCheck.isActive = checksStorage && config.enableFastPath && replica.slots.isEmpty
    do { if checksStorage { try requireVoters() } } catch { throw .raft(error) }
    if checksItself ?? broken.isSound { replica.stateBeforeStep = replica.monotonicState }
  }

  /// The node's storage. It is mutated in place, and copied on write only if another copy of the node shares it.
  public var storage: Store {
    get { box.stored }
    _modify {
      if !isKnownUniquelyReferenced(&replica.log.storage) { replica.log.storage = replica.log.storage.copy() }
      yield &box.stored
    }
  }

  /// The storage box, cast to its concrete type. The downcast is safe because the storage type never changes.
  @inline(__always)
  private var box: StorageBox<Store> { unsafeDowncast(replica.log.storage, to: StorageBox<Store>.self) }

  /// The destination for the node's log messages.
  public var logger: (any RaftLogger)? {
    get { replica.logger }
    set { replica.logger = newValue }
  }

  /// The destination for the node's trace events.
  public var traceLogger: (any TraceLogger)? {
    get { replica.traceLogger }
    set { replica.traceLogger = newValue }
  }
}

extension RawNode {
  /// Initializes a new cluster by appending a committed term-1 configuration change for each peer (etcd/raft's `Bootstrap`).
  ///
  /// - Throws: ``RaftError/invalidBootstrap(_:)`` if `peers` is empty or the log is not, or ``RaftError/halted(_:)``.
  public mutating func bootstrap(peers: [Peer]) throws(RaftError) {
    defer { noteInput(.bootstrap(peers)) }
    if peers.isEmpty { throw .invalidBootstrap("must provide at least one peer to Bootstrap") }
    if let haltReason { throw .halted(haltReason) }
    if replica.log.storage.lastIndex() != 0 || replica.log.lastIndex != 0 { throw .invalidBootstrap("can't bootstrap a nonempty Storage") }
    previousHardState = HardState()
    let entries: [Entry] = replica.foundingEntries(of: peers)
    try replica.tracing(as: .bootstrap) { replica throws(RaftError) in
      replica.enterFirstTerm()
      replica.log.append(entries)
      replica.log.committed = LogIndex(entries.count)
      // Apply the changes now so that the application can campaign immediately. The application will apply them again later, which is
      // safe because they are idempotent.
      for peer in peers {
        _ = try replica.applyConfChange(ConfChangeV2(changes: [ConfChangeSingle(kind: .addNode, node: peer.id)]))
      }
      return .entries(entries)
    }
  }

  /// Advances the node's logical clock by one tick.
  public mutating func tick() {
    replica.tick()
    if !awaitedChanges.isEmpty { tickAwaitedConfChanges() }
    replica.checkInvariantsIfEnabled()
    noteInput(.tick)
  }

  /// Advances the logical clock by one tick without triggering any timeouts. Use this only while the cluster is quiesced, that is, idle and
  /// sending no heartbeats.
  public mutating func tickQuiesced() {
    replica.electionElapsed += 1
    replica.tickLease()
    replica.checkInvariantsIfEnabled()
    noteInput(.tickQuiesced)
  }

  /// Starts an election. With ``ReadOnlyOption/leaseBased``, it does nothing while a leader's lease may depend on this node.
  ///
  /// - Throws: ``RaftError/halted(_:)``.
  public mutating func campaign() throws(RaftError) {
    defer {
      replica.checkInvariantsIfEnabled()
      noteInput(.campaign)
    }
    try replica.step(Message(kind: .hup))
  }

  /// Proposes a payload. It is broadcast on the fast track when possible, and otherwise goes through the leader.
  ///
  /// - Returns: A receipt for tracking the outcome with ``ProposalTracker``.
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason.
  @discardableResult
  public mutating func propose(_ data: [UInt8]) throws(RaftError) -> ProposalReceipt {
    defer {
      replica.checkInvariantsIfEnabled()
      noteInput(.propose([data]))
    }
    return try replica.propose([Entry(data: data)])
  }

  /// Proposes several payloads at consecutive indexes.
  ///
  /// - Returns: One receipt per payload, for tracking its outcome.
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason. In that case none of the payloads is proposed.
  @discardableResult
  public mutating func propose(batch: [[UInt8]]) throws(RaftError) -> [ProposalReceipt] {
    defer {
      replica.checkInvariantsIfEnabled()
      noteInput(.propose(batch))
    }
    if batch.isEmpty { return [] }
    let first = try replica.propose(batch.map { Entry(data: $0) })
    return batch.indices.map { first.advanced(by: $0) }
  }

  /// Proposes a configuration change. It always goes through the leader (rule R13).
  ///
  /// - Returns: A receipt for tracking the outcome. If this node is the leader and rejects the change, the receipt gives the reason. A
  ///   rejection by a remote leader is not reported.
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason, or ``RaftError/confChangeRefused(_:)`` if the application has not
  ///   answered an earlier change (``BasicStatus/unansweredConfChange``).
  @discardableResult
  public mutating func proposeConfChange(_ change: AnyConfChange) throws(RaftError) -> ProposalReceipt {
    if let index: LogIndex = awaitedChanges.unanswered, !replica.config.rules.legacy.keepsNoBooks {
      throw .confChangeRefused(.changeUnanswered(index: index))
    }
    defer {
      replica.checkInvariantsIfEnabled()
      noteInput(.proposeConfChange(change))
    }
    let encoded = change.encoded()
    if replica.fastPath { replica.record(.classicProposed(leader: replica.leader.ifAny, reason: .confChange)) }
    let entries: [Entry] = [Entry(kind: encoded.kind, data: encoded.data)]
    let isNumbered: Bool = replica.role != .leader && !replica.config.rules.legacy.forwardsWithoutNumbers
    let proposal: Message = isNumbered ? replica.forwardedProposal(of: entries) : Message(kind: .propose, entries: entries)
    try replica.step(proposal)
    guard let leadership = replica.leadership else { return .forwarded(leader: replica.leader, number: proposal.proposalNumber) }
    // The leader replaces a rejected change with an empty entry. Appending that entry doesn't affect the reason for the rejection, so the
    // reason can be recomputed here.
    if replica.log.entry(at: replica.log.lastIndex)?.kind == .normal, let problem = replica.problem(to: change, leadership) {
      return .replaced(problem)
    }
    return replica.receiptForAppended(1)
  }

  /// Processes a message from a peer or a local storage thread.
  ///
  /// - Throws: ``RaftError/halted(_:)``, or another ``RaftError`` if the message is rejected, after which the caller can continue.
  public mutating func step(_ message: Message) throws(RaftError) {
    defer {
      if replica.hasLostState { storeLostState() }
      replica.checkInvariantsIfEnabled()
      noteInput(.step(message))
    }
    if message.to != replica.id { try requireOwnAddress(of: message) }
    let isFromThread = message.from.isLocalThread
    if isFromThread && replica.isStoringLoss { return stepWhileStoringLoss(message) }
    if message.kind.isLocal && !isFromThread { throw .stepLocalMessage }
    if message.kind.isResponse && !isFromThread && replica.tracker.progress.position(of: message.from) == nil {
      if !replica.broken.contains(.strangersHeard) { throw .stepPeerNotFound }
    }
    if message.kind == .snapshot && !replica.config.rules.legacy.appliesChangesOnAdvance && isApplyingConfChange {
      // Rule D3: the older change would be applied on top of the snapshot's membership. The leader sends the snapshot again.
      return replica.note(.info, "\(replica.name) dropped a snapshot while a configuration change is being applied")
    }
    if message.kind == .storageApplyResponse && isAsync && !awaitedChanges.isEmpty { return try stepWhileAwaitingChange(message) }
    if replica.fastPath { try stepWithFastTrack(message) } else { try stepWithoutFastTrack(message) }
    guard message.kind == .storageAppendResponse else { return }
    checkLogIsStored()
    if slotCheck.isWaiting { checkSlotIsStored(through: replica.slots.stableSequence) }
  }

  /// Rule D12: refuses a message for another ID. A machine that is added again under a new ID keeps its address, and a heartbeat for its
  /// former ID would look like proof of a lost disk.
  @inline(never)
  private func requireOwnAddress(of message: Message) throws(RaftError) {
    guard message.to != noNode, !replica.config.rules.legacy.takesAnyMessage else { return }
    throw .malformedMessage("\(message.kind) from \(message.from) is for node \(message.to), but this is node \(replica.id)")
  }

  /// Validates and steps a message on a node that has the fast track on. It ignores or rejects a peer that has it off (rule R17).
  @inline(__always)
  private mutating func stepWithFastTrack(_ message: Message) throws(RaftError) {
    if !message.fastPath && message.kind.demandsSameFastPath && replica.demandsFastPathOfPeers {
      replica.record(.ignored(message, .senderHasFastPathOff))
      return try replica.handleOtherFastPath(of: message)
    }
    try replica.validate(message)
    try replica.step(message)
  }

  /// Processes several messages in order. A rejected message doesn't affect the ones after it.
  ///
  /// - Returns: The position and error of each rejected message.
  @discardableResult
  public mutating func step(batch messages: [Message]) -> [(position: Int, error: RaftError)] {
    var refused: [(position: Int, error: RaftError)] = []
    for position in messages.indices {
      do throws(RaftError) { try step(messages[position]) } catch { refused.append((position, error)) }
    }
    return refused
  }

  /// Processes a message on a node that has the fast track off (rule R17). Fast-track messages are ignored, even if they carry a higher
  /// term. A leader that uses the fast track is rejected, and fast-track fields are stripped from all other messages.
  private mutating func stepWithoutFastTrack(_ message: Message) throws(RaftError) {
    if message.kind == .fastProposal || message.kind == .fastVote {
      replica.record(.ignored(message, .fastPathOff))
      return
    }
    if message.fastPath { try replica.handleOtherFastPath(of: message) }
    try replica.validate(message)
    if message.hasFastTrackFields { try replica.step(message.withoutFastTrack()) } else { try replica.step(message) }
  }

  /// Reports that a message could not be delivered to a peer.
  public mutating func reportUnreachable(_ id: NodeID) {
    try? replica.step(Message(kind: .unreachable, from: id))
    replica.checkInvariantsIfEnabled()
    noteInput(.reportUnreachable(id))
  }

  /// Reports how the transfer of a snapshot to a peer has ended. If you report a success, report every transfer, because the leader then
  /// waits for that. Otherwise it sends a snapshot again after a reported failure, or after ten election timeouts.
  public mutating func reportSnapshot(_ id: NodeID, succeeded: Bool) {
    if succeeded || replica.config.rules.legacy.expectsEveryReport { replica.hearsSnapshotReports = true }
    try? replica.step(Message(kind: .snapshotStatus, from: id, reject: !succeeded))
    replica.checkInvariantsIfEnabled()
    noteInput(.reportSnapshot(id, succeeded: succeeded))
  }

  /// Requests a leadership transfer. The transfer is aborted if it doesn't complete within an election timeout.
  ///
  /// - Returns: The reason the request was rejected locally, or nil. The leader may still reject a forwarded request.
  @discardableResult
  public mutating func transferLeader(to id: NodeID) -> TransferRefusal? {
    let refusal = replica.transferRefusal(for: id)
    try? replica.step(Message(kind: .transferLeader, from: id))
    replica.checkInvariantsIfEnabled()
    noteInput(.transferLeader(to: id))
    return refusal
  }

  /// Requests a leadership transfer, like ``transferLeader(to:)``, but throws if the request is rejected locally.
  ///
  /// - Throws: ``RaftError/transferRefused(_:)``, ``RaftError/halted(_:)``.
  public mutating func requestLeaderTransfer(to id: NodeID) throws(RaftError) {
    if let haltReason { throw .halted(haltReason) }
    if let refusal: TransferRefusal = transferLeader(to: id) { throw .transferRefused(refusal) }
  }

  /// Forgets the current leader, so that the node can vote for another candidate before the leader's lease expires. It does nothing if
  /// reads use leases.
  ///
  /// - Throws: ``RaftError/halted(_:)``.
  public mutating func forgetLeader() throws(RaftError) {
    defer {
      replica.checkInvariantsIfEnabled()
      noteInput(.forgetLeader)
    }
    try replica.step(Message(kind: .forgetLeader))
  }

  /// Requests a linearizable read index, which is delivered as a ``ReadState`` with the same context. The request can be lost to a dropped
  /// message or a leader change. So after each election timeout, ask again with a new context, and take the first answer to any of them.
  ///
  /// A request replaces any unanswered one with the same context. The earlier one's answer is then dropped, because it may be stale.
  ///
  /// - Returns: The reason the request was rejected locally, or nil.
  @discardableResult
  public mutating func readIndex(context: [UInt8]) -> ReadRefusal? {
    let request: Message = replica.readRequest(context: context)
    try? replica.step(request)
    replica.checkInvariantsIfEnabled()
    noteInput(.readIndex(context: context))
    return replica.leader == noNode ? .noLeader : nil
  }

  /// Requests a linearizable read index, like ``readIndex(context:)``, but throws if the request is rejected locally.
  ///
  /// - Throws: ``RaftError/readRefused(_:)``, ``RaftError/halted(_:)``.
  public mutating func requestReadIndex(context: [UInt8]) throws(RaftError) {
    if let haltReason { throw .halted(haltReason) }
    if let refusal: ReadRefusal = readIndex(context: context) { throw .readRefused(refusal) }
  }
}

extension RawNode {
  /// Returns whether there is a ``Ready`` to process.
  public func hasReady() -> Bool {
    if !replica.messages.isEmpty || !replica.messagesAfterAppend.isEmpty { return true }
    if replica.log.unstable.hasNextEntries || hasEntriesToApply { return true }
    if replica.softState != previousSoftState { return true }
    if replica.hardState != previousHardState && !replica.hardState.isEmpty { return true }
    return replica.log.unstable.nextSnapshot != nil || !replica.readStates.isEmpty || replica.slots.hasNextWrites
      || !replica.fastOutcomes.isEmpty || !replica.fastHandovers.isEmpty || !replica.placements.isEmpty
      || replica.snapshotRequest != nil || !slotCheck.heldVotes.isEmpty && hasVotesToRelease
  }
}

extension RawNode {
  /// The node's status, including per-peer progress.
  public var status: Status {
    Status(basic: basicStatus, config: replica.tracker.config, progress: replica.role == .leader ? replica.tracker.progress : ProgressMap())
  }

  /// The node's status, without per-peer progress.
  public var basicStatus: BasicStatus {
    BasicStatus(
      id: replica.id, hardState: replica.hardState, softState: replica.haltReason == nil ? replica.softState : SoftState(),
      applied: replica.log.applied, leadTransferee: replica.transferee.ifAny, haltReason: haltReason,
      unansweredConfChange: awaitedChanges.unanswered)
  }

  /// Visits the leader's progress record for each member without copying the progress map.
  public func withProgress(_ body: (NodeID, PeerProgress) -> Void) { replica.tracker.visit(body) }

  /// The highest index at which a snapshot may be stored: the applied index, capped at the classic commit index (rule R12). Compact the
  /// log no further than the latest stored snapshot.
  public var compactionIndexMax: LogIndex {
    min(replica.log.applied, replica.broken.contains(.compactionBeyondCommit) ? replica.log.lastIndex : replica.log.committed)
  }

  /// Whether new proposals are forced onto the classic track. The node still votes on other nodes' fast proposals (rule R17).
  public var fastProposalsSuspended: Bool {
    get { replica.proposer.isSuspended }
    set {
      replica.proposer.isSuspended = newValue
      noteInput(.suspendFastProposals(newValue))
    }
  }

  /// Whether new proposals do without direct commits (<doc:DirectCommits>), for example because the network is so fast that the
  /// copies cost more than they save. The node still sends copies to other proposers.
  public var directCommitsSuspended: Bool {
    get { replica.direct.isSuspended }
    set {
      guard replica.config.rules.commitsDirectly else { return }
      replica.direct.isSuspended = newValue
      noteInput(.suspendDirectCommits(newValue))
    }
  }

  /// Whether the application has been given a configuration change that it has not finished applying.
  ///
  /// While this is true, the node drops messages of kind ``MessageKind/snapshot``. Hold one back to save the leader from sending it again.
  public var isApplyingConfChange: Bool { replica.hasUnappliedConfChanges(through: replica.log.applying) }

  /// The reason the node halted, or nil if it is running. A node that has lost state halts only once its last ``Ready`` has been written.
  public var haltReason: String? { replica.isStoringLoss ? nil : replica.haltReason }

  /// Returns and clears the decisions recorded since the last call. Requires ``Config/recordsDecisions``.
  public mutating func takeDecisions() -> [Decision] {
    defer { replica.decisions = [] }
    return replica.decisions
  }
}

extension RawNode: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(replica)
    encoder.encode(previousSoftState)
    encoder.encode(previousHardState)
    encoder.encode(stepsOnAdvance.allMessages(to: replica.id, fastPath: replica.fastPath))
    if !awaitedChanges.isEmpty { encoder.encode(awaitedChanges) }
    if !slotCheck.heldVotes.isEmpty { encoder.encode(slotCheck.heldVotes) }
  }
}
