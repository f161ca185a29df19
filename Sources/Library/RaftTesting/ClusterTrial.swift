import Raft

/// A randomized run of a three-node cluster, determined by one seed.
struct ClusterTrial<Machine: StateMachineUnderTest, Subject: StorageUnderTest> {
  private let seed: UInt64
  private var random: TrialRandom
  private var nodes: [TrialNode<Machine, Subject>]
  private var inFlight: [Message] = []
  private var record = AppliedRecord()
  private var proposalCount = 0

  init(seed: UInt64, fast: Bool) throws {
    self.seed = seed
    random = TrialRandom(seed: seed)
    nodes = try (1...3).map { try TrialNode(id: $0, seed: seed, fast: fast) }
  }

  mutating func run(steps: Int) throws -> StateMachineFlaw? {
    do {
      for _ in 0..<steps {
        try step()
        try processReadies()
      }
      try runUntilConverged()
      return nil
    } catch let flaw as AppliedRecord.Flaw {
      return StateMachineFlaw(kind: flaw.kind, seed: seed, node: flaw.node, detail: flaw.detail)
    }
  }

  private mutating func step() throws {
    let position = random.draw(below: nodes.count)
    switch random.draw(below: 100) {
    case 0: try nodes[position].restart(after: random.draw(below: 2) == 0 ? .process : .power, &record)
    case 1...3: try nodes[position].captureSnapshotDraft()
    case 4...13:
      proposalCount += 1
      // The proposal is rejected if there is no leader, as it would be for a real client.
      _ = try? nodes[position].raw.propose(Machine.payload(proposalCount))
    case 14...38: nodes[position].raw.tick()
    default: try deliverOne()
    }
  }

  /// Delivers a randomly chosen message, so that messages are reordered. Some are dropped and some are duplicated.
  private mutating func deliverOne() throws {
    if inFlight.isEmpty { return }
    let position = random.draw(below: min(inFlight.count, 8))
    let message = inFlight[position]
    let fate = random.draw(below: 20)
    if fate != 1 { inFlight.remove(at: position) }
    deliver(message, isLost: fate == 0)
  }

  private mutating func deliver(_ message: Message, isLost: Bool = false) {
    if !isLost { _ = nodes[Int(message.to) - 1].raw.step(batch: [message]) }
    if message.kind == .snapshot { nodes[Int(message.from) - 1].raw.reportSnapshot(message.to, succeeded: !isLost) }
  }

  private mutating func processReadies() throws {
    for position in nodes.indices { inFlight += try nodes[position].processReadies(&record) }
  }

  /// Runs the cluster without faults until all nodes converge.
  private mutating func runUntilConverged() throws {
    for _ in 0..<400 {
      for position in nodes.indices { nodes[position].raw.tick() }
      try processReadies()
      try deliverAll()
      let hasLeader = nodes.contains { $0.raw.basicStatus.softState.role == .leader }
      if hasLeader && nodes.allSatisfy({ $0.appliedIndex == record.lastIndex }) { return }
    }
    throw convergenceFailure("but another node has applied up to index \(record.lastIndex)")
  }

  /// Delivers messages until none are in flight. The loop is bounded, because nodes that lost acknowledged data can exchange messages
  /// forever.
  private mutating func deliverAll() throws {
    for _ in 0..<1_000 {
      if inFlight.isEmpty { return }
      let messages = inFlight
      inFlight = []
      for message in messages { deliver(message) }
      try processReadies()
    }
    throw convergenceFailure("and the nodes exchange messages forever")
  }

  private func convergenceFailure(_ reason: String) -> AppliedRecord.Flaw {
    let slowest = nodes.min { $0.appliedIndex < $1.appliedIndex } ?? nodes[0]
    return AppliedRecord.Flaw(kind: .noRest, node: slowest.id, detail: "it has applied up to index \(slowest.appliedIndex), \(reason)")
  }
}
