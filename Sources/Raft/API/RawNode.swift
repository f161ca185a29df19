/// A node as a value, driven by one caller at a time (etcd/raft's `RawNode`).
///
/// The caller feeds it ticks, messages and proposals, and carries out what each ``Ready`` asks. The node's durable log lives inside, as
/// ``storage``; the caller writes to it.
///
/// ```swift
/// while node.hasReady() {
///   let ready = node.ready()
///   try node.storage.write(ready.storageWrite)
///   send(ready.messages)
///   apply(ready.committedEntries)
///   node.advance()
/// }
/// ```
public struct RawNode<Store: Storage>: Sendable {
  /// The state machine, for those who look into it.
  @usableFromInline package var replica: Replica

  let isAsync: Bool
  var previousSoftState: SoftState
  var previousHardState: HardState
  package internal(set) var stepsOnAdvance: [Message] = []

  /// Starts a node from what is in its storage. On the fast track this counts a new incarnation.
  ///
  /// - Throws: ``ConfigError``, or ``RaftError`` when storage does not fit.
  public init(config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil) throws {
    try self.init(validating: config, storage: storage, logger: logger, traceLogger: traceLogger, broken: [])
  }

  /// Starts a node for tests and simulations: some of its safety rules may be switched off, and it checks its own state after each step. What
  /// it finds stops it, as ``haltReason`` says. With a rule switched off it checks nothing, unless that is asked for: its state is to break.
  package init(
    config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil, broken: BrokenRules,
    checksItself: Bool? = nil
  ) throws {
    try self.init(validating: config, storage: storage, logger: logger, traceLogger: traceLogger, broken: broken)
    if checksItself ?? broken.isSound { replica.stateBeforeStep = replica.monotonicState }
  }

  private init(
    validating config: Config, storage: Store, logger: (any RaftLogger)?, traceLogger: (any TraceLogger)?, broken: BrokenRules
  ) throws {
    let config = try config.validated()
    let initial: InitialState
    do { initial = try storage.initialState() } catch { throw RaftError.storage(error) }
    replica = try Replica(
      config: config, storage: StorageBox(storage), initial: initial, logger: logger, traceLogger: traceLogger, broken: broken)
    isAsync = config.asyncStorageWrites
    previousSoftState = replica.softState
    previousHardState = replica.hardState
    // An application that is ahead of the stored commit index raises it; the first ready writes that.
    if !initial.hardState.isEmpty { previousHardState.commit = initial.hardState.commit }
    // The new incarnation is not on disk yet, so the first ready asks for it.
    if config.enableFastPath { previousHardState.incarnation = 0 }
  }

  /// The node's durable log. It is changed where it is, and copied only where copies of the node share it.
  public var storage: Store {
    get { box.stored }
    _modify {
      if !isKnownUniquelyReferenced(&replica.log.storage) { replica.log.storage = replica.log.storage.copy() }
      yield &box.stored
    }
  }

  /// The storage with its type, which never changes.
  @inline(__always)
  private var box: StorageBox<Store> { unsafeDowncast(replica.log.storage, to: StorageBox<Store>.self) }

  /// Where the node's log lines go.
  public var logger: (any RaftLogger)? {
    get { replica.logger }
    set { replica.logger = newValue }
  }

  /// Where the node's trace events go.
  public var traceLogger: (any TraceLogger)? {
    get { replica.traceLogger }
    set { replica.traceLogger = newValue }
  }
}

extension RawNode {
  /// Gives the members of a new cluster as committed configuration changes of term 1 (etcd/raft's `Bootstrap`).
  ///
  /// - Throws: ``RaftError/invalidBootstrap(_:)`` without peers or on storage that is not empty.
  public mutating func bootstrap(peers: [Peer]) throws(RaftError) {
    defer { noteInput(.bootstrap(peers)) }
    if peers.isEmpty { throw .invalidBootstrap("must provide at least one peer to Bootstrap") }
    if replica.log.storage.lastIndex() != 0 { throw .invalidBootstrap("can't bootstrap a nonempty Storage") }
    previousHardState = HardState()
    let entries = peers.enumerated().map { position, peer in
      let change = AnyConfChange.v1(ConfChange(kind: .addNode, node: peer.id, context: peer.context)).encoded()
      return Entry(
        term: 1, index: LogIndex(position) + 1, kind: change.kind, insertedBy: replica.fastPath ? .leader : .unknown, data: change.data)
    }
    try replica.tracing(as: .bootstrap) { replica throws(RaftError) in
      replica.enterFirstTerm()
      replica.log.append(entries)
      replica.log.committed = LogIndex(entries.count)
      // Applied right away so that the application can campaign before it has applied them by itself; doing it twice changes nothing.
      for peer in peers {
        _ = try replica.applyConfChange(ConfChangeV2(changes: [ConfChangeSingle(kind: .addNode, node: peer.id)]))
      }
      return .entries(entries)
    }
  }

  /// Lets a unit of time pass.
  public mutating func tick() {
    defer {
      replica.checkItself()
      noteInput(.tick)
    }
    replica.tick()
  }

  /// Lets a unit of time pass without acting upon it, for a node whose cluster sleeps.
  public mutating func tickQuiesced() {
    replica.electionElapsed += 1
    replica.checkItself()
    noteInput(.tickQuiesced)
  }

  /// Starts an election.
  ///
  /// - Throws: ``RaftError/halted(_:)``.
  public mutating func campaign() throws(RaftError) {
    defer {
      replica.checkItself()
      noteInput(.campaign)
    }
    try replica.step(Message(kind: .hup))
  }

  /// Proposes a payload: on the fast track straight to all nodes where that is possible, else through the leader.
  ///
  /// - Returns: by what its outcome can be told (``ProposalFollower``).
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason.
  @discardableResult
  public mutating func propose(_ data: [UInt8]) throws(RaftError) -> ProposalReceipt {
    defer {
      replica.checkItself()
      noteInput(.propose([data]))
    }
    return try replica.propose([Entry(data: data)])
  }

  /// Proposes several payloads for consecutive indexes.
  ///
  /// - Returns: by what the outcome of each can be told.
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason; none of them is proposed then.
  @discardableResult
  public mutating func propose(batch: [[UInt8]]) throws(RaftError) -> [ProposalReceipt] {
    defer {
      replica.checkItself()
      noteInput(.propose(batch))
    }
    if batch.isEmpty { return [] }
    let first = try replica.propose(batch.map { Entry(data: $0) })
    return batch.indices.map { first.advanced(by: $0) }
  }

  /// Proposes a configuration change. It always goes through the leader (rule R13).
  ///
  /// - Returns: by what its outcome can be told. A leader that does not want the change now says why; another node's leader does not say it.
  /// - Throws: ``RaftError/proposalDropped(_:)``, with the reason.
  @discardableResult
  public mutating func proposeConfChange(_ change: AnyConfChange) throws(RaftError) -> ProposalReceipt {
    defer {
      replica.checkItself()
      noteInput(.proposeConfChange(change))
    }
    let encoded = change.encoded()
    if replica.fastPath { replica.record(.classicProposed(leader: replica.leader.ifAny, reason: .confChange)) }
    try replica.step(Message(kind: .propose, entries: [Entry(kind: encoded.kind, data: encoded.data)]))
    guard let leadership = replica.leadership else { return .forwarded(leader: replica.leader) }
    // An empty entry in its place changes nothing that the objection depends on.
    if replica.log.entry(at: replica.log.lastIndex)?.kind == .normal, let objection = replica.objection(to: change, leadership) {
      return .replaced(objection)
    }
    return replica.receiptForAppended(1)
  }

  /// Applies a committed configuration change; to be called when its entry is applied.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` when it does not fit; the application then goes on without it.
  @discardableResult
  public mutating func applyConfChange(_ change: AnyConfChange) throws(RaftError) -> ConfState {
    defer {
      replica.checkItself()
      noteInput(.applyConfChange(change))
    }
    return try replica.applyConfChange(change.asV2)
  }

  /// Takes a message from a peer, or from a local storage thread.
  ///
  /// - Throws: ``RaftError``; the node goes on, and the message may be dropped.
  public mutating func step(_ message: Message) throws(RaftError) {
    defer {
      replica.checkItself()
      noteInput(.step(message))
    }
    let isFromThread = message.from.isLocalThread
    if message.kind.isLocal && !isFromThread { throw .stepLocalMessage }
    if message.kind.isResponse && !isFromThread && replica.tracker.progress.position(of: message.from) == nil {
      if !replica.broken.contains(.strangersHeard) { throw .stepPeerNotFound }
    }
    if !replica.fastPath { return try stepWithoutFastTrack(message) }
    if !message.fastPath && message.kind.demandsSameFastPath && replica.demandsFastPathOfPeers {
      replica.record(.messageIgnored(kind: message.kind, from: message.from, reason: "its sender has the fast path off (R17)"))
      return
    }
    try replica.validate(message)
    try replica.step(message)
  }

  /// Takes several messages, in their order. What is refused holds nothing up that comes behind it.
  ///
  /// - Returns: what was refused: its position in the batch, and why.
  @discardableResult
  public mutating func step(batch messages: [Message]) -> [(position: Int, error: RaftError)] {
    var refused: [(position: Int, error: RaftError)] = []
    for position in messages.indices {
      do throws(RaftError) { try step(messages[position]) } catch { refused.append((position, error)) }
    }
    return refused
  }

  /// Rule R17: with the fast path off, whatever peers say of the fast track is not heard, their terms included.
  private mutating func stepWithoutFastTrack(_ message: Message) throws(RaftError) {
    if message.kind == .fastProposal || message.kind == .fastVote {
      replica.record(.messageIgnored(kind: message.kind, from: message.from, reason: "the fast path is off (R17)"))
      return
    }
    try replica.validate(message)
    if message.bearsFastTrack { try replica.step(message.withoutFastTrack()) } else { try replica.step(message) }
  }

  /// Reports that a message to a peer was lost.
  public mutating func reportUnreachable(_ id: NodeID) {
    try? replica.step(Message(kind: .unreachable, from: id))
    replica.checkItself()
    noteInput(.reportUnreachable(id))
  }

  /// Reports how the delivery of a snapshot ended.
  public mutating func reportSnapshot(_ id: NodeID, succeeded: Bool) {
    try? replica.step(Message(kind: .snapshotStatus, from: id, reject: !succeeded))
    replica.checkItself()
    noteInput(.reportSnapshot(id, succeeded: succeeded))
  }

  /// Asks for the leadership to be handed over. It has an election timeout to happen.
  ///
  /// - Returns: why nothing will come of it, as far as this node knows: the leader may still refuse what is passed on to it.
  @discardableResult
  public mutating func transferLeader(to id: NodeID) -> TransferRefusal? {
    let refusal = replica.transferRefusal(for: id)
    try? replica.step(Message(kind: .transferLeader, from: id))
    replica.checkItself()
    noteInput(.transferLeader(to: id))
    return refusal
  }

  /// Forgets the current leader, so that the node may vote for another one within the leader's lease.
  ///
  /// - Throws: ``RaftError/halted(_:)``.
  public mutating func forgetLeader() throws(RaftError) {
    defer {
      replica.checkItself()
      noteInput(.forgetLeader)
    }
    try replica.step(Message(kind: .forgetLeader))
  }

  /// Asks for a linearizable read index; the answer comes as a ``ReadState`` with this context. It may not come: messages are lost and leaders
  /// change. Ask again after an election timeout.
  ///
  /// - Returns: why there will be no answer, if that is known.
  @discardableResult
  public mutating func readIndex(context: [UInt8]) -> ReadRefusal? {
    try? replica.step(Message(kind: .readIndex, entries: [Entry(data: context)]))
    replica.checkItself()
    noteInput(.readIndex(context: context))
    return replica.leader == noNode ? .noLeader : nil
  }
}

extension RawNode {
  /// Whether there is something to do.
  public func hasReady() -> Bool {
    if !replica.messages.isEmpty || !replica.messagesAfterAppend.isEmpty { return true }
    if replica.log.unstable.hasNextEntries || hasEntriesToApply { return true }
    if replica.softState != previousSoftState { return true }
    if replica.hardState != previousHardState && !replica.hardState.isEmpty { return true }
    return replica.log.unstable.nextSnapshot != nil || !replica.readStates.isEmpty || replica.slots.hasNextWrites
      || !replica.fastOutcomes.isEmpty || replica.snapshotRequest != nil
  }
}

extension RawNode {
  /// The node's state with its members' progress.
  public var status: Status {
    Status(basic: basicStatus, config: replica.tracker.config, progress: replica.role == .leader ? replica.tracker.progress : ProgressMap())
  }

  /// The node's state without its members' progress.
  public var basicStatus: BasicStatus {
    BasicStatus(
      id: replica.id, hardState: replica.hardState, softState: replica.haltReason == nil ? replica.softState : SoftState(),
      applied: replica.log.applied, leadTransferee: replica.transferee.ifAny, haltReason: replica.haltReason)
  }

  /// Goes through the members' progress as the leader knows it, without copying it.
  public func withProgress(_ body: (NodeID, PeerProgress) -> Void) { replica.tracker.visit(body) }

  /// Up to where the log may be compacted: what is applied, but not beyond the classic commit index (rule R12).
  public var compactionIndexMax: LogIndex {
    min(replica.log.applied, replica.broken.contains(.compactionBeyondCommit) ? replica.log.lastIndex : replica.log.committed)
  }

  /// Whether new proposals go the classic way, by hand. Everything else of the fast track goes on (rule R17).
  public var fastProposalsSuspended: Bool {
    get { replica.proposer.isSuspended }
    set {
      replica.proposer.isSuspended = newValue
      noteInput(.suspendFastProposals(newValue))
    }
  }

  /// Why the node stopped itself, if it did.
  public var haltReason: String? { replica.haltReason }

  /// The decisions since the last call, if the configuration asks for records.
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
    encoder.encode(stepsOnAdvance)
  }
}
