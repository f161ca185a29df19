import Raft
import Testing

@Suite("Merged messages") struct MergedMessagesTests {
  private func cluster(_ count: Int, fast: Bool, mutants: BrokenRules = [], configure: (inout Config) -> Void = { _ in }) throws
    -> TestCluster
  {
    var cluster = try TestCluster(count, fast: fast, mutants: mutants) { config in
      config.rules.mergesMessages = true
      configure(&config)
    }
    try cluster[.a].campaign()
    try cluster.settle()
    return cluster
  }

  @Test(
    "A burst of proposals takes one message per peer and kind in each hop, and no more hops", arguments: [false, true], [false, true])
  func burst(fast: Bool, isAsync: Bool) throws {
    var hops: [Int] = []
    for merges in [false, true] {
      var cluster = try cluster(5, fast: fast) { ($0.rules.mergesMessages, $0.asyncStorageWrites) = (merges, isAsync) }
      for number in UInt8(0)..<20 { try cluster[fast ? .b : .a].propose([number]) }
      try cluster.drain()
      var (count, isOnePerKey) = (0, true)
      while !cluster.inFlight.isEmpty {
        // The leader's own acknowledgement can lead to a second Ready in the same hop.
        let keys = cluster.inFlight.filter { !$0.entries.isEmpty || $0.from != .a }.map { "\($0.from) \($0.to) \($0.kind)" }
        isOnePerKey = isOnePerKey && Set(keys).count == keys.count
        try cluster.hop()
        count += 1
      }
      hops.append(count)
      #expect(isOnePerKey == merges)
      #expect(cluster.applied.allSatisfy { $0.flatMap(\.data) == Array(0..<20) })
    }
    #expect(hops[1] <= hops[0])
  }

  @Test("A decision and its fast commit are announced by one append") func decisionAndCommit() throws {
    var cluster = try cluster(5, fast: true)
    try cluster[.b].propose([1])
    try cluster.drain()
    for _ in 0..<2 { try cluster.hop() }
    let appends = cluster.inFlight.filter { $0.to == .c }
    #expect(appends.map(\.entries.count) == [1] && appends.map(\.fastCommit) == [3])
  }

  @Test("A classic commit of fast-committed entries is announced by the next heartbeat") func deferredCommit() throws {
    var cluster = try cluster(3, fast: true)
    try cluster[.b].propose([1])
    try cluster.settle()
    #expect(cluster.nodes.map(\.basicStatus.applied) == [3, 3, 3] && cluster.nodes.map(\.basicStatus.hardState.commit) == [3, 2, 2])
    try cluster.tick()
    #expect(cluster.nodes.map(\.basicStatus.hardState.commit) == [3, 3, 3])
  }

  @Test("Merging respects the size limit", arguments: [UInt64(0), 50], [false, true])
  func sizeLimit(sizeMax: UInt64, fast: Bool) throws {
    var cluster = try cluster(3, fast: fast) { $0.sizePerMessageMax = sizeMax }
    var countMax = 0
    cluster.isLost = { message in
      #expect(message.entries.count <= 1 || message.entries.sizeInBytes <= sizeMax)
      countMax = max(countMax, message.entries.count)
      return false
    }
    for number in UInt8(0)..<10 { try cluster[fast ? .b : .a].propose(Array(repeating: number, count: 10)) }
    try cluster.settle()
    #expect(countMax == (sizeMax == 0 ? 1 : 3))
    #expect(cluster.applied.allSatisfy { $0.count == 11 })
  }

  @Test("Votes that were cast out of order are merged in index order, without repeats") func voteOrder() throws {
    var script = try ScriptedCluster(3) { $0.rules.mergesMessages = true }
    for name in ["5x", "3x", "7x", "2x", "3y"] {
      try script[.b].step(Message(kind: .fastProposal, to: .b, from: .client, entries: [ScriptedCluster.entry(name)], fastPath: true))
    }
    try script.observe()
    #expect(script.sent.filter { $0.kind == .fastVote }.map { ScriptedCluster.text($0.entries) } == ["2x 3x 5x 7x"])
  }

  @Test("Rejections and messages of different terms are not merged", arguments: [false, true])
  func terms(isBroken: Bool) throws {
    var cluster = try cluster(3, fast: false, mutants: isBroken ? [.mergesAcrossTerms] : [])
    func append(term: Term, after index: LogIndex, count: LogIndex) -> Message {
      let entries = (0..<count).map { Entry(term: term, index: index + 1 + $0) }
      return Message(kind: .append, to: .b, from: .a, term: term, logTerm: 2, index: index, entries: entries)
    }
    // The same node leads terms 2 and 4, and its log is shorter the second time.
    let appends = [(2, 2, 1), (2, 3, 2), (4, 2, 1), (4, 9, 1), (4, 8, 1)].map { append(term: Term($0), after: $1, count: $2) }
    #expect(cluster[.b].step(batch: appends).isEmpty)
    try cluster.drain()
    let responses = cluster.inFlight.map { "\($0.reject ? "reject" : "ack") \($0.index) in \($0.term)" }
    #expect(responses == (isBroken ? ["ack 5 in 4"] : ["ack 5 in 2", "ack 3 in 4"]) + ["reject 9 in 4", "reject 8 in 4"])
  }

  /// The simulator handles a `Ready` after every input, so it rarely merges messages. In this test, many inputs precede each `Ready`.
  @Test("Random bursts with losses, reordering, elections and restarts commit one sequence", arguments: [false, true])
  func random(fast: Bool) throws {
    var mergedCount = 0
    for seed in 0..<UInt64(FuzzTests.messageCount / 500) {
      var random = SeededRandom(seed: seed)
      let (count, isAsync, isTuned) = (3 + random.below(3), random.chance(30), random.chance(70))
      var cluster = try cluster(count, fast: fast) { config in
        (config.asyncStorageWrites, config.rules.votesByContentID) = (isAsync, isTuned)
        (config.rules.appendsEagerly, config.rules.avoidsStalls) = (isTuned, isTuned)
      }
      var committed: [LogIndex: [UInt8]] = [:]
      for round in UInt8(0)..<30 {
        let (node, other) = (random.below(count), random.below(count))
        for number in 0..<random.below(5) { _ = try? cluster.nodes[node].propose([round, UInt8(number)]) }
        if random.chance(8) { try cluster.nodes[other].campaign() }
        if random.chance(4) { try cluster.restart(other) }
        if random.chance(30) { for position in 0..<count { cluster.nodes[position].tick() } }
        let delayed = cluster.inFlight.filter { _ in random.chance(15) }
        cluster.inFlight.removeAll { _ in random.chance(20) }
        if random.chance(30) { cluster.inFlight.shuffle(using: &random) }
        try cluster.hop()
        mergedCount += cluster.inFlight.count { $0.entries.count > 1 && $0.kind == (fast ? .fastProposal : .append) }
        cluster.inFlight += delayed
        for entry in cluster.applied.joined() where committed.updateValue(entry.data, forKey: entry.index) ?? entry.data != entry.data {
          Issue.record("seed \(seed): two values at index \(entry.index)")
        }
      }
      try cluster.tick(80)
      #expect(cluster.nodes.allSatisfy { $0.haltReason == nil && $0.fastStatus.pending.isEmpty }, "seed \(seed)")
      #expect(cluster.applied.allSatisfy { $0.map(\.data) == cluster.applied[0].map(\.data) }, "seed \(seed)")
    }
    #expect(mergedCount > 100)
  }
}
