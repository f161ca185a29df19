import Raft
import Testing

@Suite("Avoiding stalls (E3)") struct StallAvoidanceTests {
  private func cluster(_ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(3) { config in
      (config.rules.appendsEagerly, config.rules.avoidsStalls) = (true, true)
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// Returns a cluster in which node 3 receives no appends, and so lacks the `count` values committed from index 3 on.
  private func lagging(by count: UInt8, _ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try cluster(configure)
    cluster.isLost = { $0.to == 3 && ($0.kind == .append || $0.kind == .snapshot) }
    for number in 0..<count { try cluster[1].propose([number]) }
    try cluster.settle()
    return cluster
  }

  private func proposeFast(_ cluster: inout TestCluster) throws -> ContentID {
    let receipt = try cluster[3].propose([99])
    let content: ContentID? = if case .fast(let content) = receipt { content } else { nil }
    return try #require(content)
  }

  private func compact(_ cluster: inout TestCluster) throws {
    for id in NodeID(1)...2 {
      let (index, members) = (cluster[id].compactionIndexMax, cluster[id].replica.tracker.confState)
      try cluster[id].storage.createSnapshot(at: index, confState: members, data: [])
      try cluster[id].storage.compact(to: index)
    }
  }

  @Test(
    "A lagging proposer retargets its proposal without a tick, even beyond its window, and learns of the commit",
    arguments: [1, 9] as [UInt8])
  func movesAndLearns(lag: UInt8) throws {
    var cluster = try lagging(by: lag) { $0.fastWindow = 2 }
    let content = try proposeFast(&cluster)
    try cluster.settle()
    #expect(cluster.payloads(1).last == [99])
    try cluster.tick(3)
    let index = 3 + LogIndex(lag)
    #expect(cluster.outcomes[2] == [.reproposed(content: content, from: 3, to: index), .committed(content: content, index: index)])
    #expect(cluster.payloads(1).count { $0 == [99] } == 1)
    #expect(try cluster[3].propose([100]).forwardedTo == 1)
  }

  @Test(
    "A rejection retargets a proposal only if both its sender and the proposer enable avoidsStalls",
    arguments: [[], [3], [1, 2]] as [[NodeID]])
  func needsTheSetting(enabled: [NodeID]) throws {
    var cluster = try lagging(by: 1) { $0.rules.avoidsStalls = enabled.contains($0.id) }
    _ = try proposeFast(&cluster)
    try cluster.tick(8)
    #expect(cluster.outcomes[2].isEmpty && cluster[3].fastStatus.pending.map(\.index) == [3])
  }

  @Test("A proposal is not retargeted while the entry at its index is uncommitted") func uncommitted() throws {
    var cluster = try cluster()
    cluster.isLost = { $0.kind == .append }
    try cluster[1].propose([1])
    _ = try proposeFast(&cluster)
    try cluster.tick(4)
    #expect(cluster.outcomes[2].isEmpty && cluster[3].fastStatus.pending.map(\.index) == [3])
  }

  @Test("A proposal whose index was compacted is reported as unknown and never commits twice") func compacted() throws {
    var cluster = try lagging(by: 0)
    let content = try proposeFast(&cluster)
    try cluster.settle()
    try compact(&cluster)
    try cluster.tick(8)
    #expect(cluster.outcomes[2] == [.unknown(content: content, index: 3)])
    #expect(cluster.payloads(1) == [[99]])
  }

  @Test("A rejection whose entry is at another index is ignored") func mismatchedEntry() throws {
    var cluster = try cluster()
    _ = try proposeFast(&cluster)
    let other = Entry(index: 2, content: ContentID(node: 1, incarnation: 1, sequence: 1))
    try cluster[3].step(Message(kind: .fastVote, to: 3, from: 1, index: 3, entries: [other], fastCommit: 3, reject: true, fastPath: true))
    #expect(cluster[3].fastStatus.pending.map(\.index) == [3])
  }

  @Test("A node that was removed, or has missed two heartbeats, forwards new values") func forwards() throws {
    var cluster = try cluster()
    for _ in 0..<3 { cluster[2].tick() }
    #expect(try cluster[2].propose([1]).forwardedTo == 1)
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 3)))
    try cluster.settle()
    #expect(try cluster[3].propose([2]).forwardedTo == 1)
    try cluster.settle()
    #expect(cluster.payloads(1) == [[1], [2]])
  }

  @Test("The leader fills a gap below a proposal immediately, with a voted value if there is one") func fillsGaps() throws {
    var script = try ScriptedCluster(5) { ($0.rules.appendsEagerly, $0.rules.avoidsStalls) = (true, true) }
    try script.propose("3y", to: .b)
    try script.votes(from: .b, to: .a)
    try script.propose("4x", to: .a)
    #expect(script.log(.a) == "1:N 2:N 3y 4x")
  }
}
