import Raft

/// An example server for a node with `asyncStorageWrites`. The `Ready` loop only dispatches work. A real server would run storage and the
/// application on their own threads. Here each is a queue that the caller drains.
struct AsynchronousServer {
  var node: RawNode<RecordStorage>
  var application: Notebook
  /// The pending work for the append and apply threads. Each queue must be processed in order.
  var appendQueue: [Message] = []
  var applyQueue: [Message] = []
  var outbox: [Message] = []
  var reads: [ReadState] = []
  var answers: [(UInt64, ProposalOutcome)] = []
  private(set) var leader: NodeID?
  private var drafts = SnapshotDrafts()
  private var isSnapshotWanted = false
  private var tracker = ProposalTracker()

  init(config: Config, storage: RecordStorage) throws {
    application = Notebook(restoring: try storage.snapshot())
    node = try RawNode(config: config, storage: storage)
  }

  mutating func propose(_ payload: [UInt8]) throws -> UInt64 { tracker.follow(try node.propose(payload), payload: payload) }

  /// Call this at a regular interval. The tracker gives up on proposals that were dropped without notice.
  mutating func tick() {
    node.tick()
    answers += tracker.tick()
  }

  /// Handles a message from the network. A rejected message counts as lost.
  mutating func receive(_ message: Message) { try? node.step(message) }

  /// The `Ready` loop. It does not call `advance()`, and can take the next `Ready` immediately.
  mutating func processReady() throws {
    while node.hasReady() {
      let ready = node.ready()
      for message in ready.messages {
        switch message.to {
        case .localAppendThread: appendQueue.append(message)
        case .localApplyThread: applyQueue.append(message)
        default: outbox.append(message)
        }
      }
      // Handle the parts of the `Ready` that are not messages.
      if let state = ready.softState { leader = state.leader }
      reads += ready.readStates
      answers += tracker.outcomes(in: ready)
      if ready.snapshotRequest != nil { isSnapshotWanted = true }
    }
    if let reason = node.haltReason { throw RaftError.halted(reason) }
  }

  /// The append thread. It performs one atomic write and only then delivers the responses. If the write fails, retry it or exit the
  /// process. Never deliver the responses first.
  mutating func writeOne() throws {
    if let snapshot = try drafts.publish(in: node.storage) { node.storage.keep(snapshot) }
    guard let message = appendQueue.first else { return }
    try node.storage.write(message.storageWrite, mustSync: message.mustSync)
    // Restore the leader's snapshot before delivering the responses, so that no later entry reaches the apply thread first.
    if let snapshot = message.snapshot, snapshot.index > application.appliedIndex { application = Notebook(restoring: snapshot) }
    appendQueue.removeFirst()
    try deliver(message.responses)
  }

  /// The apply thread.
  mutating func applyOne() throws {
    if !applyQueue.isEmpty {
      let message = applyQueue.removeFirst()
      // Skip entries that a snapshot has already covered.
      for entry in message.entries where entry.index > application.appliedIndex { try application.apply(entry, by: &node) }
      try deliver(message.responses)
    }
    // Take snapshots between messages, when the state corresponds exactly to the applied index.
    if isSnapshotWanted || (drafts.isEmpty && application.appliedIndex >= node.storage.firstIndex() + 100) {
      isSnapshotWanted = false
      drafts.keep(application.data, at: application.appliedIndex, members: try node.membership(at: application.appliedIndex))
    }
  }

  /// Steps the responses addressed to this node, and sends the rest over the network.
  private mutating func deliver(_ responses: [Message]) throws {
    for response in responses {
      guard response.to == node.basicStatus.id else {
        outbox.append(response)
        continue
      }
      // A leader that has removed itself rejects its own acknowledgements, which it no longer needs.
      do { try node.step(response) } catch {
        if error != .stepPeerNotFound { throw error }
      }
    }
  }
}
