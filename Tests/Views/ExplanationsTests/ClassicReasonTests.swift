import Raft
import Runs
import Simulation
import Testing

/// Tests the explanations of commits from older terms, joint configurations, log conflicts and lost elections.
@Suite("Explanations of classic Raft") struct ClassicReasonTests {
  private func run(_ cluster: String, _ lines: String) throws -> Run {
    let scenario = try Scenario.parse("# A test\ncluster \(cluster)\n", file: "test", rules: .current)
    var run = Run(settings: scenario.settings)
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
    return run
  }

  /// The text of every line in the event log, in order.
  private func texts(_ run: Run) -> [String] { (1...run.cursor).flatMap { run.lines(of: $0).map(\.text) } }

  // MARK: - Figure 8

  private let figure8 = """
    campaign 1
    settle
    propose 1 x
    drop all
    crash 1
    restart 1
    campaign 1
    deliver 1>2 MsgVote
    deliver 2>1 MsgVoteResp
    deliver 1>2 MsgApp
    deliver 2>1 MsgAppResp
    deliver 1>2 MsgApp 2
    deliver 2>1 MsgAppResp
    """

  @Test("Figure 8: an entry from an older term commits only along with one from the leader's term") func olderTerm() throws {
    let answer = try run("nodes=3 classic message=0", figure8).whyNot(.commit(index: 2, content: nil))
    #expect(!answer.hasHappened && answer.rule == .commitRule)
    #expect(
      answer.headline
        == "Index 2 is not committed. The entry at index 2 is from term 1, and a leader counts replicas only for entries of its own term, "
        + "so S1 will treat it as committed once index 3 commits.")
    #expect(answer.needs.map(\.text) == ["Acknowledgements of index 3: 1 of the 2 needed (S1)"])
    #expect(!answer.lines.contains { $0.hasSuffix("enough") || $0.contains("fast") })
    // Check that the suggested solution really commits the entry.
    var after = try run("nodes=3 classic message=0", figure8)
    for input in try #require(answer.advice).inputs { after.apply(input) }
    #expect(after.cluster.commits[2]?.tag == "x" && after.cluster.commits[3] != nil)
  }

  @Test("Figure 8 with five nodes and several older entries on a majority") func olderTerms() throws {
    let run = try run(
      "nodes=5 classic message=0",
      """
      campaign 1
      settle
      propose 1 x
      propose 1 y
      drop all
      crash 1
      restart 1
      campaign 1
      deliver all MsgVote
      deliver all MsgVoteResp
      deliver 1>2 MsgApp
      deliver 2>1 MsgAppResp
      deliver 1>3 MsgApp
      deliver 3>1 MsgAppResp
      deliver 1>2 MsgApp 2
      deliver 2>1 MsgAppResp
      deliver 1>3 MsgApp 2
      deliver 3>1 MsgAppResp
      """)
    for index: LogIndex in [2, 3] {
      let answer = run.whyNot(.commit(index: index, content: nil))
      #expect(answer.headline.contains("once index 4 commits"), "\(answer.headline)")
      #expect(answer.needs[0].text.contains("Acknowledgements of index 4"))
      #expect(answer.needs[0].nodes.count < answer.needs[0].needed)
    }
  }

  @Test("An entry from the leader's term is counted directly, with no mention of the fast track") func ownTerm() throws {
    let run = try run("nodes=3 classic", "campaign 1\nsettle\npropose 1 x")
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(answer.headline == "Index 2 is not committed." && answer.rule == .commitRule)
    #expect(answer.needs.map(\.text) == ["Acknowledgements of index 2: 1 of the 2 needed (S1)"])
  }

  // MARK: - Joint configurations

  private let joint = """
    campaign 1
    settle
    joint add 4 add 5 add 6 remove 2 remove 3 explicit
    settle
    """

  @Test("A leader in a joint configuration steps down if either half lacks a quorum") func quorumLost() throws {
    let run = try run("nodes=3 classic checkquorum", joint + "\ncut 1-5 1-6\nplay 200")
    let line = try #require(texts(run).first { $0.hasPrefix("loses its quorum") })
    #expect(line == "loses its quorum: it has heard from 2 of the 4 new voters (3 needed), 3 of the 3 old voters (2 needed)")
    let event = try #require((1...run.cursor).first { event in run.lines(of: event).contains { $0.text == line } })
    let part = try #require(run.lines(of: event).firstIndex { $0.text == line })
    let why = try #require(run.explainWhy(event: event, part: part))
    #expect(why.arithmetic == ["2 < 3 (new voters)", "3 ≥ 2 (old voters)"])
  }

  @Test("A candidate in a joint configuration needs a quorum in each half") func jointElection() throws {
    let run = try run(
      "nodes=3 classic", joint + "\ncrash 1\ncampaign 4\ndeliver all MsgVote\ndeliver 5>4 MsgVoteResp\ndeliver 6>4 MsgVoteResp")
    let text = try #require(texts(run).last { $0.hasPrefix("counts S6's") })
    #expect(
      text
        == "counts S6's vote: new voters: 3 for, 0 against, 3 needed; old voters: 0 for, 0 against, 2 needed; it needs a majority of both")
    let why = try #require(run.explainWhy(event: run.cursor, part: 1))
    #expect(why.paragraph.contains("S4 needs 2 more votes from the old voters."))
    #expect(why.arithmetic == ["3 ≥ 3 (new voters)", "0 < 2 (old voters)"])
    #expect(run.cluster.node(4)?.raft?.basicStatus.softState.role == .candidate)
  }

  @Test("An index without a proposal is reported once, and no node is blamed") func nothingProposed() throws {
    let answer = try run("nodes=3 classic", joint).whyNot(.commit(index: 9, content: nil))
    #expect(answer.needs.map(\.text) == ["S1 has no entry at index 9 yet"] && answer.obstacles.isEmpty)
  }

  @Test("A commit in a joint configuration names both quorums") func jointCommit() throws {
    let run = try run("nodes=3 classic", joint + "\npropose 1 x\nsettle")
    let text = try #require(texts(run).last { $0.hasPrefix("commits ‘x’") })
    #expect(text.contains("3 of 4 new voters have acknowledged it (3 needed)"), "\(text)")
    #expect(text.contains("of 3 old voters have acknowledged it (2 needed)"), "\(text)")
  }

  // MARK: - Lost elections and conflicts

  @Test("With four nodes, two refusals lose the election") func defeat() throws {
    let run = try run(
      "nodes=4 classic",
      """
      campaign 1
      settle
      isolate 4
      propose 1 x
      settle
      heal
      crash 1
      campaign 4
      deliver all MsgVote
      deliver 2>4 MsgVoteResp
      deliver 3>4 MsgVoteResp
      """)
    let event = run.cursor
    let part = try #require(run.lines(of: event).firstIndex { $0.text.hasPrefix("counts S3's refusal") })
    let why = try #require(run.explainWhy(event: event, part: part))
    #expect(why.paragraph.hasPrefix("Too many voters have refused, so the election is lost."), "\(why.paragraph)")
    #expect(run.cluster.node(4)?.raft?.basicStatus.softState.role == .follower)
  }

  @Test("Entries that a new leader overwrites are listed with their term") func conflict() throws {
    let run = try run(
      "nodes=3 classic",
      """
      campaign 1
      settle
      isolate 1
      propose 1 lost1
      propose 1 lost2
      campaign 2
      settle
      propose 2 kept
      settle
      heal
      settle
      """)
    let text = try #require(texts(run).last { $0.hasPrefix("discards ") })
    #expect(text == "discards ‘lost1’ and ‘lost2’ at indexes 2–3 (term 1): S2, the leader, has different entries there")
    #expect(run.cluster.violations.isEmpty)
  }

  @Test("No truncation is reported if logs only grow") func noConflict() throws {
    let run = try run("nodes=3 classic", "campaign 1\nsettle\npropose 1 x\npropose 2 y\nsettle")
    #expect(!texts(run).contains { $0.hasPrefix("discards ") })
  }

  @Test("On the fast track, an entry that only gets a new term is not reported as truncated") func restamped() throws {
    let run = try run(
      "nodes=3 fast",
      """
      campaign 1
      settle
      propose 1 x
      deliver 1>2 MsgApp
      crash 1
      campaign 2
      deliver 2>3 MsgVote
      deliver 3>2 MsgVoteResp
      restart 1
      settle
      """)
    #expect(!texts(run).contains { $0.hasPrefix("discards ") })
    #expect(run.cluster.commits[2]?.tag == "x")
  }

  @Test("A fast track that waits for the leader's no-op cites rule R3, not the membership rule") func closedByNoop() throws {
    let run = try run("nodes=3 fast", "campaign 1\ndeliver all MsgVote\ndeliver all MsgVoteResp\npropose 1 x")
    #expect(run.whyNot(.fastTrack).rule == .r3 && run.whyNot(.commit(index: 2, content: nil)).rule == .r6)
  }
}
