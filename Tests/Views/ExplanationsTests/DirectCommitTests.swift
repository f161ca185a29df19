import ClusterView
import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("Explanations of direct commits") struct DirectCommitTests {
  private static let appended: String = "fast off; put 3 k v; deliver MsgProp; deliver all from 1"
  private static let acknowledged: String = appended + "; deliver 2>3"
  private static let voted: String = "propose 3 x; deliver all MsgFastProp; deliver all to 3"
  private static let read: String = acknowledged + "; read 1 k; deliver all MsgHeartbeat; deliver all MsgHeartbeatResp"
  private static let transfer: String = "propose 1 a; propose 2 x; deliver all; transfer 3; settle"
  private static let held: String =
    "propose 1 a; propose 2 x; crash 3; deliver all to 2; transfer 3; deliver all to 1; deliver all to 2; deliver MsgProp"
  private static let compaction: String =
    "propose 1 a; propose 2 x; deliver 1>3; deliver 3>1; compact 1; deliver 2>1 MsgFastProp; deliver 1>2 MsgFastVote; settle"
  private static let fullLog: String = "block 2>1 3>1 MsgAppResp; propose 1 aaaaaaaaaaaaaaaaaaaaaaaaa; step 10; put 2 k old; play 200"

  private func story(_ cluster: String, _ lines: String) throws -> Story {
    try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n"))
  }

  private static let events: [(cluster: String, lines: String, text: String)] = [
    ("nodes=5 direct", acknowledged, "at index 2 directly: 3 of 5 voters have acknowledged it (3 needed)"),
    ("nodes=5 direct", voted, "commits ‘x’ at index 2 directly, on the fast track: it has 4 of 5 votes (4 needed)"),
    ("nodes=5 direct", voted, "ignores the copy: it already knows that index 2 is committed"),
    ("nodes=5 direct", read + "; settle", "holds its own read until it knows that index 2 is committed"),
    ("nodes=3 tuned direct", held + "; play 100", "holds S2's handover: it is transferring leadership to S3"),
    ("nodes=3 tuned direct", held + "; campaign 2; deliver MsgVote to 1; isolate 1; play 400", "drops S2's handover"),
    ("nodes=3 tuned direct", compaction, "the leader has already put another value at index 2"),
    ("nodes=3 tuned direct uncommitted=20", fullLog, "discards the votes for index 3"),
  ]

  @Test(arguments: events) func eachStepHasATrueLine(cluster: String, lines: String, text: String) throws {
    let story = try story(cluster, lines)
    _ = try story.line { $0.contains(text) }
    var kinds: [String: Int] = [:]
    let problems = EventClaimTests.falseClaims(inWhole: story.run, kinds: &kinds)
    #expect(problems == [])
  }

  private static let second: GoalSubject = .commit(index: 2, content: nil)
  private static let third: GoalSubject = .commit(index: 3, content: nil)
  private static let questions: [(cluster: String, lines: String, subject: GoalSubject, text: String)] = [
    ("nodes=5 direct", appended, second, "Acknowledgements at S3, for a direct commit: 2 of the 3 needed (S1 and S3)"),
    ("nodes=5 direct", appended + "; crash 1", second, "Waiting is enough"),
    ("nodes=5 direct", appended + "; drop all to 3; deliver all to 1", second, "copies are not resent"),
    ("nodes=5 direct", acknowledged, second, "committed index 2 directly"),
    (
      "nodes=5 direct", "propose 3 x; deliver all MsgFastProp; deliver all MsgFastVote to 3", second, "until it accepts the leader's append"
    ),
    ("nodes=5 direct", "configure 3 direct=off; crash 3; restart 3; tick; settle; " + appended, second, "it runs without direct commits"),
    ("nodes=5 direct", read, .read(1), "S1 holds the read until it knows that index 2 is committed"),
    ("nodes=3 tuned direct", held, third, "S1 holds it until a leader can take it"),
    ("nodes=3 tuned", transfer, .commit(index: 4, content: nil), "The setting `direct` prevents that: a node holds a handover"),
    ("nodes=3 tuned", compaction, third, "The setting `direct` prevents that: the proposer waits"),
    ("nodes=3 tuned prevote", "isolate 2; propose 2 x; play 300", second, "a proposal expires after two election timeouts"),
  ]

  @Test(arguments: questions) func answersNameTheCause(cluster: String, lines: String, subject: GoalSubject, text: String) throws {
    let run = try story(cluster, lines).run
    let answer = run.whyNot(subject)
    let printed = answer.lines.joined(separator: " ")
    #expect(printed.contains(text))
    var witness = AnswerWitness()
    let objection = witness.objection(to: answer, in: run)
    #expect(objection == nil)
  }

  @Test(arguments: [transfer, compaction]) func theAdvisedSettingSavesTheProposal(lines: String) throws {
    let tags = try story("nodes=3 tuned direct", lines).run.cluster.commits.records.map(\.tag)
    #expect(tags.contains("x"))
  }

  @Test func theVotesPaneLeadsWithTheProposersTally() throws {
    var story = try story("nodes=5 direct", Self.appended + "; drop 5>3")
    let open = try #require(story.run.tallies.first)
    #expect(open.title == "index 2" && open.proposer == 3 && open.thresholds.map(\.text) == ["needs 3 acks to commit directly"])
    #expect(open.options[0].marks == [1: .counted, 2: .inFlight, 3: .own, 4: .inFlight, 5: .missing])
    try story.perform("deliver all to 1\ndeliver 4>3")
    let outcomes = story.run.tallies.prefix(2).map(\.outcome)
    #expect(outcomes == [.reached("direct"), .reached("classic")])
  }

  @Test func aCommitByAcknowledgementsIsClassicAndCitesEachVoter() throws {
    let story = try story("nodes=5 direct", Self.acknowledged)
    let line = try story.line { $0.hasPrefix("commits ") }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(line.kind == .classicCommit && why.causes.count == 3)
    #expect(why.statements[0].kind == "committedByAcknowledgements" && why.statements[0].fields["nodes"] == .numbers([1, 2, 3]))
    let commit = try #require(story.run.cluster.commits[2])
    #expect(commit.track == .classic && commit.delaysToCommit == 3 && commit.count?.agreeing == [1, 2, 3])
  }

  @Test func aPaddedCountIsCaught() throws {
    let run = try story("nodes=5 direct", Self.acknowledged).run
    let event = Transition(
      run: run, record: try #require(run.record(of: run.cursor)), before: run.at(run.cursor - 1).cluster, after: run.cluster)
    let quorums: [[NodeID]] = [[1, 2, 3], [1, 3, 4], [1, 3]]
    let counts = quorums.map { QuorumCount(incoming: QuorumCount.Half(voters: [1, 2, 3, 4, 5], agreeing: $0, needed: 3)) }
    let results = counts.map { event.holds(Decision.committedByAcknowledgements(from: 1, to: 2, count: $0), of: 3) }
    #expect(results == [true, false, false])
  }
}
