import Raft
import Testing

/// Rule L4: `ProtocolRules.fastVoteRepeatsMax` limits how many votes are repeated. The cost of repeating votes does not depend on the window size,
/// yet every lost vote is still recovered.
@Suite("Rule L4: the cost and benefit of repeated votes") struct VoteRepetitionCostTests {
  private func cluster(_ count: Int, window: Int, configure: (inout Config) -> Void = { _ in }) throws -> TestCluster {
    var cluster = try TestCluster(count) {
      $0.recordsDecisions = false
      $0.fastWindow = UInt64(window)
      $0.fastProposalsMax = window
      configure(&$0)
    }
    try cluster[1].campaign()
    try cluster.settle()
    return cluster
  }

  /// Returns the total size of the entries in all fast votes, divided by the number of committed entries. One follower keeps `window`
  /// proposals in flight during the measurement.
  private func voteBytesPerEntry(window: Int) throws -> Int {
    var cluster = try cluster(5, window: window)
    let before = cluster.applied[1].count
    let total = window * 3
    var proposed = 0
    var bytes: UInt64 = 0
    while cluster.applied[1].count - before < total {
      while proposed < total && proposed - (cluster.applied[1].count - before) < window {
        try cluster[2].propose([7, 7, 7, 7])
        proposed += 1
      }
      try cluster.drain()
      for message in cluster.inFlight where message.kind == .fastVote { bytes += message.entries.sizeInBytes }
      try cluster.hop()
    }
    #expect(cluster[1].fastStatus.fast >= UInt64(total))
    return Int(bytes) / total
  }

  @Test("L4: the vote bytes per entry don't grow with the window") func bytes() throws {
    let entryBytes = Int(Entry(term: 1, index: 1000, data: [7, 7, 7, 7]).sizeInBytes)
    // Each of the four followers votes for the entry, repeats its votes for its first few self-approved entries, and votes once more when
    // it learns who the leader is.
    let most = 4 * entryBytes * (2 + ProtocolRules.published.fastVoteRepeatsMax)
    for window in [4, 32, 128] {
      let bytes = try voteBytesPerEntry(window: window)
      #expect(bytes <= most, "window \(window): \(bytes) bytes an entry, at most \(most)")
    }
  }

  @Test("L4: a vote carries the lowest slots, followed by the slot that it is for") func shape() throws {
    var script = try ScriptedCluster(3) { $0.rules.fastVoteRepeatsMax = 2 }
    for name in ["2x", "3x", "4x", "5x", "6x"] { try script.propose(name, to: .b) }
    try script.propose("5x", "6x", to: .b)  // Duplicates, delivered one at a time.
    let votes = script.sent.filter { $0.kind == .fastVote && $0.from == .b }.map { ScriptedCluster.text($0.entries) }
    #expect(votes == ["2x", "2x 3x", "2x 3x 4x", "2x 3x 5x", "2x 3x 6x", "2x 3x 5x", "2x 3x 6x"])
  }

  @Test("L4: a few more proposals recover a window of lost votes without a tick") func healing() throws {
    var cluster = try cluster(3, window: 64)
    cluster.isLost = { $0.kind == .fastVote }
    for _ in 0..<12 { try cluster[2].propose([1]) }
    try cluster.settle()
    #expect(cluster[1].replica.log.lastIndex == 2)
    cluster.isLost = { _ in false }
    for decided in [4, 8, 12] {
      try cluster[2].propose([2])
      try cluster.settle()
      #expect(cluster[1].replica.log.lastIndex >= UInt64(2 + decided))
    }
    #expect(cluster[1].replica.log.lastIndex == 17 && cluster[1].fastStatus.fast == 17 && cluster[2].fastStatus.pending.isEmpty)
  }

  @Test("L1, L3, L4: competing proposers commit everything although half of the votes and proposals are lost", arguments: 0..<8)
  func losses(_ seed: UInt64) throws {
    var cluster = try cluster(5, window: 24) { $0.rules.fastVoteRepeatsMax = seed % 2 == 0 ? 1 : 4 }
    let losses = Losses(seed: seed)
    cluster.isLost = { ($0.kind == .fastVote || $0.kind == .fastProposal) && losses.next() }
    for round in 0..<6 {
      for proposer in [2, 3] as [NodeID] {
        for number in 0..<8 { try cluster[proposer].propose([UInt8(proposer.value), UInt8(round), UInt8(number)]) }
      }
      try cluster.hop()
    }
    for _ in 0..<120 where !cluster[2].fastStatus.pending.isEmpty || !cluster[3].fastStatus.pending.isEmpty { try cluster.tick() }
    #expect(cluster[2].fastStatus.pending.isEmpty && cluster[3].fastStatus.pending.isEmpty)
    try cluster.tick(3)
    let payloads = cluster.applied.map { $0.map(\.data).filter { !$0.isEmpty } }
    #expect(payloads.allSatisfy { $0 == payloads[0] } && Set(payloads[0]).count == 96)
  }
}

/// Randomly selects the messages to drop.
private final class Losses {
  private var random: SeededRandom

  init(seed: UInt64) { random = SeededRandom(seed: seed) }

  func next() -> Bool { random.chance(50) }
}
