import Races
import Raft
import Simulation
import TestSupport
import Testing

@Suite("Track comparison") struct TrackComparisonTests {
  private func compare(_ plan: NetworkPlan, _ workload: TrackWorkload, loss: Int = 0, rounds: Int = 6) -> TrackComparison {
    TrackComparison.measure([workload], plan: plan, lossPermille: loss, seeds: 1...2, rounds: rounds)[0]
  }

  @Test(
    "A follower's proposal commits after two delays instead of three, and the follower learns of it after three instead of four",
    arguments: NetworkPlan.all)
  func follower(plan: NetworkPlan) {
    let row = compare(plan, .node(5))
    #expect(row[.paper].committedCount == 12)
    #expect(row[.classic].committedCount == 12)
    #expect(row[.classic].delaysAtLeader?.median == 3)
    #expect(row[.classic].delaysAtProposer?.median == 4)
    #expect(row[.classic].fastCount == 0)
    #expect(row[.paper].delaysAtLeader?.median == 2)
    #expect(row[.paper].delaysAtProposer?.median == 3)
    #expect(row[.paper].fastCount == 12)
    // The fast track needs more messages, because every node receives the proposal and votes.
    #expect(row[.paper].messagesPerEntry > row[.classic].messagesPerEntry)
    #expect(row[.paper].bytesPerEntry > row[.classic].bytesPerEntry)
  }

  @Test("Eager append is never slower than classic Raft or the published rule, for any proposer", arguments: NetworkPlan.all)
  func eagerNeverLoses(plan: NetworkPlan) throws {
    // Jitter is random per message, and the modes send different messages, so an exact comparison needs a network without jitter.
    var plan = plan
    plan.jitterMicroseconds = 0
    let workloads = plan.followers.map(TrackWorkload.node) + [.leader, .contended]
    for row in TrackComparison.measure(workloads, plan: plan, lossPermille: 0, seeds: 1...1, rounds: 5) {
      let eager = try #require(row[.eager].millisecondsAtProposer)
      #expect(row[.eager].committedCount == row[.eager].proposalCount)
      let classic = try #require(row[.classic].millisecondsAtProposer)
      #expect(eager.mean <= classic.mean && eager.median <= classic.median && eager.p99 <= classic.p99, "\(row.workload.name)")
      // Unlike under the paper's rules, the first proposal goes through the leader, so only the medians are comparable.
      #expect(eager.median <= (try #require(row[.paper].millisecondsAtProposer)).median, "\(row.workload.name)")
    }
  }

  @Test("Across five regions, eager append keeps the gain of distant followers and removes the loss of nearby ones")
  func regions() throws {
    var plan = NetworkPlan.regions
    plan.jitterMicroseconds = 0
    let rows = TrackComparison.measure(
      plan.followers.map(TrackWorkload.node) + [.follower], plan: plan, lossPermille: 0, seeds: 1...1, rounds: 3)
    func medians(_ mode: ComparedMode) -> [Double?] { rows.dropLast().map { $0[mode].millisecondsAtProposer?.median } }
    #expect(medians(.classic) == [130, 140, 230, 270])
    #expect(medians(.paper) == [160, 197, 220, 232])
    #expect(medians(.eager) == [130, 140, 220, 232])
    #expect(medians(.tuned) == [130, 140, 220, 232])
    #expect(rows.last?[.classic].millisecondsAtProposer?.mean == 192.5)
  }

  @Test("A leader's proposal gains nothing") func leader() {
    let row = compare(.datacenter, .leader)
    #expect(row[.paper].delaysAtLeader?.median == 2)
    #expect(row[.classic].delaysAtLeader?.median == 2)
    #expect(row[.paper].fastCount == 0)
  }

  @Test(
    "Contending proposers that yield are hardly slower than on the classic track", arguments: Sample.take(1, of: NetworkPlan.all),
    [0, 10])
  func contended(plan: NetworkPlan, loss: Int) throws {
    let row = compare(plan, .contended, loss: loss, rounds: 12)
    #expect(row[.eager].committedCount == row[.eager].proposalCount)
    let yielding = try #require(row[.eager].millisecondsAtProposer)
    let classic = try #require(row[.classic].millisecondsAtProposer)
    #expect(yielding.median <= classic.median / 0.9)
    #expect(yielding.p99 <= 1.5 * classic.p99)
    #expect(row[.eager].messagesPerEntry <= 1.1 * row[.classic].messagesPerEntry)
  }

  @Test("Under the paper's rules, proposers keep colliding") func collisionsOfThePaper() throws {
    let row = compare(.datacenter, .contended, rounds: 12)
    #expect(row[.paper].committedCount == row[.paper].proposalCount)
    #expect(try #require(row[.paper].millisecondsAtProposer).median > 2 * (try #require(row[.classic].millisecondsAtProposer)).median)
  }

  @Test("Under the paper's rules, a follower's proposal commits once a busy leader has stopped") func busyLeader() {
    let row = compare(.farProposer, .busy)
    #expect(row[.paper].committedCount == row[.paper].proposalCount)
  }

  @Test("Every proposal commits despite message loss, on either track") func losses() {
    for plan in NetworkPlan.all {
      let row = compare(plan, .node(5), loss: 100)
      #expect(row[.paper].committedCount == row[.paper].proposalCount)
      #expect(row[.classic].committedCount == row[.classic].proposalCount)
    }
  }

  @Test("The same seeds give the same figures") func deterministic() {
    #expect(compare(.regions, .contended, loss: 50) == compare(.regions, .contended, loss: 50))
  }

  @Test(
    "With a bare majority alive and no fast quorum, one, four and 64 outstanding proposals are committed in both modes",
    arguments: Sample.take(1, of: [3, 5, 7]))
  func bareMajority(nodeCount: Int) {
    for window in DegradedComparison.windows {
      let row = DegradedComparison(nodeCount: nodeCount, downCount: (nodeCount - 1) / 2, window: window, seeds: 1...1)
      #expect(row[.paper].committedCount == window)
      #expect(row[.classic].committedCount == window)
      #expect(row[.paper].fastCount == 0)
      #expect(row[.eager].committedCount == window)
      // Fast Raft as published costs one extra message delay of 10 to 12 ms. With eager append, the difference stays within the jitter.
      #expect((row.extraMilliseconds(.paper) ?? .infinity) < 20)
      #expect((row.extraMilliseconds(.eager) ?? .infinity) < 4)
    }
  }
}
