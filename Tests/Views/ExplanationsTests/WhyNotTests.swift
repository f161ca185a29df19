import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import Testing

@Suite("Why not") struct WhyNotTests {
  private func run(_ lines: String, nodes: Int = 5) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: 7))
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
    return run
  }

  @Test("When a fast quorum lacks two votes, waiting for those in flight is enough") func twoVotesShort() throws {
    let run = try run(
      """
      campaign 1
      settle
      propose 3 x
      deliver all MsgFastProp
      deliver MsgFastVote
      """)
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(!answer.hasHappened)
    #expect(answer.headline == "Index 2 is not committed.")
    #expect(answer.needs[0].text == "Fast votes for ‘x’: 2 of the 4 needed (S1 and S3)")
    #expect(answer.needs[0].needed - answer.needs[0].nodes.count == 2)
    #expect(answer.isComplete)
    #expect(answer.outlook == "Waiting is enough." && answer.ticks == nil)
    #expect(answer.advice?.outcome == "‘x’ commits at index 2 on the fast track")
  }

  @Test("A closed fast track opens with the acknowledgements of the leader's no-op") func closedTrack() throws {
    let run = try run(
      """
      campaign 1
      deliver all MsgVote
      deliver all MsgVoteResp
      """)
    let answer = run.whyNot(.fastTrack)
    #expect(answer.headline == "The fast track is closed at S1: its no-op at index 1 is not committed yet.")
    #expect(answer.needs[0].text == "Acknowledgements of index 1: 1 of the 3 needed (S1)")
    #expect(answer.advice?.outcome == "the fast track opens at S1")
    #expect(answer.rule == .r3)
  }

  @Test("A node whose log is behind cannot be elected, and each voter says why") func behind() throws {
    let run = try run(
      """
      campaign 1
      settle
      isolate 5
      propose 1 a
      settle
      drop all
      heal
      crash 1
      """)
    let answer = run.whyNot(.elect(5))
    #expect(answer.needs[0].text == "Votes after `campaign 5`: 1 of the 3 needed (S5)")
    #expect(answer.headline.contains("After `campaign 5`, S5 would not win"))
    #expect(answer.obstacles.first { $0.node == 1 }?.text.hasSuffix("It is down (fix: `restart 1`)") == true)
    #expect(
      answer.obstacles.filter { $0.text.contains("more up-to-date log") }.map(\.node) == [1, 2, 3, 4]
        && answer.headline.contains("S2 has a more"))
    let other = run.whyNot(.elect(4))
    #expect(other.advice?.outcome == "S4 is elected" && other.details.last == "Each of S2, S3 and S5 would grant S4 its vote for term 2")
  }

  @Test("With a broken quorum rule, the counts are those of the broken core") func broken() throws {
    var settings = ClusterSettings(nodeCount: 4, seed: 7)
    settings.mutants = [try #require(Mutant.named("M1"))]
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "propose 1 a"] { try run.perform(line: line) }
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(answer.needs.last?.text == "Acknowledgements of index 2: 1 of the 2 needed (S1)")
  }

  @Test("The answer recognizes an outcome that has already happened, and says why another is impossible") func settled() throws {
    let run = try run(
      """
      campaign 1
      settle
      contend 2 a 3 b
      settle
      """)
    let record = try #require(run.cluster.commits[2])
    #expect(run.whyNot(.commit(index: 2, content: record.entry.content)).hasHappened)
    let loser = try #require(run.cluster.commits.records.first { $0.index > 2 && !$0.entry.data.isEmpty })
    let answer = run.whyNot(.commit(index: 2, content: loser.entry.content))
    #expect(!answer.hasHappened && answer.advice == nil)
    #expect(answer.isImpossible && answer.headline.contains("Index 2 is committed: S1 committed"))
    #expect(run.whyNot(.elect(1)).hasHappened)
    #expect(run.whyNot(.fastTrack).hasHappened)
  }

  @Test("A proposal to a node that has already voted is not listed as an obstacle") func idleProposal() throws {
    let run = try run(
      """
      campaign 1
      settle
      propose 3 x
      duplicate S3>S4 MsgFastProp
      deliver S3>S4 MsgFastProp
      deliver S4>S1 MsgFastVote
      """)
    #expect(run.cluster.network.messages.contains { $0.message.to == 4 && $0.message.kind == .fastProposal })
    let answer = run.whyNot(.commit(index: 2, content: nil))
    #expect(!answer.obstacles.contains { $0.node == 4 })
    // S2 has neither voted nor acknowledged the entry, so delivering the proposal to S2 would help.
    #expect(answer.obstacles.first { $0.node == 2 }?.text.hasSuffix("from S3 to S2 (‘x’ at index 2) is in flight") == true)
  }
}
