import ClusterView
import Lessons
import Raft
import Runs
import Simulation
import Testing

@Suite("What a lesson writes on the cluster") struct LessonReadoutTests {
  private func play(_ settings: String, _ body: String) throws -> LessonPlayback {
    let opening = "# T\nteaches t\ncluster nodes=3 \(settings)\npage P\ncampaign 1\nsettle\nexpect leader 1\n"
    return try LessonPlayback(Lesson.parse(opening + body.replacing("; ", with: "\n"), file: "l", rules: .current), file: "l")
  }

  private func lines(_ settings: String, _ body: String) throws -> [String] {
    let playback = try play(settings, body)
    return playback.stops[0].readouts?.lines(in: playback.run) ?? []
  }

  @Test(arguments: [
    ("classic", "propose 1 x; drop all; campaign 2; deliver all; deliver all; | It wins.", "Votes for S2: S2 S3; against: S1"),
    ("classic", "propose 2 x; settle; | {3|delays}", "Committed after 3 message delays"),
    ("classic", "propose 1 x; point messages; show contents; | Hello.", "Preceding entry: index 1, term 1"),
    ("classic", "learner 4; settle; | {S4|members learners}", "Voters: S1 S2 S3; learners: S4"),
    ("classic", "latency 1-3 50; show latency; | Hello.", "S1 to S2: 10 ms; to S3: 50 ms"),
    ("classic", "read 2 k; | A client reads.", "A client reads ‘k’ at S2"),
    ("fast", "| {3|quorum fast}", "Quorums: classic 2 of 3, fast 3 of 3"),
    (
      "fast", "propose 2 x; deliver all MsgFastProp; deliver all MsgFastVote; show commits; | Hi.", "S1's commit indexes: fast 2, classic 1"
    ),
  ])
  func readoutsFollowTheRun(settings: String, body: String, expected: String) throws { #expect(try lines(settings, body) == [expected]) }

  @Test func aReadoutDoesNotAnswerTheQuestion() throws {
    #expect(try lines("fast", "? quorum fast: Is it {2|quorum classic}?; - 2; + 3; | No.").isEmpty)
  }

  @Test(arguments: ["timed-leases", "checkquorum lease-reads"]) func aLeaseLastsAsLongAsItsReadoutSays(setting: String) throws {
    let isolation = "put 1 k v; settle; tick; deliver all; deliver all; isolate 1; "
    let line = try #require(try lines("classic " + setting, isolation + "| A lease.").first)
    let ticks = try #require(line.split(separator: " ").compactMap { Int($0) }.first)
    for (wait, answerCount) in [(ticks - 1, 1), (ticks, 0)] {
      let playback = try play("classic " + setting, isolation + "tick \(wait); read 1 k; | Hello.")
      #expect(playback.run.cluster.readAnswers.count == answerCount)
    }
  }

  @Test func onlyALinkThatDeliversNothingIsMarkedAsLosing() throws {
    let stop = try play("classic", "propose 1 x; deliver 1>2; deliver 2>1; drop all; | One is lost.").stops[0]
    #expect(stop.linkMarks.map(\.link) == [NodeLink(from: 1, to: 3)])
  }
}
