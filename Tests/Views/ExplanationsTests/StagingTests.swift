import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("Commands that name who takes part") struct StagingTests {
  private static let settings = ["", "prevote", "checkquorum", "prevote checkquorum slow-disks", "timed-leases", "slow-disks message=0"]

  private func run(_ cluster: String, _ lines: String = "") throws -> Run {
    try Story("nodes=5 " + cluster, "campaign 1\nsettle\n" + lines).run
  }

  private func holders(_ run: Run, at index: LogIndex = 2) -> [NodeID] {
    run.cluster.nodes.filter { $0.entry(at: index).map(EntryValue.init) == .text("x") }.map(\.id)
  }

  @Test(arguments: settings) func aValueSurvivesOnOneReport(settings: String) throws {
    var run = try run("fast " + settings)
    #expect(try run.perform(line: "propose 2 x to 3").note == "stored on S2 and S3")
    #expect(run.cluster.messagesInFlight(.fastProposal).isEmpty)
    try run.perform(line: "crash 1")
    #expect(try run.perform(line: "campaign 4 with 3 5").note?.hasPrefix("S4 won") == true)
    #expect(run.recovery()?.grants.map(\.voter).sorted() == [3, 4, 5])
    #expect(holders(run) == [2, 3, 4])
    #expect(run.cluster.network.cutLinks.isEmpty)
    #expect(run.cluster.messagesInFlight(.vote).isEmpty)
    #expect(try ShareToken.open(ShareToken(run).text).run.stateDigest() == run.stateDigest())
  }

  @Test(arguments: settings, [1, 2]) func theLeaderSendsItsAppendToTheNamedNodes(settings: String, proposer: Int) throws {
    var run = try run("classic " + settings, "propose \(proposer) x to 3 4")
    #expect(holders(run) == [1, 3, 4])
    try run.perform(line: "deliver all MsgApp")
    #expect(holders(run) == [1, 3, 4])
  }

  @Test func aNewLeaderFirstRepairsTheNamedLog() throws {
    #expect(holders(try run("classic", "crash 1\ncampaign 2 with 3 4\npropose 2 x to 5"), at: 3) == [2, 5])
  }

  @Test func aDeposedLeaderNoLongerTrustsItsLease() throws {
    let run = try run("classic timed-leases", "put 1 k v\nsettle\ntick\nsettle\ncampaign 4 with 3 5\nread 1 k")
    #expect(run.cluster.leader == 4)
    #expect(run.cluster.readAnswers.isEmpty)
  }

  @Test(arguments: [
    ("propose 1 x to 3", "campaign 4 with 3 5", "S3 refused: its log is more up to date; S4 did not win"),
    ("", "campaign 4 with 3", "S4 did not win: it needs 3 votes"),
    ("", "campaign 4 with S5, S3 and S2", "S4 won term 2; S2's vote came too late to count"),
    ("campaign 3 with none\ncampaign 3 with none", "campaign 4 with 3 5", "S4 won term 4"),
    ("propose 4 y to none", "propose 2 x to 3-4", "stored on S2 and S3; S4 cannot use that index"),
  ])
  func theNoteSaysWhatHappened(before: String, command: String, note: String) throws {
    var run = try run("fast", before)
    #expect(try run.perform(line: command).note == note)
  }

  @Test(arguments: [
    ("crash 3", "campaign 4 with 3 5", "S3 cannot vote: it is down; restart it first"),
    ("cut 3>4", "campaign 4 with 3 5", "S3 cannot vote: the link S3>S4 is cut; heal it first"),
    ("", "campaign 4 with 3 6", "S6 cannot vote: it is not a voter in S4's configuration"),
    ("stall 5 on", "campaign 4 with 3 5", "S5 cannot vote: its disk is stalled; resume it with stall 5 off"),
    ("", "campaign 1 with 3 5", "S1 cannot campaign: it still acts as the leader of term 1"),
    ("", "campaign 6 with 3 5", "S6 cannot campaign: it is a learner"),
    ("crash 3", "propose 2 x to 3", "the proposal cannot reach S3: it is down; restart it first"),
    ("forget-leader 2", "propose 2 x to 3", "S2 would drop the proposal: it knows of no leader"),
  ])
  func anImpossibleCommandChangesNothing(before: String, command: String, message: String) throws {
    var run = try run("fast learners=1 slow-disks", before)
    let digest = run.stateDigest()
    #expect(throws: CommandFailure(.impossible, message)) { try run.perform(line: command) }
    #expect(run.stateDigest() == digest)
  }

  @Test func aCandidateCountsTheVotersThatItsPendingWritesAdd() throws {
    let lines = "campaign 1\nsettle\nstall 3 on\nadd 4\nsettle\nstall 3 off\ncrash 1\ncampaign 3 with 2 4"
    #expect(try Story("nodes=3 learners=1 classic slow-disks", lines).run.cluster.leader == 3)
  }

  @Test(arguments: ["propose 2 to to 3 leader", "propose 2 \"a to b\" to none", "campaign 4 with all"])
  func aCommandPrintsAsItWasWritten(line: String) throws { #expect(try Command.parse(line)?.description == line) }
}

@Suite("Causes that only the history shows") struct PastCauseTests {
  @Test(arguments: ["tuned direct", "classic"]) func aRequestDroppedForLackOfALeader(settings: String) throws {
    let story = try Story("nodes=3 " + settings, "campaign 1\nsettle\ncrash 2\nrestart 2\nput 2 k z\ntick\nsettle")
    let headline = story.run.whyNot(.commit(index: 2, content: nil)).headline
    #expect(headline.contains(/S2 dropped the request in event \d+ because it knew of no leader/))
  }

  @Test func aForwardedRequestThatIsDropped() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\ncrash 1\nrestart 1\npropose 2 x\ndeliver all")
    #expect(story.run.whyNot(.commit(index: 2, content: nil)).headline.contains("S1 dropped the request"))
  }

  @Test func aRemovedNodeReads() throws {
    let story = try Story("nodes=3 tuned", "campaign 1\nsettle\nput 1 k v\nsettle\nremove 3\nsettle\nread 3 k\nsettle")
    #expect(story.run.whyNot(.read(1)).headline.contains("S3 is not a member of S1's configuration"))
  }

  @Test func anAcknowledgementFromBeforeARemoval() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\npropose 1 a\ndeliver 1>3\nhold 3>1\nsettle\nremove 3\nsettle\ncrash 3\nwipe 3\nadd 3\nsettle\nrelease all\n"
        + "deliver all from 3\nrestart 3\nplay 50")
    #expect(story.run.whyNot(.lag(3)).headline.contains("it acknowledged index 2 to S1, but its log now ends at index 0"))
  }
}
