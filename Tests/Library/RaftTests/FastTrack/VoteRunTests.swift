import Raft
import Testing

@Suite("Runs of indexes are counted and committed like single indexes") struct VoteRunTests {
  private func elected(_ configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(5) { config in
      config = .recommended(id: config.id)
      config.rules.yieldsUnderContention = false
      config.recordsDecisions = true
      configure(&config)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  private func value(_ rival: Int, at index: LogIndex) -> Entry {
    Entry(term: 2, index: index, content: ContentID(node: NodeID(rival + 2), incarnation: 1, sequence: index), data: [UInt8(rival), 1])
  }

  @Test("The leader's tallies hold each voter's first vote, however the messages overlap", arguments: 1...40)
  func tallies(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    var cluster = try elected()
    // During a transfer the leader decides nothing, so that it keeps every tally.
    cluster.isLost = { _ in true }
    cluster[1].transferLeader(to: 2)
    var expected: [LogIndex: [NodeID: ContentID]] = [:]
    for _ in 0..<12 {
      let voter = NodeID(Int.random(in: 2...5, using: &random))
      let first = LogIndex.random(in: 3...20, using: &random)
      var rival = Int.random(in: 0...1, using: &random)
      var votes: [Entry] = []
      for index in first...first + LogIndex.random(in: 0...10, using: &random) {
        if Int.random(in: 0..<6, using: &random) == 0 { rival = Int.random(in: 0...2, using: &random) }
        if index == first || Int.random(in: 0..<8, using: &random) > 0 { votes.append(value(rival, at: index)) }
      }
      for vote in votes where expected[vote.index]?[voter] == nil { expected[vote.index, default: [:]][voter] = vote.content }
      try cluster[1].step(Message(kind: .fastVote, to: 1, from: voter, term: 2, index: first, entries: votes, fastPath: true))
      let tallies = try #require(cluster[1].replica.leadership).fast.possibleEntries.tallies
      let counted = tallies.map { ($0.index, Dictionary(uniqueKeysWithValues: $0.votes.map { ($0.voter, $0.content) })) }
      #expect(Dictionary(uniqueKeysWithValues: counted) == expected)
    }
  }

  @Test("A batch is one run, and commits at its proposer after two delays") func batch() throws {
    var cluster = try elected()
    let payloads = (1...50).map { [UInt8($0)] }
    try cluster[2].propose(batch: payloads)
    try cluster.settle(hopsMax: 1)
    #expect(cluster[1].replica.leadership?.fast.possibleEntries.runs.count == 1)
    try cluster.hop()
    #expect(cluster.payloads(2) == payloads && cluster[1].replica.log.fast == 52)
  }

  @Test("A batch commits fast only as far as a fast quorum has voted for it", arguments: [1, 2] as [NodeID])
  func partOfBatch(counter: NodeID) throws {
    var cluster = try elected()
    try cluster[2].propose(batch: (1...6).map { [UInt8($0)] })
    try cluster.drain()
    for position in cluster.inFlight.indices where cluster.inFlight[position].to >= 4 { cluster.inFlight[position].entries.removeLast(2) }
    try cluster.settle(hopsMax: 2)
    #expect(cluster[counter].replica.log.knownCommit == 6)
  }

  @Test("The leader appends as much of a batch as its log has room for") func fullLog() throws {
    var cluster = try elected { $0.uncommittedEntriesSizeMax = 4 }
    let payloads = (1...10).map { [UInt8($0)] }
    try cluster[2].propose(batch: payloads)
    try cluster.settle(hopsMax: 1)
    #expect(cluster[1].replica.log.lastIndex == 6)
    try cluster.tick(3)
    #expect(cluster.payloads(2) == payloads)
  }
}
