import Raft
import Testing

@Suite("D10: a follower catches up however few transfers are reported") struct SnapshotReportTests {
  /// Node 3 needs a snapshot, and the first is held.
  private func lagging(fast: Bool) throws -> Pond {
    let pond = try Pond(fast: fast)
    pond.isolate(3)
    try pond[1].propose("a")
    try pond.run(2)
    try pond[1].compact()
    pond.held = []
    pond.holds = { $0.kind == .snapshot }
    try pond.run(2)
    return pond
  }

  @Test("A failure counts at once after a transfer whose success was not reported", arguments: [false, true])
  func onlyFailures(fast: Bool) throws {
    let pond = try lagging(fast: fast)
    try pond[3].node.step(pond.held.removeFirst())
    pond.holds = { $0.kind == .snapshot || ($0.to == 3 && $0.kind == .append) }
    try pond.settle()
    try pond[1].propose("b")
    try pond.settle()
    try pond[1].compact()
    pond.holds = { $0.kind == .snapshot }
    try pond[1].propose("c")
    try pond.settle()
    try #require(pond.held.count { $0.kind == .snapshot } == 1)
    pond.heal()
    pond[1].node.reportSnapshot(3, succeeded: false)
    try pond.run(3)
    #expect(pond[3].lines == ["a", "b", "c"])
  }

  @Test("After a failure, a transfer that is lost without a report is repeated too", arguments: [false, true])
  func lostAfterFailure(fast: Bool) throws {
    let pond = try lagging(fast: fast)
    pond[1].node.reportSnapshot(3, succeeded: false)
    try pond.run(2)
    try #require(pond.held.count == 2)
    pond.heal()
    try pond.run(110)
    #expect(pond[3].lines == ["a"])
  }

  @Test("One failure stands for two lost transfers", arguments: [false, true], [false, true])
  func oneForTwo(fast: Bool, reportsSuccesses: Bool) throws {
    let pond = try lagging(fast: fast)
    try pond.run(110)
    try #require(pond.held.count == 2)
    if reportsSuccesses { pond[1].node.reportSnapshot(2, succeeded: true) }
    pond.heal()
    pond[1].node.reportSnapshot(3, succeeded: false)
    try pond.run(210)
    #expect(pond[3].lines == ["a"])
  }
}
