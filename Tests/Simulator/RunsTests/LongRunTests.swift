import Raft
import Runs
import Simulation
import Testing

@Suite("The shortcuts that keep long runs cheap change no result") struct LongRunTests {
  private func run(_ lines: [String]) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: 5, seed: 3, fastPath: true))
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run
  }

  @Test(arguments: [
    "committed any b", "committed any a classic", "committed any a fast", "committed any b at 5", "committed any b at all",
    "not committed any b at 3", "not not committed any b", "committed any none-such", "log 2 no-op t1 ✓, a t1 ✓", "not log 2 no-op t1 ✓",
  ])
  func aWatchStopsWhereverItsConditionBeginsToHold(text: String) throws {
    let condition = try Expectation.parse(text, usage: "").expectation
    var run = try run([
      "propose 2 a", "settle", "propose 1 a", "propose 1 b", "settle", "crash 3", "propose 2 b", "settle", "restart 3", "settle",
    ])
    run.seek(to: 0)
    run.watch(condition)
    func holds() -> Bool { if case .holds = run.check(condition) { true } else { false } }
    while !run.isAtHead {
      let heldBefore = holds()
      let record = run.stepForward()
      #expect(run.isAtWatchHit == (holds() && !heldBefore), "event \(record.number)")
    }
  }

  @Test func everyRequestOfALargeBurstGetsItsCount() throws {
    let count = RequestHistory.followedRequestCountMax + 20
    let records = try run((0..<count).map { "propose 1 v\($0)" } + ["settle"]).cluster.requestHistory.records
    #expect(records.map { $0.answer?.path.count } == Array(repeating: 2, count: count))
  }
}
