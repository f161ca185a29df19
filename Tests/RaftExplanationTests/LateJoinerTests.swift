import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// What `W` says of a member that joined after the leader's latest snapshot was taken, and what it offers does help.
@Suite("A member that waits for a newer snapshot") struct LateJoinerTests {
  /// S1 has cut its log, and S4 has joined since. The newer snapshot waits for the slow disk of S1.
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

  @Test("is told why the snapshot is kept from it, and what brings a newer one") func withheld() throws {
    let story = try Story("nodes=3 classic slow-disks", joined)
    let answer = story.run.whyNot(.lag(4))
    #expect(answer.headline == "S4 waits for a newer snapshot: it joined after the one at 2 was taken")
    #expect(
      answer.needs.map(\.text) == [
        "S1 has cut its log up to 2, and keeps the snapshot from S4, which is no member in it and would refuse it"
      ])
    #expect(
      answer.obstacles.map(\.text) == ["has a newer snapshot ready, at 3, and may use it once its disk has written that 3 is committed"])
    #expect(answer.opening == [.persist(1), .tick(1)] && answer.rule == .snapshots)
    try expectSnapshot(answer, in: story.run)
  }

  @Test("is sent the newer one as soon as the leader hears from it") func ready() throws {
    let story = try Story("nodes=3 classic slow-disks", joined + "\npersist 1")
    let answer = story.run.whyNot(.lag(4))
    #expect(answer.headline == "S4 lags, and S1 sends it the snapshot at 3 as soon as it hears from it")
    #expect(answer.needs.map(\.text) == ["S1 has cut its log up to 2, and S4 lacks entries of that"] && answer.obstacles.isEmpty)
    #expect(answer.opening == [.tick(1)])
    try expectSnapshot(answer, in: story.run)
  }

  @Test("is told of the leader's stalled disk, which keeps the newer one back") func leaderStalled() throws {
    let story = try Story("nodes=3 classic slow-disks", joined + "\nstall 1 on")
    let answer = story.run.whyNot(.lag(4))
    #expect(answer.obstacles.last?.text.hasSuffix("is committed; the disk is stalled (stall 1 off lets it go on)") == true)
    #expect(answer.ways.isEmpty && answer.opening.isEmpty)
  }

  /// Does what the answer offers first: the newcomer gets the snapshot, and what follows it.
  private func expectSnapshot(_ answer: WhyNot, in start: Run) throws {
    var run = start
    for input in answer.opening { run.act(input) }
    run.carryOut(try #require(answer.ways.first))
    #expect(run.whyNot(.lag(4)).hasHappened && run.cluster.node(4)?.raft?.replica.log.firstIndex ?? 0 > 1)
  }
}
