import Narration
import Raft
import Runs
import Simulation
import TestRuns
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
    #expect(comparison.topics.first?.heading == "S3 slot 2")
    #expect(comparison.topics.first?.texts == ["nothing", "‘a’ of term 1, self-approved"])
    #expect(comparison.names == ["event \(run.cursor - 1)", "event \(run.cursor)"])
    #expect(run.compare(5, 5).topics.isEmpty)
  }

  @Test("Branches are compared by their ends, wherever the cursor is") func branches() throws {
    var run = try run("propose 3 both", "settle", "propose 1 a")
    let fork = run.cursor
    try run.perform(line: "settle")
    #expect(run.compare(branch: 0) == nil)
    run.seek(to: fork)
    for line in ["crash 1", "drop all", "campaign 2", "settle", "propose 2 b", "settle"] { try run.perform(line: line) }
    run.seek(to: 3)
    let comparison = try #require(run.compare(branch: 0))
    #expect(comparison.names == ["main", "branch 1"])
    #expect(comparison.conclusion == "The leaders differ, and 2 of 3 requests end differently.")
    let topics = comparison.topics
    try #require(topics.map(\.heading) == ["They part after event \(fork)", "Who leads", "‘a’", "‘b’", "‘both’"])
    #expect(topics[0].texts[1].hasPrefix("S1 crashes."))
    #expect(topics[1].texts == ["S1 leads term 1.", "S2 leads term 2. S1 is down."])
    #expect(topics[2].texts[0].contains("at index 3"))
    #expect(topics[2].texts[1].hasPrefix("Lost"))
    #expect(topics[3].texts[0] == "Never proposed.")
    #expect(!topics[4].differs)
    #expect(run.compare(branch: 9) == nil)
  }

  @Test("Nested branches part where their histories do") func nested() throws {
    var run = try run("propose 2 a", "tick 5")
    run.seek(to: 30)
    run.apply(.crash(4, .now))
    run.apply(.tick(nil))
    run.seek(to: 31)
    run.apply(.crash(5, .now))
    #expect(run.branches[2].parent == 1)
    #expect(run.compare(branch: 1)?.event == 31)
    #expect(run.compare(branch: 0)?.event == 30)
    run.checkout(0)
    #expect(run.compare(branch: 2)?.event == 30)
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
        let isSame = run.compare(one, other).topics.isEmpty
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
