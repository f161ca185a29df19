import Raft

/// Drives five nodes with asynchronous storage writes, while a follower proposes at a steady rate and one part of the cluster is slow.
struct LagDriver {
  private static let nodeCount: Int = 5
  private static let entriesPerRound: Int = 4

  private let lag: Lag
  private var nodes: [RawNode<MemoryStorage>] = []
  /// The messages of each coming round, as a ring.
  private var rounds: [[Message]]
  private var now: Int = 0
  private var appliedCount: Int = 0

  /// - Parameter inFlight: How many entries are proposed while the slow part handles one.
  init(lag: Lag, inFlight: Int, isFast: Bool) throws {
    self.lag = lag
    rounds = Array(repeating: [], count: inFlight / Self.entriesPerRound + 1)
    let voters: [NodeID] = (1...Self.nodeCount).map { NodeID($0) }
    let snapshot = Snapshot(confState: ConfState(voters: voters), index: 1, term: 1)
    for id in voters {
      var config = Config(id: id, sizePerMessageMax: 1 << 20, inflightMessagesMax: 8192)
      config.enableFastPath = isFast
      config.asyncStorageWrites = true
      config.fastWindow = 8192
      config.fastProposalsMax = 8192
      config.seed = id.value
      nodes.append(try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1))))
    }
    try nodes[0].campaign()
    repeat { try runRound() } while rounds.contains { !$0.isEmpty }
  }

  /// Proposes `entries` entries and runs until every node has applied them.
  mutating func commit(entries: Int) throws {
    let payload = [UInt8](repeating: 7, count: 16)
    for _ in 0..<entries / Self.entriesPerRound {
      for _ in 0..<Self.entriesPerRound { try nodes[1].propose(payload) }
      try runRound()
    }
    while appliedCount < entries * Self.nodeCount { try runRound() }
  }

  private mutating func runRound() throws {
    var due: [Message] = []
    swap(&due, &rounds[now % rounds.count])
    for message in due { try deliver(message) }
    for position in nodes.indices {
      while nodes[position].hasReady() {
        for message in nodes[position].ready().messages { schedule(message) }
      }
    }
    now += 1
  }

  private mutating func schedule(_ message: Message) {
    let delay: Int = lag.delays(message, laggard: NodeID(Self.nodeCount)) ? rounds.count - 1 : 1
    rounds[(now + delay) % rounds.count].append(message)
  }

  private mutating func deliver(_ message: Message) throws {
    switch message.to {
    case .localAppendThread: try nodes[Int(message.from) - 1].storage.write(message.storageWrite)
    case .localApplyThread: appliedCount += message.entries.count { !$0.data.isEmpty }
    default: return try nodes[Int(message.to) - 1].step(message)
    }
    for response in message.responses {
      if response.to == message.from { try deliver(response) } else { schedule(response) }
    }
  }
}
