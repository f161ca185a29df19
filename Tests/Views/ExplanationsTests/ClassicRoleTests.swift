import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

/// Tests how events are described for leaders, candidates, followers and learners in classic Raft.
@Suite("Roles in classic Raft") struct ClassicRoleTests {
  // MARK: - Stepping down

  @Test("A deposed leader's line names the cause and both terms") func deposed() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\ncut 1>2 1>3\ncampaign 2\nsettle")
    let line = try story.line { $0.hasPrefix("steps down") }
    #expect(line.text == "steps down as leader of term 1: it has seen term 2" && line.node == 1 && line.rule == .terms)
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(why.paragraph.hasPrefix("S1 was the leader of term 1 and received a message from term 2."))
  }

  @Test("A refused candidate loses, and one that hears from a leader gives up") func lost() throws {
    let behind = "campaign 1\nsettle\nisolate 3\npropose 1 x\nsettle\nheal\ncampaign 3\ndeliver all MsgVote\ndeliver all MsgVoteResp"
    let loser = try Story("nodes=3 classic", behind)
    #expect(try loser.line { $0.contains("counts S2's refusal") }.text.hasSuffix("; it can no longer win"))
    #expect(try loser.line { $0.hasPrefix("loses the election") }.text == "loses the election for term 2")
    let other = try Story("nodes=3 classic", "campaign 1\ncampaign 2\ndeliver 1>3 MsgVote\ndeliver 3>1 MsgVoteResp\ndeliver 1>2 MsgApp")
    #expect(try other.line { $0.hasPrefix("gives up") }.text == "gives up its campaign for term 1: S1 has won term 1")
  }

  @Test("For a node that is not campaigning, the answer assumes a campaign and explains why it would fail") func notCampaigning()
    throws
  {
    let story = try Story("nodes=4 classic", "campaign 1\ndeliver 1>2 MsgVote")
    let possible = story.run.whyNot(.elect(4))
    #expect(possible.headline.contains("After `campaign 4`, S4 would not win") && possible.details.contains("S2 voted for S1 in term 1"))
    let free = try Story("nodes=3 classic", "").run.whyNot(.elect(3))
    #expect(free.advice?.commands.first == "campaign 3")
    #expect(free.obstacles.first?.text.hasPrefix("would grant S3 its vote") == true)
    #expect(story.run.whyNot(.commit(index: 1, content: nil)).headline.contains("S1 has started an election. It would win"))
  }

  @Test("A pre-candidate that is refused stays in its term") func preVoteLost() throws {
    let story = try Story(
      "nodes=3 classic prevote",
      "campaign 1\nsettle\nisolate 3\npropose 1 x\nsettle\nheal\ncampaign 3\ndeliver all MsgPreVote\ndeliver all MsgPreVoteResp")
    #expect(try story.line { $0.hasPrefix("loses the pre-vote") }.text == "loses the pre-vote and does not start an election")
    #expect(story.run.cluster.node(3)?.raft?.replica.term == 1)
  }

  @Test("An ignored vote request names the lease: the leader's or the node's own") func leases() throws {
    let story = try Story("nodes=3 classic checkquorum", "campaign 1\nsettle\ncampaign 2\ndeliver all MsgVote")
    let own = try story.line { $0.contains("and check-quorum is on") }
    let leaders = try story.line { $0.contains("whose lease") }
    #expect(
      own.node == 1
        && own.text.hasPrefix("ignores S2's request for term 2: it is the leader of term 1"))
    #expect(leaders.node == 3 && leaders.text.contains("it follows S1, whose lease lasts ") && leaders.rule == .leaderLease)
    // The event log says that the request was ignored, so there must be no response.
    #expect(!story.run.cluster.network.messages.contains { $0.message.kind == .voteResponse })
  }

  @Test("A learner is called a learner") func learner() throws {
    let story = try Story("nodes=3 classic learners=1", "campaign 1\nsettle\ncrash 4\nrestart 4")
    #expect(try story.line { $0.contains("no known leader") }.text == "is a learner in term 1 with no known leader")
    #expect(story.run.whyNot(.elect(4)).headline == "S4 is not the leader. It is a learner, and only voters can be elected.")
  }

  // MARK: - Split votes

  @Test("A split vote is reported when the last vote is cast, before any refusal arrives") func tie() throws {
    let story = try Story("nodes=4 classic", "campaign 1\ncampaign 2\ndeliver 1>3 MsgVote\ndeliver 2>4 MsgVote")
    let line = try story.line { $0.hasPrefix("no candidate can win") }
    #expect(line.text == "no candidate can win term 1: S1 has 2 votes, S2 has 2 votes; 3 are needed" && line.event == story.run.cursor)
    let answer = story.run.whyNot(.elect(1))
    #expect(
      answer.headline
        == "S1 is not the leader. It has started an election. It would not win if delivery continued in order. "
        + "S2 voted for itself in term 1."
    )
    #expect(answer.advice?.outcome == "S1 is elected")
  }

  @Test("Split votes among three candidates, and between two halves of six nodes", arguments: [(3, "1 vote"), (6, "3 votes")]) func ties(
    nodes: Int, votes: String
  )
    throws
  {
    let lines =
      nodes == 3
      ? "campaign 1\ncampaign 2\ncampaign 3"
      : "campaign 1\ncampaign 2\ndeliver 1>3 MsgVote\ndeliver 1>4 MsgVote\ndeliver 2>5 MsgVote\ndeliver 2>6 MsgVote"
    let story = try Story("nodes=\(nodes) classic", lines)
    #expect(try story.line { $0.hasPrefix("no candidate can win") }.text.contains("S1 has \(votes), S2 has \(votes)"))
  }

  @Test("No split vote is reported while a remaining vote could still decide the election") func noTie() throws {
    let story = try Story("nodes=5 classic", "campaign 1\ncampaign 2\ndeliver 1>3 MsgVote\ndeliver 2>4 MsgVote")
    #expect(!story.texts.contains { $0.hasPrefix("no candidate can win") })
  }

  // MARK: - Membership while there is no leader

  @Test("Committed membership changes are shown while there is no leader") func members() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nadd 4\nsettle\nadd 5\nsettle\nremove 2\nsettle\ncrash 1")
    let members = story.run.membership
    #expect(story.run.leaderID == nil && members.voters == [1, 3, 4, 5])
    #expect(story.run.nodeIDs.map(members.standing) == [.voter, .none, .voter, .voter, .voter])
  }

  // MARK: - Terminology and rule citations

  @Test("A classic cluster is explained without the terms and rules of the fast track") func classicWords() throws {
    var cited: Set<Rule> = []
    for seed in 1...Seeds.count(usual: 3, sample: 1) {
      var settings = RandomInputs.settings(seed: seed, fastPath: false)
      (settings.preVote, settings.checkQuorum) = (seed % 3 == 0, seed % 2 == 0)
      var run = Run(settings: settings)
      var inputs = RandomInputs(seed: seed)
      for _ in 0..<Sample.size(50, full: 120) {
        run.apply(inputs.next(run.cluster))
        let lines = run.lines(of: run.cursor)
        let whys = lines.compactMap { run.explainWhy(event: $0.event, part: $0.part) }
        let answers = [run.whyNot(.commit(index: run.cluster.commits.lastIndex + 1, content: nil)), run.whyNot(.elect(1))]
        let texts = lines.map(\.text) + whys.flatMap { [$0.paragraph] + $0.arithmetic } + answers.flatMap(\.lines)
        for text in texts {
          for word in ["approved", "fast", "classic", "slot"] + (1...9).map({ "R\($0)" }) where text.contains(word) {
            Issue.record("seed \(seed), event \(run.cursor): \"\(word)\" in \(text)")
            return
          }
        }
        let rules = lines.compactMap(\.rule) + answers.compactMap(\.rule)
        let fastRules = rules.filter { !$0.isOfRaft }
        #expect(fastRules.isEmpty, "seed \(seed), event \(run.cursor): \(fastRules.map(\.name))")
        cited.formUnion(rules)
      }
    }
    #expect(cited.count >= Sample.size(5, full: 10), "\(cited.map(\.name).sorted())")
  }

  @Test(
    "A disabled rule is named in the violation and in its explanation",
    arguments: ["break-m1", "break-m4", "break-m12"])
  func switchedOff(name: String) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    let mutant = try #require(runner.run.settings.mutants.first)
    let event = try #require(runner.run.cluster.violations.first?.event)
    let line = try #require(runner.run.lines(of: event).last)
    #expect(line.kind == .violation && line.text.contains("That breaks rule R") && line.text.contains(mutant.title), "\(line.text)")
    let why = try #require(runner.run.explainWhy(event: event, part: line.part))
    #expect(why.rule == line.rule && why.rule?.name == mutant.rule && why.paragraph.contains(mutant.consequence))
  }

  // MARK: - Error messages

  @Test("Command errors list only network message kinds, and count only the requested kind") func mistakes() throws {
    #expect(throws: CommandSyntaxError.self) { _ = try ScenarioSettings.parse("cluster fast classic", rules: .current) }
    do { _ = try Command.parse("deliver 1>2 MsgFoo") } catch {
      #expect(error.description.hasPrefix("unknown message kind \"MsgFoo\"; expected one of MsgProp, MsgApp, MsgAppResp, "))
      #expect(!error.description.contains("MsgHup"))
    }
    var run = Run(settings: ClusterSettings(nodeCount: 3, fastPath: false))
    for line in ["campaign 1", "deliver 1>2 MsgVote"] { try run.perform(line: line) }
    do { try run.perform(line: "expect messages 3 MsgVote") } catch { #expect(error.message.hasSuffix("but 1 such message is in flight")) }
  }

  @Test("A cluster that has not settled reports which nodes are busy and why") func unsettledReasons() throws {
    var story = try Story("nodes=3 classic learners=1", "campaign 1\nsettle")
    #expect(story.run.cluster.unsettledReasons.isEmpty && story.run.cluster.isSettled)
    try story.perform("propose 1 x\ndeliver 1>2 MsgApp")
    #expect(
      story.run.cluster.unsettledReasons == [
        "S1 has committed up to index 1 of 2", "S2 has committed up to index 1 of 2",
        "S3 has entries up to index 1, and the leader up to index 2",
        "S4 has entries up to index 1, and the leader up to index 2",
      ])
    try story.perform("crash 1\ncampaign 2")
    #expect(story.run.cluster.unsettledReasons == ["term 2 has no leader; S2 campaigned"])
    let slow = try Story("nodes=3 classic slow-disks", "campaign 1\nsettle\npropose 1 x\npropose 1 y")
    #expect(slow.run.cluster.unsettledReasons == ["S1 has 2 writes waiting for its disk"])
  }
}
