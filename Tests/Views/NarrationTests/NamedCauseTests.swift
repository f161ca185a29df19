import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import Testing

@Suite("The causes of the usual demos") struct NamedCauseTests {
  private func lifeText(of name: String, in run: Run) throws -> String {
    try #require(run.requestID(named: name).flatMap(run.life)).lines.map(\.plainText).joined(separator: "\n")
  }

  @Test(arguments: [3, 5, 7]) func votesThatOnlyAProposerCountedAreNotMissing(seed: Int) throws {
    let run = try Run("nodes=5 seed=\(seed) recommended rules=0.11", "contend 2 x 3 y; deliver all; crash 1; wait 100ms")
    let reasons = run.results(0..<2).flatMap(\.reasons)
    #expect(reasons.contains { $0.contains("a collision split the votes") }, "\(reasons)")
    #expect(!reasons.contains { $0.contains("no vote came") }, "\(reasons)")
  }

  @Test(arguments: [
    ("slow 4 300; slow 5 300; ", "", "S4 and S5 were slow"),
    ("crash 5; slow 4 300; ", "", "S4 was slow"),
    ("", "drop 2>4; drop 2>5; ", "messages with S4 and S5 were dropped"),
    ("", "hold 2>4; drop 2>5; ", "messages with S4 were held, and messages with S5 were dropped"),
  ])
  func aFallBackNamesTheActionWithoutWhichItIsFast(before: String, after: String, cause: String) throws {
    let script = before + "propose 2 x; " + after + "play 200 until committed any x"
    #expect(try Run("nodes=5 fast", script).results(0..<1)[0].reasons[0].contains(cause))
    let unhindered = script.replacing(/(slow|drop|hold) [^;]*;\s/, with: "")
    #expect(try Run("nodes=5 fast", unhindered).cluster.commits[2]?.track == .fast)
  }

  @Test func aRivalInTheMinorityIsNotBlamed() throws {
    let run = try Run("nodes=5 fast", "partition 1 2 | 3 4 5; propose 1 x; propose 3 y; play until committed 2 y at 3")
    let text = try lifeText(of: "y", in: run)
    #expect(text.contains("it waits for a new leader, because S1 is cut off from the majority (the longest wait)"))
    #expect(!text.contains("‘x’"))
  }

  @Test func aLeaderThatNeverCameIsNotWaitedFor() throws {
    let text = try lifeText(of: "y", in: Run("nodes=5 fast", "partition 1 2 | 3 4 5; propose 3 y; play 25; heal; settle"))
    #expect(text.contains("S1 is cut off from the majority"))
    #expect(!text.contains("new leader"))
  }

  @Test func electionsBeyondAPartitionAreNoDelays() throws {
    let run = try Run("nodes=5 fast", "crash 5; partition 1 2 | 3 4 5; propose 1 x; step 300")
    #expect(run.results(0..<1)[0].delayCount == 2)
  }

  @Test(arguments: [
    ("nodes=3 classic slow-disks", "propose 1 x", "crash 1", "S1 had not written ‘x’ to disk."),
    ("nodes=5 fast", "crash 1; campaign 2; campaign 3; deliver 2>4", "deliver 3>5", "The vote in term 2 is split."),
    ("nodes=5 fast slow-disks", "stall 3 on; propose 2 x", "deliver 2>3", "S2 and S3 have yet to write ‘x’ to disk"),
    ("nodes=5 fast", "add 6", "settle", "A majority is now 4 of 6 voters, and a fast quorum 5."),
    ("nodes=5 fast", "", "propose 2 \"one\\ntwo\"", "‘one two’"),
    ("nodes=3 fast", "isolate 3; remove 3; play 150; heal", "play until leader none", "from S3, which does not know that it was removed"),
  ])
  func news(cluster: String, start: String, step: String, phrase: String) throws {
    var run = try Run(cluster, start)
    let event = run.cursor
    try run.perform(lines: step)
    let item = try #require(run.news(since: event)).lead
    #expect(([item.sentence] + item.reasons).joined().contains(phrase))
  }

  @Test(arguments: [
    ("nodes=3 classic", "lie 1; lie 2; propose 1 x to 2; deliver 2>1; drop all; crash all; restart all", 2, "the disks of S1 and S2 lied"),
    ("nodes=5 classic", "propose 2 x; step 1; campaign 4; step 4; isolate 1; step 6", 2, "is lost: index 2 went to S4's no-op"),
    ("nodes=3 fast", "isolate 3; remove 3; play 150; heal; play until leader none", 4, "is no longer a member"),
  ])
  func whyNot(cluster: String, script: String, index: Int, phrase: String) throws {
    #expect(try Run(cluster, script).whyNot(.commit(index: LogIndex(index), content: nil)).lines.joined().contains(phrase))
  }

  @Test(arguments: [
    ("fast", "campaign 2; campaign 3; deliver 2>4; deliver 3>5; crash 1", "split-vote"),
    ("recommended", "contend 2 x 4 y; settle", "moved"),
  ])
  func happening(mode: String, script: String, word: String) throws {
    var run = try Run("nodes=5 " + mode, "")
    #expect(throws: CommandFailure.self) { try run.perform(line: "expect " + word) }
    try run.perform(lines: script + "; expect " + word)
  }

  @Test func branchesThatKeepAValueAndLeaveItBehindDiffer() throws {
    var run = try Run("nodes=5 fast", "propose 2 x to 3; crash 1")
    let fork = run.cursor
    try run.perform(lines: "campaign 2 with 3 4")
    run.seek(to: fork)
    try run.perform(lines: "restart 1; campaign 4 with 1 5")
    #expect(run.compare(branch: 0)?.conclusion == "The leaders differ, and the only request ends differently.")
  }

  @Test func branchesThatCommitAValueByDifferentRoutesEndAlike() throws {
    var run = try Run("nodes=5 fast", "propose 2 x")
    let fork = run.cursor
    try run.perform(lines: "settle")
    run.seek(to: fork)
    try run.perform(lines: "crash 4; crash 5; settle")
    #expect(run.compare(branch: 0)?.conclusion == "S1 leads in both, and every request ends alike.")
  }
}
