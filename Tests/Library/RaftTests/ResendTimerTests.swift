import Raft
import Testing

@Suite("L1: what a proposer resends") struct ResendTimerTests {
  /// Node 2 of five, which node 1 leads.
  private func proposer() throws -> RawNode<MemoryStorage> {
    var config = Config.published(id: 2, electionTicks: 24)
    config.enableFastPath = true
    let members = ConfState(voters: [1, 2, 3, 4, 5])
    var node = try RawNode(config: config, storage: MemoryStorage(snapshot: Snapshot(confState: members), hardState: HardState()))
    try commit([ContentID(node: 1, incarnation: 1, sequence: 1)], data: [[]], at: &node)
    return node
  }

  private func commit(_ contents: [ContentID], data: [[UInt8]], at node: inout RawNode<MemoryStorage>) throws {
    let last = node.storage.lastIndex()
    let entries = contents.indices.map { Entry(term: 1, index: last + 1 + LogIndex($0), content: contents[$0], data: data[$0]) }
    var append = Message(kind: .append, to: 2, from: 1, term: 1, logTerm: last == 0 ? 0 : 1, index: last, entries: entries, fastPath: true)
    append.commit = last + LogIndex(entries.count)
    try node.step(append)
    _ = try sentToLeader(&node)
  }

  private func sentToLeader(_ node: inout RawNode<MemoryStorage>) throws -> [Entry] {
    var sent: [Entry] = []
    while node.hasReady() {
      let ready = node.ready()
      try node.storage.write(ready.storageWrite)
      sent += ready.messages.filter { $0.to == 1 && ($0.kind == .fastProposal || $0.kind == .propose) }.flatMap(\.entries)
      node.advance()
    }
    return sent
  }

  private func propose(_ values: [UInt8], at node: inout RawNode<MemoryStorage>) throws -> [ContentID] {
    try node.propose(batch: values.map { [$0] })
    return try sentToLeader(&node).map(\.content)
  }

  /// The values that are resent, by tick.
  private func resends(in tickCount: Int, at node: inout RawNode<MemoryStorage>) throws -> [Int: [UInt8]] {
    var resent: [Int: [UInt8]] = [:]
    for tick in 1...tickCount {
      try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 1, fastPath: true))
      node.tick()
      let values = try sentToLeader(&node).flatMap(\.data)
      if !values.isEmpty { resent[tick] = values }
    }
    return resent
  }

  @Test("Only the oldest is resent, and less and less often, up to an election timeout") func doubling() throws {
    var node = try proposer()
    _ = try propose([7, 8, 9], at: &node)
    #expect(try resends(in: 70, at: &node) == [3: [7], 9: [7], 21: [7], 45: [7], 69: [7]])
  }

  @Test("An answer starts the timer again") func progress() throws {
    var node = try proposer()
    let contents = try propose([7, 8], at: &node)
    #expect(try resends(in: 1, at: &node).isEmpty)
    try commit([contents[0]], data: [[7]], at: &node)
    #expect(try resends(in: 3, at: &node) == [3: [8]])
  }

  @Test("Once a copy has been answered at once, the next lost proposal follows at the next tick") func burstOfLosses() throws {
    var node = try proposer()
    let contents = try propose([7, 8], at: &node)
    #expect(try resends(in: 9, at: &node) == [3: [7], 9: [7]])
    try commit([contents[0]], data: [[7]], at: &node)
    #expect(try resends(in: 1, at: &node) == [1: [8]])
  }

  @Test("On a slow link, resending in vain soon stops", arguments: 4...8) func slowLink(roundTrip: Int) throws {
    var node = try proposer()
    var counts: [Int] = []
    for value: UInt8 in 1...5 {
      let contents = try propose([value], at: &node)
      // The same wait spans one tick more or less, depending on when it begins.
      counts.append(try resends(in: roundTrip + Int(value % 2), at: &node).count)
      try commit(contents, data: [[value]], at: &node)
    }
    #expect(counts.dropFirst(3) == [0, 0] && counts[0] >= 1)
  }

  @Test("A lone writer whose round trip equals the timeout resends only once") func roundTripOfThreeTicks() throws {
    var node = try proposer()
    var counts: [Int] = []
    for value: UInt8 in 1...4 {
      let contents = try propose([value], at: &node)
      counts.append(try resends(in: 3, at: &node).count)
      try commit(contents, data: [[value]], at: &node)
    }
    #expect(counts == [1, 0, 0, 0])
  }

  @Test("A proposal that expires in a long queue is reported as committed when it is", arguments: [false, true])
  func late(arrives: Bool) {
    let content = ContentID(node: 2, incarnation: 1, sequence: 1)
    var tracker = ProposalTracker(ticksMax: 1)
    _ = tracker.follow(.fast(content), payload: [7])
    var ready = Ready()
    ready.fastOutcomes = [.unknown(content: content, index: 5)]
    var outcomes = tracker.outcomes(in: ready)
    ready = Ready()
    ready.committedEntries = [Entry(term: 1, index: 5, content: arrives ? content : .none)]
    outcomes += tracker.outcomes(in: ready) + tracker.tick()
    #expect(outcomes.map(\.1) == [arrives ? .committed(5) : .unknown])
  }

  @Test("A forwarded proposal is not resent") func forward() throws {
    var node = try proposer()
    node.fastProposalsSuspended = true
    #expect(try propose([7], at: &node).count == 1)
    #expect(try resends(in: 50, at: &node).isEmpty)
  }
}
