/// A running node: an actor around a ``RawNode``, for applications whose ticks, messages and proposals come from many tasks
/// (etcd/raft's `Node`).
///
/// One task carries out the readies; any task may propose, step and tick. Storage lives inside and is reached through
/// ``withStorage(_:)``.
///
/// ```swift
/// let node = try Node.start(config: config, storage: MemoryStorage(), peers: [Peer(id: 1), Peer(id: 2), Peer(id: 3)])
/// for try await ready in node.readies {
///   try await node.persist(ready)
///   send(ready.messages)
///   for entry in ready.committedEntries { try await apply(entry) }
///   await node.advance()
/// }
/// ```
///
/// While the actor writes to storage it does nothing else. Where a write takes long, ask for asynchronous storage writes
/// (``Config/asyncStorageWrites``) and carry out the messages to the local threads in tasks of their own.
public actor Node<Store: Storage> {
  /// The node as a value.
  var raw: RawNode<Store>
  /// Whether a ready was given out that ``advance()`` has not confirmed.
  var isReadyOutstanding = false
  /// Whether the node has taken itself out of the membership: proposals wait until there is another leader.
  var isRemoved = false
  /// The leader when the proposers were last looked after.
  var knownLeader = noNode
  /// Whether ``stop()`` was called.
  var isStopped = false
  /// Proposals that wait for a leader, the oldest first.
  var waitingProposals: [WaitingProposal] = []
  /// Tasks that wait for a ready, the one that has waited longest first.
  var waitingConsumers: [WaitingConsumer] = []
  /// Tells how proposals end that somebody waits for.
  var follower = ProposalFollower()
  /// Who waits for the outcome of a proposal, by the follower's number.
  var waitingOutcomes: [UInt64: WaitingOutcome] = [:]
  /// Who waits for a read index, by the number in the request's context.
  var waitingReads: [UInt64: WaitingRead] = [:]
  private var waiterCount: UInt64 = 0

  /// How many proposals wait for a leader.
  package var waitingProposalCount: Int { waitingProposals.count }
  /// How many tasks wait for a ready.
  package var waitingConsumerCount: Int { waitingConsumers.count }
  /// How many tasks wait for the outcome of a proposal.
  package var waitingOutcomeCount: Int { waitingOutcomes.count }
  /// How many tasks wait for a read index.
  package var waitingReadCount: Int { waitingReads.count }
  /// Whether a ready can be had at once.
  package var hasReady: Bool { raw.haltReason == nil && raw.hasReady() }

  let isAsync: Bool
  let config: Config
  private let executor: (any SerialExecutor)?
  private let home = Home()

  /// Where the node runs: on the executor that it was started with, else on one of its own.
  public nonisolated var unownedExecutor: UnownedSerialExecutor { executor?.asUnownedSerialExecutor() ?? home.unownedExecutor }

  private init(raw: RawNode<Store>, config: Config, executor: (any SerialExecutor)?) {
    self.raw = raw
    self.config = config
    self.executor = executor
    isAsync = config.asyncStorageWrites
  }

  /// Starts a node of a new cluster whose first members are `peers` (etcd/raft's `StartNode`).
  ///
  /// The members become committed configuration changes at the head of the log, which the application applies like any other.
  ///
  /// It runs on `executor`, such as an event loop that its connections have too; usually on one of its own.
  ///
  /// - Throws: ``ConfigError``; ``RaftError/invalidBootstrap(_:)`` without peers or on storage that is not empty; ``RaftError`` when storage
  ///   does not fit.
  public static func start(
    config: Config, storage: Store, peers: [Peer], logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil,
    executor: (any SerialExecutor)? = nil
  ) throws -> Node {
    var raw = try RawNode(config: config, storage: storage, logger: logger, traceLogger: traceLogger)
    try raw.bootstrap(peers: peers)
    return Node(raw: raw, config: config, executor: executor)
  }

  /// Starts a node again from what its storage holds (etcd/raft's `RestartNode`).
  ///
  /// If the application kept its own state, ``Config/applied`` says how far that goes; without it, it is given everything behind the latest
  /// snapshot once more.
  ///
  /// It runs on `executor`; usually on one of its own.
  ///
  /// - Throws: ``ConfigError``, or ``RaftError`` when storage does not fit.
  public static func restart(
    config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil,
    executor: (any SerialExecutor)? = nil
  ) throws -> Node {
    Node(
      raw: try RawNode(config: config, storage: storage, logger: logger, traceLogger: traceLogger), config: config, executor: executor)
  }

  /// Stops the node: ``readies`` end, whoever waits is told, and what comes later is refused or ignored. A second call does nothing.
  ///
  /// What is in storage stays as it is; ``withStorage(_:)`` still reaches it.
  public func stop() {
    isStopped = true
    resumeWaiters()
  }

  /// A name for somebody who waits, so that a cancelled wait can be found.
  func nextWaiter() -> UInt64 {
    waiterCount += 1
    return waiterCount
  }

  /// Throws when the node was stopped.
  func requireRunning() throws(RaftError) {
    if isStopped { throw .stopped }
  }

  /// Lets whoever waits go on, if that has become possible. To be called after every change of the node.
  func resumeWaiters() {
    resumeProposals()
    resumeConsumers()
    if !waitingOutcomes.isEmpty || !waitingReads.isEmpty, let end { endWaits(end) }
  }

  /// Why the node does nothing any more, if that is so.
  var end: RaftError? { isStopped ? .stopped : raw.haltReason.map { .halted($0) } }
}

/// Lends its executor to a node that was given none.
private actor Home {}
