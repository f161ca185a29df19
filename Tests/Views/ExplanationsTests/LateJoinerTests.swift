import ClusterViewBuilder
import Explanations
import Runs
import Simulation
import Testing

/// Tests the "why not" answers for a member that joined after the leader's latest snapshot.
@Suite("A member that waits for a newer snapshot") struct LateJoinerTests {
  /// S1 has compacted its log, and S4 has joined since. The newer snapshot is waiting for S1's slow disk.
  private let joined = """
    campaign 1
    settle
    propose 1 x
    settle
    snapshot 1
    compact 1
    add 4
    deliver all
    persist 2
    persist 3
    deliver all
    persist 1
    deliver 1>4 MsgApp
    persist 4
    deliver 4>1 MsgAppResp
    """

  @Test("is explained, along with what produces a newer snapshot") func withheld() throws {
    let story = try Story("nodes=3 classic slow-disks", joined)
    let answer = story.run.whyNot(.lag(4))
    #expect(
      answer.headline
        == "S4 has not caught up. It is missing entries 1–3. The snapshot on S1's disk, at index 2, does not list S4 as a member.")
    #expect(
      answer.needs.map(\.text) == [
        "S4 needs a snapshot, because S1 has compacted its log up to index 2"
      ])
    #expect(answer.rule == .snapshots)
    try expectSnapshot(answer, in: story.run)
  }

  @Test("is sent the newer one as soon as the leader hears from it") func ready() throws {
    let story = try Story("nodes=3 classic slow-disks", joined + "\npersist 1")
    let answer = story.run.whyNot(.lag(4))
    #expect(answer.headline == "S4 has not caught up. It is missing entries 1–3.")
    #expect(
      answer.needs.map(\.text) == ["S4 needs a snapshot, because S1 has compacted its log up to index 2"]
        && !answer.obstacles.contains { $0.node == 1 })
    try expectSnapshot(answer, in: story.run)
  }

  @Test("is blocked by the leader's stalled disk") func leaderStalled() throws {
    let story = try Story("nodes=3 classic slow-disks", joined + "\nstall 1 on")
    let answer = story.run.whyNot(.lag(4))
    #expect(answer.obstacles.first?.text == "has a stalled disk (fix: `stall 1 off`)" && answer.advice?.commands.first == "stall 1 off")
  }

  /// Follows the advice, and checks that the new member catches up from a snapshot.
  private func expectSnapshot(_ answer: WhyNot, in start: Run) throws {
    var run = start
    for input in try #require(answer.advice).inputs { run.apply(input) }
    #expect(run.whyNot(.lag(4)).hasHappened && run.cluster.node(4)?.raft?.replica.log.firstIndex ?? 0 > 1)
  }
}
