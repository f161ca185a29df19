import ClusterView
import Narration
import Raft
import Runs
import Simulation
import Testing

@testable import ClusterViewBuilder
@testable import Explanations

/// A rule is cited only if it decided the outcome, and the screen asks only for what can still happen.
@Suite("Rules, causes and thresholds") struct CitationTests {
  private static func run(_ cluster: String, _ lines: String) throws -> Run {
    try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n")).run
  }

  @Test(
    "An event's line cites the rule that decided it, or none",
    arguments: [
      ("nodes=3 fast", "campaign 1", "does not campaign", Rule?.none),
      ("nodes=3 fast", "forget-leader 1", "has no leader to forget", nil),
      ("nodes=3 fast", "propose 1 x; settle", "learns from S1", .commitIndex),
      ("nodes=3 fast", "propose 2 x; settle", "on the fast track", .r15),
      ("nodes=3 classic", "crash 1; play 60", "campaigns for", .electionTimeout),
      ("nodes=3 classic checkquorum", "isolate 1; tick 20", "steps down", .checkQuorum),
    ])
  func event(cluster: String, lines: String, words: String, rule: Rule?) throws {
    let run = try Self.run(cluster, lines)
    let line = try #require(run.lines(of: 1...run.cursor).last { $0.text.contains(words) })
    #expect(line.rule == rule, "\(line.text)")
  }

  @Test(
    "A why-not answer cites the rule that stands in the way",
    arguments: [
      ("nodes=3 classic checkquorum", "tick", GoalSubject.elect(2), Rule.leaderLease),
      ("nodes=3 classic", "isolate 2; propose 1 x; settle; tick; heal", .elect(2), .electionRestriction),
      ("nodes=3 fast", "remove 3", .commit(index: 2, content: nil), .r6),
    ])
  func question(cluster: String, lines: String, subject: GoalSubject, rule: Rule) throws {
    #expect(try Self.run(cluster, lines).whyNot(subject).rule == rule)
  }

  @Test("A lost message names the fault that stopped it", arguments: [("cut 1>2", true), ("block 1>2 MsgApp", false)])
  func loss(fault: String, isCut: Bool) throws {
    let run = try Self.run("nodes=3 classic", "block 1>2 MsgApp; heal; \(fault); propose 1 x; tick 2")
    let line = try #require(run.lines(of: 1...run.cursor).first { $0.text.hasPrefix("MsgApp #") })
    let link = Link(from: 1, to: 2)
    let claims = try #require(run.explainWhy(event: line.event, part: line.part)).claims
    #expect(claims.contains(.afterwards(.fault(fault: isCut ? .cut(link) : .blocked(link, .append)))))
    #expect(line.text.hasSuffix(isCut ? "the link is cut" : "the link blocks MsgApp"))
  }

  @Test("A proposal that leaves out a removed node names its receivers") func receivers() throws {
    let run = try Self.run("nodes=4 fast", "remove 4; settle; propose 2 x")
    #expect(run.lines(of: run.cursor)[1].text == "proposes ‘x’ for index 4 to S1 and S3")
  }

  @Test("A leader with a successor is not called the leader") func staleLeader() throws {
    let run = try Self.run(
      "nodes=5 classic", "propose 1 x; partition 1 2; campaign 3; deliver all MsgVote; deliver all MsgVoteResp; deliver 1>2")
    let why = try #require(run.explainWhy(event: run.cursor))
    #expect(why.claims.contains(.replaced(node: 1, by: 3, term: 2)) && why.paragraph.hasPrefix("S1 was the leader of term 1"))
  }

  @Test("A proposal at a node without a leader is explained in the headline and the diagram", arguments: ["fast on", "fast off"])
  func dropped(setting: String) throws {
    let run = try Self.run("nodes=3 fast", "fast off; \(setting == "fast on" ? "fast on; " : "")campaign 2; propose 2 x")
    let view = run.clusterView()
    #expect(run.lines(of: run.cursor).map(\.kind) == [.neutral, .refused])
    #expect(run.latestNews?.headline.lead == "‘x’ is lost: S2 dropped it: it knew no leader.")
    #expect(view.sequence.compactMap(\.note).last?.text == "S2 has no leader for ‘x’")
  }

  @Test("The diagram shows a wipe, and a changed partition is not called healed") func notes() throws {
    let run = try Self.run("nodes=3 classic", "partition 1; reconnect 1 2; cut 2 3; crash 3; wipe 3")
    let notes = run.messageHistory(from: 1).notes.suffix(4).map(\.text)
    #expect(notes.contains("restored: S1-S2") && notes.last == "S3's disk is wiped", "\(notes)")
  }

  @Test("Waiting is not called enough if it only commits a no-op") func waiting() throws {
    let answer = try Self.run("nodes=3 classic", "crash 1; propose 2 x; drop all").whyNot(.commit(index: 2, content: nil))
    #expect(answer.outlook == "If you only wait, a no-op commits at index 2.")
    #expect(answer.advice?.result.result == .commits(2, .noop, nil))
  }

  @Test("A voter with a stalled disk is not expected to grant its vote") func stalledVoter() throws {
    let claims = try Self.run("nodes=3 classic slow-disks", "stall 3 on").whyNot(.elect(2)).claims.map(\.predicted)
    let granting: [NodeID] = claims.compactMap { if case .wouldVote(let node, let vote) = $0, vote.refusal == nil { node } else { nil } }
    #expect(granting == [1])
  }

  @Test("A lease that has not begun is not given as a present reason") func laterLease() throws {
    let lines = "transfer 2; deliver 1>2; deliver all MsgVote"
    let claims = try Self.run("nodes=3 classic checkquorum", lines).whyNot(.elect(3)).claims.map(\.predicted)
    #expect(!claims.contains { if case .lease(2, _, _) = $0 { true } else { false } })
    #expect(claims.contains { if case .wouldVote(2, let vote) = $0 { vote.refusal?.rule == .leaderLease } else { false } })
  }

  @Test("Split votes no longer ask for a fast quorum") func split() throws {
    let lines = "contend 2 x 3 y; deliver 2>4; deliver 3>5; deliver 2>1 MsgFastVote; deliver 3>1 MsgFastVote; deliver 4>1"
    func effects(_ lines: String) throws -> [String]? {
      try Self.run("nodes=5 fast", lines).clusterView().tallies.first?.thresholds.map(\.effect)
    }
    #expect(try effects(lines) == ["choose a value", "commit fast"])
    #expect(try effects(lines + "; deliver 5>1") == ["choose a value"])
  }

  @Test("A candidate in a joint configuration is not told that one majority is enough") func jointElection() throws {
    let report = try #require(Self.run("nodes=3 fast", "joint add 4 remove 3 explicit; settle; campaign 2").recovery())
    #expect(report.isJoint && report.headline.hasSuffix("a majority of both the old and the new voters"))
  }
}
