/// An actor that wraps a ``RawNode``, for applications that tick, step and propose from multiple tasks (etcd/raft's `Node`).
///
/// One task processes ``readies``; any task may propose, step and tick. The node owns its storage, which is accessed through
/// ``withStorage(_:)``.
///
/// <doc:BuildingAnApplication> has the complete loop, with snapshots, restarts and reads.
///
/// Storage writes block the actor. If they are slow, enable ``Config/asyncStorageWrites`` and handle the messages for the local threads in
/// separate tasks.
public actor Node<Store: Storage> {
  var raw: RawNode<Store>
  /// Whether a `Ready` has been delivered but not yet acknowledged by ``advance()``.
  var isReadyOutstanding = false
  /// Whether the node has applied its own removal. If so, proposals wait until the leader changes.
  var isRemoved = false
  /// The leader last seen by `noteLeader()`, used to detect a leader change.
  var knownLeader = noNode
  var isStopped = false
  /// Proposals waiting for a leader, keyed by waiter ID.
  var waitingProposals: [UInt64: WaitingProposal] = [:]
  /// Tasks waiting for a `Ready`, oldest first.
  var waitingConsumers: [WaitingConsumer] = []
  var commits = WaitingCommits()
  /// Tasks waiting for the application to apply an index, keyed by waiter ID.
  var waitingApplies: [UInt64: WaitingApply] = [:]
  /// The applied index that those tasks were last compared with.
  var knownApplied: LogIndex = 0
  /// Tasks waiting for a read index, keyed by the number in the request context.
  var waitingReads: [UInt64: WaitingRead] = [:]
  /// Tells the contexts of ``readIndex()`` from those that the application chooses.
  let readNonce: UInt64 = .random(in: 0 ... .max)
  /// A snapshot message that waits until the application has applied an older configuration change.
  var heldSnapshot: Message?
  private var waiterCount: UInt64 = 0

  package var waitingProposalCount: Int { waitingProposals.count }
  package var waitingConsumerCount: Int { waitingConsumers.count }
  package var waitingOutcomeCount: Int { commits.submittedCount }
  package var waitingApplyCount: Int { waitingApplies.count }
  package var waitingReadCount: Int { waitingReads.count }
  /// Whether a `Ready` is available without waiting.
  package var hasReady: Bool { raw.haltReason == nil && raw.hasReady() }

  let isAsync: Bool
  let config: Config
  private let executor: (any SerialExecutor)?
  private let defaultExecutorActor = DefaultExecutorActor()

  /// The executor that the node was started with, or its own default executor.
  public nonisolated var unownedExecutor: UnownedSerialExecutor {
    executor?.asUnownedSerialExecutor() ?? defaultExecutorActor.unownedExecutor
  }

  private init(raw: RawNode<Store>, config: Config, executor: (any SerialExecutor)?) {
    self.raw = raw
    self.config = config
    self.executor = executor
    isAsync = config.asyncStorageWrites
  }

  /// Starts a node in a new cluster whose initial members are `peers` (etcd/raft's `StartNode`).
  ///
  /// The log starts with one committed configuration change per peer. The application applies these changes like any others. A node
  /// that joins a running cluster has no peers.
  ///
  /// Pass `executor` to run the node on a specific executor, such as the event loop that handles its connections. By default, the node uses
  /// its own executor.
  ///
  /// - Throws: ``ConfigError`` if the configuration is invalid, ``RaftError/invalidBootstrap(_:)`` if storage is not empty, or
  ///   another ``RaftError`` if storage is unreadable or inconsistent with the configuration.
  public static func start(
    config: Config, storage: Store, peers: [Peer], logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil,
    executor: (any SerialExecutor)? = nil
  ) throws -> Node {
    var raw = try RawNode(config: config, storage: storage, logger: logger, traceLogger: traceLogger)
    if !peers.isEmpty { try raw.bootstrap(peers: peers) }
    return Node(raw: raw, config: config, executor: executor)
  }

  /// Restarts a node from its storage (etcd/raft's `RestartNode`).
  ///
  /// First restore the state machine from the storage's latest snapshot, unless its own state is newer. The node delivers the committed
  /// entries after ``Config/applied`` or, if that is 0, after the snapshot. A node that joins a running cluster also starts this way, with
  /// empty storage.
  ///
  /// The node runs on `executor`, or by default on its own executor.
  ///
  /// - Throws: ``ConfigError`` if the configuration is invalid, or ``RaftError`` if storage is unreadable or inconsistent with it.
  public static func restart(
    config: Config, storage: Store, logger: (any RaftLogger)? = nil, traceLogger: (any TraceLogger)? = nil,
    executor: (any SerialExecutor)? = nil
  ) throws -> Node {
    let raw = try RawNode(config: config, storage: storage, logger: logger, traceLogger: traceLogger)
    return Node(raw: raw, config: config, executor: executor)
  }

  /// Stops the node: ``readies`` finishes, waiting calls fail, and later inputs are rejected or ignored. This method is idempotent.
  ///
  /// Storage is left intact and remains accessible through ``withStorage(_:)``.
  public func stop() {
    isStopped = true
    resumeWaiters()
  }

  /// Returns a unique ID for a waiter, so that it can be found on cancellation.
  func nextWaiter() -> UInt64 {
    waiterCount += 1
    return waiterCount
  }

  func requireRunning() throws(RaftError) {
    if isStopped { throw .stopped }
  }

  /// Resumes every waiter that can now make progress. Must be called after every change to the node.
  func resumeWaiters() {
    releaseHeldSnapshot()
    resumeProposals()
    resumeConsumers()
    if !waitingApplies.isEmpty { resumeApplies() }
    if let end { failWaiters(end) }
  }

  /// Throws `error` in every task that is waiting for an outcome, a read index or an applied index.
  func failWaiters(_ error: RaftError) {
    commits.failAll(with: error)
    for read in waitingReads.values { read.continuation.resume(throwing: error) }
    waitingReads = [:]
    for apply in waitingApplies.values { apply.continuation.resume(throwing: error) }
    waitingApplies = [:]
  }

  /// The terminal error, if the node has stopped or halted.
  var end: RaftError? { isStopped ? .stopped : raw.haltReason.map { .halted($0) } }
}

/// Provides the default executor for a node that was started without one.
private actor DefaultExecutorActor {}
