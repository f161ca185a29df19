import Raft

/// What a server does around a node with `asyncStorageWrites`: the loop only hands work on. Disk and application are threads of their own; here
/// each is a queue, which is worked off whenever the caller likes.
struct AsynchronousServer {
  var node: RawNode<RecordStorage>
  var application = Notebook()
  /// What waits for the disk, and what for the application. The order in each is kept.
  var appendQueue: [Message] = []
  var applyQueue: [Message] = []
  var outbox: [Message] = []
  var reads: [ReadState] = []
  var answers: [(UInt64, ProposalOutcome)] = []
  private(set) var leader: NodeID?
  private var drafts = SnapshotDrafts()
  private var isSnapshotWanted = false
  private var follower = ProposalFollower()

  init(config: Config, storage: RecordStorage) throws {
    let latest = try storage.snapshot()
    if !latest.isEmpty { application = Notebook(restoring: latest) }
    node = try RawNode(config: config, storage: storage)
  }

  mutating func propose(_ payload: [UInt8]) throws -> UInt64 { follower.follow(try node.propose(payload), payload: payload) }

  /// The node's loop. There is no `advance()`: the next ready may be taken at once.
  mutating func carryOut() {
    while node.hasReady() {
      let ready = node.ready()
      for message in ready.messages {
        switch message.to {
        case .localAppendThread: appendQueue.append(message)
        case .localApplyThread: applyQueue.append(message)
        default: outbox.append(message)
        }
      }
      // What no message carries.
      if let state = ready.softState { leader = state.leader }
      reads += ready.readStates
      answers += follower.outcomes(in: ready)
      if ready.snapshotRequest != nil { isSnapshotWanted = true }
    }
  }

  /// The append thread: one write, in one piece, and only then what it promises. A write that fails is tried again or ends the process; its
  /// responses never leave before it is done.
  mutating func writeOne() throws {
    if let snapshot = try drafts.publish(in: node.storage) { node.storage.keep(snapshot) }
    guard let message = appendQueue.first else { return }
    try node.storage.write(message.storageWrite, mustSync: message.mustSync)
    // A leader's snapshot. What follows it goes to the apply thread only after the responses.
    if let snapshot = message.snapshot, snapshot.index > application.appliedIndex { application = Notebook(restoring: snapshot) }
    appendQueue.removeFirst()
    try deliver(message.responses)
  }

  /// The apply thread.
  mutating func applyOne() throws {
    if !applyQueue.isEmpty {
      let message = applyQueue.removeFirst()
      // A snapshot may have overtaken them.
      for entry in message.entries where entry.index > application.appliedIndex { try application.apply(entry, by: &node) }
      try deliver(message.responses)
    }
    // Between two messages the state belongs to the last index that was applied.
    if isSnapshotWanted || (drafts.isEmpty && application.appliedIndex >= node.storage.firstIndex() + 100) {
      isSnapshotWanted = false
      drafts.keep(application.data, at: application.appliedIndex, members: application.members)
    }
  }

  /// Answers for the node itself go straight to it, the others over the network.
  private mutating func deliver(_ responses: [Message]) throws {
    for response in responses {
      if response.to == node.basicStatus.id { try node.step(response) } else { outbox.append(response) }
    }
  }
}
