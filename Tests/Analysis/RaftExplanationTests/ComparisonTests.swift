import Raft
import RaftSession
import RaftSimulation
import TestSupport
import Testing

@Suite("Comparing states and branches") struct ComparisonTests {
  private func run(_ lines: String...) throws -> Run {
    var run = Run(settings: ClusterSettings(seed: 7))
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run
  }

  @Test("Two events of a branch: the first difference is named with its node, its field and both values") func events() throws {
    let run = try run("propose 2 a", "deliver 2>3 MsgFastProp")
    let comparison = run.compare(run.cursor - 1, run.cursor)
    let first = try #require(comparison.differences.first)
    #expect(first.text == "S3 slot 2: nothing vs. (a1)")
    #expect(comparison.branchDivergence == nil)
    #expect(comparison.one.text == "event \(run.cursor - 1) of main")
    #expect(comparison.other.text == "event \(run.cursor) of main")
    #expect(run.compare(5, 5).differences.isEmpty)
  }

  @Test("Two branches diverge at the first event after which their states differ") func branches() throws {
    var run = try run("propose 2 a")
    let fork = run.cursor
    try run.perform(line: "deliver 2>3 MsgFastProp")
    try run.perform(line: "settle")
    run.seek(to: fork)
    try run.perform(line: "crash 3")
    try run.perform(line: "settle")
    let comparison = try #require(run.compare(branch: 0))
    let branchDivergence = try #require(comparison.branchDivergence)
    #expect(branchDivergence.event == fork + 1)
    #expect(branchDivergence.one == "crash 3" && branchDivergence.other?.hasPrefix("deliver ") == true)
    #expect(branchDivergence.differences.first?.text == "S3 process: down vs. up")
    #expect(comparison.one.branchName == "branch 1" && comparison.other.branchName == "main")
    #expect(run.compare(branch: 9) == nil)
  }

  @Test("Branches are compared at the cursor, or at the last event that both have") func sameMoment() throws {
    var run = try run("propose 2 a", "settle")
    let (end, fork) = (run.eventCount, run.eventCount - 9)
    run.seek(to: fork)
    try run.perform(line: "crash 3")
    try run.perform(line: "tick 4")
    func moment(at event: Int) throws -> [Int] {
      run.seek(to: event)
      let comparison = try #require(run.compare(branch: 0))
      return [comparison.one.event, comparison.other.event]
    }
    #expect(run.eventCount < end)
    #expect(try moment(at: fork + 2) == [fork + 2, fork + 2])
    #expect(run.compare(branch: 0)?.momentText == "both at the current event, \(fork + 2)")
    #expect(try moment(at: fork) == [fork + 5, fork + 5], "there they are still one")
    #expect(run.compare(branch: 0)?.momentText == "both at event \(fork + 5), the last one they both have")
    run.checkout(0)
    #expect(run.cursor == end && run.compare(branch: 1)?.one.event == fork + 5)
    #expect(run.compare(1, 2).momentText == nil)
  }

  @Test("Different commands without an effect are not a divergence") func lateParting() throws {
    var run = try run("propose 2 a", "tick 3")
    let fork = run.cursor - 3
    run.seek(to: fork)
    // The message is not in flight, so the event has no effect.
    run.apply(.drop(9_999))
    try run.perform(line: "tick")
    let branchDivergence = try #require(run.compare(branch: 0)?.branchDivergence)
    #expect(branchDivergence.event == fork + 1, "a tick against nothing")
    run.seek(to: fork)
    run.apply(.drop(9_998))
    let ticked = run.branch
    run.apply(.tick(nil))
    run.checkout(1)
    #expect(try #require(run.compare(branch: ticked)).branchDivergence == nil, "both did nothing, then ticked")
    #expect(try #require(run.compare(branch: ticked)).differences.isEmpty)
  }

  @Test("Nested branches diverge where their histories do") func nested() throws {
    var run = try run("propose 2 a", "tick 5")
    run.seek(to: 30)
    run.apply(.crash(4, .now))
    run.apply(.tick(nil))
    run.seek(to: 31)
    run.apply(.crash(5, .now))
    #expect(run.branches[2].parent == 1)
    #expect(try #require(run.compare(branch: 1)?.branchDivergence).event == 32)
    #expect(try #require(run.compare(branch: 0)?.branchDivergence).event == 31)
    run.checkout(0)
    #expect(try #require(run.compare(branch: 2)?.branchDivergence).event == 31)
  }

  @Test("States have no differences exactly when their fingerprints are equal") func digests() {
    var differing = 0
    for seed in UInt64(1)...6 {
      var run = Run(settings: RandomInputs.settings(seed: seed))
      var inputs = RandomInputs(seed: seed)
      for _ in 0..<60 { run.apply(inputs.next(run.cluster)) }
      for pair in 0..<12 {
        let (one, other) = (pair * 5, (pair * 7 + Int(seed)) % 61)
        var (left, right) = (run, run)
        left.seek(to: one)
        right.seek(to: other)
        let isSame = run.compare(one, other).differences.isEmpty
        #expect(isSame == (left.stateDigest() == right.stateDigest()), "seed \(seed), events \(one) and \(other)")
        differing += isSame ? 0 : 1
      }
    }
    #expect(differing > 30)
  }

  @Test("The tree draws each branch below its parent") func tree() throws {
    var run = try run("tick 9")
    for event in [20, 10, 20] {
      run.checkout(0)
      run.seek(to: event)
      run.apply(.crash(NodeID(run.branches.count), .now))
    }
    run.checkout(1)
    run.apply(.tick(nil))
    run.seek(to: 21)
    run.apply(.crash(5, .now))
    let rows = BranchTree(run.branches).rows
    #expect(rows.map(\.branch.name) == ["main", "branch 2", "branch 1", "branch 4", "branch 3"])
    #expect(rows.map(\.follows) == [[], [true], [true], [true, false], [false]])
  }
}
