import Raft

@testable import RaftServer

/// Five Raft nodes with timed leases, whose ticks pass through the server's election backoff. Time is a count of ticks.
struct VirtualCluster {
  static let ids: [NodeID] = [1, 2, 3, 4, 5]

  /// How many ticks a message takes, or nil if it is lost.
  var delay: (Message) -> Int? = { _ in 0 }
  private(set) var backoffs: [NodeID: ElectionBackoff] = [:]
  /// How many reads a leader has answered without waiting for a message, and how many of those missed a committed entry.
  private(set) var leaseReadCount = 0
  private(set) var staleReadCount = 0
  /// How many ticks were withheld from a leader.
  private(set) var slowedLeaderCount = 0
  private var nodes: [NodeID: RawNode<MemoryStorage>] = [:]
  private var inFlight: [(due: Int, message: Message)] = []
  private var now = 0

  /// - Parameter hidesLeases: whether the backoff is told that there are no leases, which disables its guard.
  init(seed: UInt64 = 1, electionTicks: [Int] = [10, 10, 10, 10, 10], hidesLeases: Bool = false) throws {
    for (id, ticks) in zip(Self.ids, electionTicks) {
      var config = Config.recommended(id: id)
      config.readOnlyOption = .leaseBased
      config.electionTicks = ticks
      config.seed = seed
      config.applied = 1
      let start = Snapshot(confState: ConfState(voters: Self.ids), index: 1, term: 1)
      nodes[id] = try RawNode(config: config, storage: MemoryStorage(snapshot: start, hardState: HardState(term: 1, commit: 1)))
      if hidesLeases { config.readOnlyOption = .safe }
      backoffs[id] = ElectionBackoff(config: config, term: 1)
    }
  }

  var leaders: [NodeID] { Self.ids.filter { nodes[$0]?.basicStatus.softState.role == .leader } }
  var factors: [Int] { Self.ids.compactMap { backoffs[$0]?.factor } }
  /// Whether every node has committed an entry of a leader.
  var hasCommitted: Bool { nodes.values.allSatisfy { $0.basicStatus.hardState.commit > 1 } }

  mutating func campaign(_ id: NodeID) throws { try nodes[id]?.campaign() }

  /// Returns whether `isDone` came to hold within `ticks`.
  @discardableResult
  mutating func run(ticks: Int, until isDone: (VirtualCluster) -> Bool = { _ in false }) throws -> Bool {
    for _ in 0..<ticks {
      try tick()
      if isDone(self) { return true }
    }
    return false
  }

  private mutating func tick() throws {
    now += 1
    for id in Self.ids {
      if backoffs[id]!.allowsTick(of: nodes[id]!) {
        nodes[id]!.tick()
      } else if leaders.contains(id) {
        slowedLeaderCount += 1
      }
      try flush(id)
    }
    while let position = inFlight.firstIndex(where: { $0.due <= now }) {
      let message = inFlight.remove(at: position).message
      try? nodes[message.to]!.step(message)
      try flush(message.to)
    }
    for id in leaders { try read(at: id) }
  }

  private mutating func read(at id: NodeID) throws {
    let committed = nodes.values.map(\.basicStatus.hardState.commit).max() ?? 0
    // A read without a lease sends heartbeats. Use a copy of the node, so that those do not keep its followers loyal.
    var copy = nodes[id]!
    copy.readIndex(context: [1])
    guard copy.hasReady(), let answer = copy.ready().readStates.first else { return }
    leaseReadCount += 1
    if answer.index < committed { staleReadCount += 1 }
  }

  private mutating func flush(_ id: NodeID) throws {
    while nodes[id]!.hasReady() {
      let ready = nodes[id]!.ready()
      try nodes[id]!.storage.write(ready.storageWrite)
      for message in ready.messages {
        if let ticks = delay(message) { inFlight.append((now + ticks, message)) }
      }
      nodes[id]!.advance()
    }
  }
}
