import ClusterView
import Explanations
import Narration
import Runs
import Simulation
import Testing

@Suite("What a step's headline says") struct StepNewsTests {
  private func headline(_ cluster: String = "nodes=3 classic", after start: String = "", of step: String) throws -> Headline {
    var run = try Run(cluster, start)
    let event = run.cursor
    try run.perform(lines: step)
    return try #require(run.news(since: event)).headline
  }

  @Test func aSideHasAQuorumByItsOwnMembership() throws {
    var run = try Run("nodes=3 classic", "remove 3; step 3; drop all; isolate 1")
    #expect(run.latestNews?.headline.detail == "Only the side with S2 and S3 has a quorum.")
    try run.perform(lines: "campaign 2 with 3")
    #expect(run.cluster.leader == 2)
  }

  @Test func votesThatAProposerCountsAreNews() throws {
    let start = "propose 2 x; crash 1; deliver all MsgFastProp"
    let headline = try headline("nodes=5 recommended", after: start, of: "deliver all MsgFastVote")
    #expect(headline.lead == "The votes of S3, S4 and S5 arrive.")
  }

  @Test func aChangeOfTermIsNews() throws {
    let start = "crash 1; campaign 2 with 3; settle; restart 1; campaign 1; deliver all MsgPreVote"
    let headline = try headline("nodes=3 classic prevote drop-when-down", after: start, of: "deliver all MsgPreVoteResp")
    #expect(headline.lead == "S1 gives up its pre-vote and moves to term 2.")
  }

  @Test func aValueThatIsLostAtOnceLeads() throws {
    #expect(try headline(after: "crash 1; campaign 2", of: "propose 2 x").lead.hasPrefix("‘x’ is lost"))
  }

  @Test(arguments: [
    ("crash 1; campaign 2; settle; restart 1; settle; propose 2 x; settle", "S2 commits ‘x’"),
    ("propose 1 x; settle; crash 1; campaign 2; settle", "S2 is elected"),
    ("crash 3; propose 1 x; settle; restart 3", "S3 restarts"),
    ("crash 3; propose 1 x; settle; propose 1 y", "A client proposes"),
    ("crash 2; propose 1 x", "S2 crashes"),
  ])
  func aStepIsToldByWhereItEnds(step: String, lead: String) throws {
    #expect(try headline(of: step).lead.hasPrefix(lead))
  }

  @Test func aLineOfTheEventLogCanBeShortened() throws {
    var headline = try headline(of: "lie 2")
    headline.shortenLead()
    #expect(headline.lead == "S2 now has a disk that only pretends to write.")
    #expect(headline.explanations == ["The next crash will lose those writes."])
  }

  @Test func aCrashNamesTheDiskThatLied() throws {
    #expect(try headline(after: "lie 2; propose 1 x; settle", of: "crash all").detail.hasPrefix("S2's disk lied"))
  }
}

@Suite("Losses in a forecast") struct ForecastLossTests {
  @Test(arguments: [("slow 4", "if S1 restarts"), ("isolate 1", "if S1 restarts and the network heals")])
  func onlyALinkThatStopsVotesMustHeal(fault: String, condition: String) throws {
    #expect(ElectionForecast(completing: try Run("nodes=5", fault + "; crash 1").cluster).repairCondition == condition)
  }

  @Test func aLossComesBeforeAChangeOfWinners() throws {
    var run = try Run("nodes=3 classic slow-disks", "propose 1 x; persist 1; deliver all MsgApp; crash 1")
    let answer = ElectionForecast(completing: run.cluster).answer(at: nil)
    #expect(answer.lead.hasSuffix("‘x’ on S2 and S3."))
    #expect(answer.detail.contains("the winner can overwrite ‘x’"))
    try run.perform(lines: "crash 2; crash 3; restart 2; restart 3; campaign 2 with 3; settle")
    #expect(run.cluster.commits[2]?.value == .noop)
  }

  @Test(arguments: [
    ("; crash all; restart all", "is on no node, because the disks of S1 and S2 lied."), ("", "(S2's disk lies)"),
  ])
  func aLyingDiskIsNamed(ending: String, phrase: String) throws {
    let run = try Run("nodes=3 classic", "lie 1; lie 2; propose 1 x to 2; deliver 2>1; drop all" + ending)
    #expect(ElectionForecast(completing: run.cluster).answer(at: nil).text.contains(phrase))
  }
}
