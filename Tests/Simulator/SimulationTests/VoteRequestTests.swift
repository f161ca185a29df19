import Raft
import Runs
import Simulation
import Testing

/// Tests rule R18 with a candidate that crashes after starting a campaign but before persisting it.
@Suite("Vote requests and slow disks") struct VoteRequestTests {
  /// Returns a run in which S1 and S3 have committed x at index 2, while S2 has it only in memory.
  private func committed(_ mode: String) throws -> Run {
    let text = """
      # A cluster with slow disks
      cluster nodes=3 seed=1 \(mode) slow-disks
      campaign 1
      settle
      propose 1 x
      deliver 1>2 MsgApp
      deliver 1>3 MsgApp
      persist 3
      persist 1
      deliver 3>1 MsgAppResp
      expect committed 2 x
      """
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "committed", rules: .current), file: "committed")
    guard case .passed = runner.runToEnd() else {
      Issue.record("\(String(describing: runner.outcome))")
      return runner.run
    }
    return runner.run
  }

  private func perform(_ lines: String..., on run: inout Run) throws {
    for line in lines { try run.perform(line: line) }
  }

  @Test("a request is sent once the log that it advertises is on disk", arguments: ["classic", "fast"])
  func waits(mode: String) throws {
    var run = try committed(mode)
    try perform("campaign 2", "expect messages 0 MsgVote from 2", "persist 2", "expect messages 0 MsgVote from 2", on: &run)
    // The first write stored x. This second write persists the candidate's new term and vote.
    try perform("persist 2", "expect messages 2 MsgVote from 2", on: &run)
    #expect(run.cluster.violations.isEmpty)
  }

  @Test("a candidate that crashes before the write has sent no request, and is rejected in the same term", arguments: ["classic", "fast"])
  func forgets(mode: String) throws {
    var run = try committed(mode)
    try perform("campaign 2", "crash 2", "restart 2", "campaign 2", on: &run)
    while run.cluster.node(2)?.waitingWrites.isEmpty == false { try perform("persist 2", on: &run) }
    try perform("deliver 2>3 MsgVote", "persist 3", "deliver 3>2 MsgVoteResp", "expect role 2 candidate", on: &run)
    #expect(run.cluster.violations.isEmpty)
    try goOn(&run)
  }

  @Test("a candidate that crashes after the write remembers its term, so an earlier grant elects no one", arguments: ["classic", "fast"])
  func remembers(mode: String) throws {
    var run = try committed(mode)
    try perform("campaign 2", "persist 2", "persist 2", "deliver 2>3 MsgVote", "persist 3", "crash 2", "restart 2", on: &run)
    #expect(run.cluster.node(2)?.raft?.basicStatus.hardState.term == 2)
    try perform("deliver 3>2 MsgVoteResp", "expect role 2 follower", "campaign 2", on: &run)
    #expect(run.cluster.node(2)?.raft?.basicStatus.hardState.term == 3)
    try goOn(&run)
  }

  private func goOn(_ run: inout Run) throws {
    try perform("settle", "campaign 1", "settle", "put 3 end reached", "settle", "read 2 end", "settle", on: &run)
    try perform("expect read 2 end reached", "expect committed 2 x at all", on: &run)
    #expect(run.cluster.violations.isEmpty)
  }
}
