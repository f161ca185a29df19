import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

/// Each solution that a "why not" answer suggests must reach the goal, even if that requires future messages, a new leader or waiting.
@Suite("Suggested solutions reach the goal") struct WhyNotEndTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var cluster = "nodes=3 classic"
    let lines: String
    let subject: GoalSubject
    /// Phrases that must appear in the answer. The phrases in `absent` must not appear.
    var present: [String] = []
    var absent: [String] = []
    var testDescription: String { "\(cluster); \(lines): \(subject)" }
  }

  static let cases = [
    // There is no leader yet, but the messages in flight elect one.
    Case(lines: "campaign 1", subject: .commit(index: 1, content: nil)),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1", subject: .commit(index: 1, content: nil), absent: ["has started an election"]
    ),
    Case(
      cluster: "nodes=3 classic prevote", lines: "campaign 1", subject: .elect(1), present: ["S1 is elected"],
      absent: ["has started an election"]),
    Case(cluster: "nodes=5 fast", lines: "campaign 1", subject: .fastTrack),
    Case(lines: "campaign 1", subject: .lag(2)),
    Case(
      lines: "campaign 1; settle; crash 1; read 2 k; tick 10; drop all; campaign 2", subject: .read(1),
      present: ["Waiting is enough"]),
    Case(
      lines: "campaign 1; settle; propose 1 a; drop all; crash 1", subject: .commit(index: 2, content: nil),
      present: ["a no-op commits at index 2, instead of ‘a’"], absent: ["Waiting is enough"]),
    // The goal is not reached if a different value commits at the index.
    Case(
      lines: "campaign 1; settle; isolate 1; propose 1 x", subject: .commit(index: 2, content: nil),
      present: ["a no-op commits at index 2, instead of ‘x’", "Run `reconnect 1"],
      absent: ["Waiting is enough"]),
    Case(
      cluster: "nodes=5 fast", lines: "campaign 1; settle; propose 1 a; deliver 1>2 MsgApp; cut 1 3; cut 1 4; cut 1 5",
      subject: .commit(index: 2, content: nil), present: ["instead of ‘a’"], absent: ["Waiting is enough"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; drop all; campaign 2; deliver 2>3", subject: .commit(index: 2, content: nil),
      present: ["instead of ‘x’"]),
    // Entries in flight can bring a node's log up to date, so that it wins an election or completes a leadership transfer.
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp", subject: .elect(3),
      present: ["Run `transfer 3`"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp; crash 1", subject: .elect(3),
      present: ["Waiting is enough"]),
    Case(
      lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp; transfer 3", subject: .elect(3),
      present: ["S1 is transferring leadership to S3", "S3: MsgApp #14 from S1 to S3 (‘x’ at index 2) is in flight"]),
    // A solution includes all the queued disk writes that it needs.
    Case(
      cluster: "nodes=3 classic slow-disks", lines: "campaign 1; settle; propose 1 x; deliver 1>2 MsgApp", subject: .elect(2),
      present: ["S2 has not written ‘x’ at index 2 to disk yet", "Run `campaign 2` and `step"]),
    // A timeout can elect a leader too.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; campaign 3; deliver 3>2 MsgVote; deliver 3>1 MsgVote",
      subject: .elect(3), present: ["Waiting is enough"]),
    // A suggested solution must reach the goal, not just make progress towards it.
    Case(
      lines: "campaign 1; settle; cut 1 3; propose 1 a; propose 1 b; mend 1 3", subject: .lag(3),
      present: ["S3 catches up with S1 through index 3"]
    ),
    Case(
      cluster: "nodes=1 classic learners=1 slow-disks", lines: "campaign 1; settle; propose 1 b; read 2 k", subject: .read(1),
      present: ["S2 answers that ‘k’ has no value"], absent: ["catches up"]),
    Case(
      lines: "campaign 1; settle; read 2 k; deliver 2>1 MsgReadIndex; campaign 2", subject: .read(1),
      present: ["S2 is in term 2, which is later than term 1"]),
    Case(lines: "campaign 1; settle; cut 1 2; read 2 k", subject: .read(1), present: ["from S2 to S1 is cut"]),
    Case(lines: "campaign 1; settle; read 2 k; drop all", subject: .read(1), present: ["Waiting is enough"]),
    // Delivering one message can trigger another that helps to reach the goal.
    Case(
      cluster: "nodes=3 classic checkquorum", lines: "campaign 1; settle; tick 1; campaign 3", subject: .elect(3),
      present: ["Waiting is enough"]),
    // The answer takes into account the fast commits that a node knows of.
    Case(
      cluster: "nodes=3 fast",
      lines:
        "campaign 1; settle; propose 3 x; deliver 3>1 MsgFastProp; deliver 3>2 MsgFastProp; deliver 3>1 MsgFastVote; deliver "
        + "2>1 MsgFastVote; "
        + "deliver 1>2 MsgApp; deliver 1>2 MsgApp; deliver 2>1 MsgAppResp",
      subject: .lag(2), absent: ["has not caught up"]),
    Case(
      lines: "campaign 1; settle; cut 3>1; propose 1 x; deliver 1>3 MsgApp", subject: .lag(3),
      present: ["S1 has not received its acknowledgement", "link from S3 to S1 is cut"], absent: ["between"]),
  ]

  @Test(
    "The advice works, and the answer names what is in the way",
    arguments: cases + lookaheadCases + silenceCases + adviceCases + predictionCases + causeCases
  )
  func ends(_ example: Case) throws {
    let run = try Story(example.cluster, example.lines.replacingOccurrences(of: "; ", with: "\n")).run
    let answer = run.whyNot(example.subject)
    let text = answer.lines.joined(separator: "\n")
    var witness = AnswerWitness()
    #expect(witness.objection(to: answer, in: run) == nil, "\(text)")

    #expect(ClaimTests.incompleteness(of: answer, in: run) == nil, "\(text)")
    for words in example.present { #expect(text.contains(words), "\(words)") }
    for words in example.absent { #expect(!text.contains(words), "\(text)") }
  }

  @Test("Every answer holds in random runs") func random() {
    var witness = AnswerWitness()
    // Seed 196 covers the case in which a voter is about to learn which node is the leader.
    for seed in [196] + Seeds.range(usual: 4, sample: 0) {
      var settings = RandomInputs.settings(seed: seed)
      (settings.hasSlowDisks, settings.checkQuorum, settings.preVote) = (seed % 3 == 0, seed % 3 == 1, seed % 5 == 1)
      var run = Run(settings: settings)
      var inputs = RandomInputs(seed: seed)
      for event in 1...120 {
        run.apply(event % 17 == 0 ? .read(node: NodeID(1 + event % 3), key: "k") : inputs.next(run.cluster))
        guard event % 12 == 0 else { continue }
        let subject = Self.subject(event / 12, in: run.cluster)
        guard let problem = witness.objection(to: run.whyNot(subject), in: run) else { continue }
        Issue.record("seed \(seed), event \(run.cursor), \(subject): \(problem)\n\(run.whyNot(subject).lines.joined(separator: "\n"))")
      }
    }
    #expect(witness.counts["advice", default: 0] > 5 && witness.counts["waits", default: 0] > 0, "\(witness.counts)")
  }

  private static func subject(_ turn: Int, in cluster: Cluster) -> GoalSubject {
    let node = NodeID(1 + turn % cluster.nodes.count)
    switch turn % 5 {
    case 0: return .commit(index: cluster.commits.lastIndex + 1, content: nil)
    case 1: return .elect(node)
    case 2 where cluster.settings.fastPath: return .fastTrack
    case 3: return .read(max(1, cluster.readCount))
    default: return .lag(node)
    }
  }
}
