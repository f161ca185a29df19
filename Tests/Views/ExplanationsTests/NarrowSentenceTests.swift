import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("Sentences and panes in unusual states") struct NarrowSentenceTests {
  private static func run(_ cluster: String, _ lines: String = "") throws -> Run {
    try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n")).run
  }

  @Test(
    "The reason for no fast commit is the one that applies",
    arguments: [
      ("nodes=3 fast yields", "", "first proposal"),
      ("nodes=1 fast", "", "it was proposed at the leader"),
      ("nodes=3 fast", "crash 3", "fast needs 3 votes; S3 was down"),
    ])
  func noFastCommit(cluster: String, lines: String, reason: String) throws {
    let run = try Self.run(cluster, lines)
    let answer = run.whyNot(.fastTrack)
    #expect(answer.mainCauses.first?.contains(reason) == true && answer.claims.allSatisfy { $0.holds(in: run.cluster) }, "\(answer.lines)")
  }

  @Test("A stale self-approved entry is not called a missing vote") func staleSlot() throws {
    let fresh = try Self.run("nodes=5 fast bound-proposals", "propose 3 x; drop all")
    let stale = try Self.run("nodes=5 fast bound-proposals", "propose 3 x; drop all; crash 3; restart 3")
    let missing = Claim.replyMissing(node: 3, receiver: 1, quorum: .fastVotes(index: 2))
    #expect(fresh.whyNot(.commit(index: 2, content: nil)).claims.contains(missing))
    #expect(!stale.whyNot(.commit(index: 2, content: nil)).claims.contains(missing))
  }

  @Test(
    "Only a node that is behind is said to lag",
    arguments: [
      ("nodes=3 fast", "remove 1; step 12", [Claim.notMember(node: 1, viewer: 1), .noLeader]),
      ("nodes=1 fast", "crash 1", [.fault(fault: .down(1)), .noLeader]),
      ("nodes=3 fast", "campaign 2; settle; crash 1", [.fault(fault: .down(1)), .caughtUp(node: 1, leader: 2, last: 2)]),
      (
        "nodes=3 fast", "campaign 2; settle; propose 2 x; deliver 2>3; crash 2",
        [.noLeader, .lastLeaderDown(node: 2, term: 2)]
      ),
    ])
  func lag(cluster: String, lines: String, claims: [Claim]) throws {
    #expect(try Array(Self.run(cluster, lines).whyNot(.lag(1)).claims.prefix(2)) == claims)
  }

  @Test("The trial proposal is not blamed for the refusal of another value") func otherRefusal() throws {
    let run = try Self.run(
      "nodes=3 seed=85 fast eager avoid-stalls slow-disks", "contend 3 i 1 j; step 3; drop all; stall 1 on; propose 2 k")
    #expect(
      run.whyNot(.fastTrack).obstacles.first { $0.node == 1 }?.text
        == "is waiting for its disk (1 write queued). It has a stalled disk (fix: `stall 1 off`)")
  }

  @Test("A value keeps its name if its proposer crashes before writing it") func unwrittenValue() throws {
    let run = try Self.run("nodes=3 fast tuned", "crash 3 before write; propose 3 q")
    #expect(run.lines(of: run.cursor).prefix(3).map { $0.plainText.contains("‘q’") } == [true, true, true])
    #expect(run.whyNot(.lag(3)).advice?.text == "Run `restart 3`. Then S3 catches up with S1 through index 1.")
  }

  @Test("A count of pre-votes is followed by the pre-votes that would be granted") func preVotes() throws {
    #expect(
      try Self.run("nodes=3 fast prevote").whyNot(.elect(2)).details.last == "Each of S1 and S3 would grant S2 its pre-vote for term 2")
  }

  @Test("The fast track is not said to open while fast proposals are off") func switchedOff() throws {
    let answer = try Story("nodes=3 fast", "campaign 1\nstep 3\nfast off").run.whyNot(.fastTrack)
    #expect(answer.claims.contains(.fastProposalsOff) && answer.advice?.result.areFastProposalsOff == true)
  }

  @Test("A repair that saves an entry is preferred to an election that loses it") func harmlessRemedy() throws {
    let run = try Self.run(
      "nodes=3 seed=90 classic prevote drop-when-down uncommitted=20 learners=1",
      "put 1 k h; step 5; isolate 1; remove 4; step 4; step 9; propose 3 j2; step 6")
    #expect(run.whyNot(.elect(4)).advice?.outcome == "S4 is elected")
  }

  @Test("A bug in recovery is not mentioned while there is nothing to recover", arguments: ["classic", "fast"], ["M5", "M16"])
  func idleMutant(track: String, mutant: String) throws {
    let claims = try Self.run("nodes=3 \(track) break=\(mutant)").whyNot(.commit(index: 2, content: nil)).claims
    #expect(claims.count { if case .ruleOff = $0 { true } else { false } } == 0)
  }

  @Test("A fast quorum that is out of reach is not the rule that decides") func outOfReach() throws {
    #expect(try Self.run("nodes=3 fast", "crash 3; propose 2 x").whyNot(.commit(index: 2, content: nil)).rule == .r4)
  }

  @Test("A node that is down or a candidate accepts no proposal") func proposers() throws {
    let cluster = try Self.run("nodes=3 fast", "crash 2; campaign 3").cluster
    #expect([1, 2, 3].map { cluster.acceptsProposal(at: $0) } == [true, false, false])
  }

  @Test("The inspector shows only the persisted state of a node that is down") func inspector() throws {
    let run = try Self.run("nodes=3 fast", "crash 1; campaign 2; settle")
    let rows = run.nodeTable(after: run.cursor).rows(since: NodeTable())
    func values(onDisk: Bool) -> [String: String] {
      let shown = rows.filter { $0.isOnDisk == onDisk && !$0.cells[0].isEmpty }
      return Dictionary(uniqueKeysWithValues: shown.map { ($0.name, $0.cells[0].new) })
    }
    // The rest is what the leader knows about it.
    #expect(Set(values(onDisk: false).keys) == ["role", "next index", "match index", "progress"])
    #expect(values(onDisk: false)["role"] == "crashed")
    for (name, value) in ["voted for": "S1", "saved commit": "1", "applied": "1", "last index": "1", "last term": "1"] {
      #expect(values(onDisk: true)[name] == value)
    }
  }

  @Test("A candidate's own vote counts once its slow disk has written it") func ownVote() throws {
    let won = try #require(Self.run("nodes=3 fast slow-disks").recovery())
    #expect(won.grants.first?.voter == 1 && won.grantCount == 2 && won.quorum == 2)
    for (steps, count) in [(1, 0), (2, 1)] {
      let running = try #require(Story("nodes=3 fast slow-disks", "campaign 1\nstep \(steps)").run.recovery())
      #expect(running.grantCount == count && running.quorum == 2)
    }
  }

  @Test(
    "A reply that waited for a slow disk keeps its number",
    arguments: [("nodes=3 classic slow-disks", [1, 2, 3]), ("nodes=3 classic", [1, 2, 3])] as [(String, [Int?])])
  func delays(cluster: String, delays: [Int?]) throws {
    let start = try Self.run(cluster).cursor
    let run = try Self.run(cluster, "propose 3 u; settle")
    let groups = run.clusterView(history: run.messageHistory(from: start + 1)).sequence.compactMap(\.group)
    #expect([MessageKind.propose, .append, .appendResponse].map { kind in groups.first { $0.content.kind == kind }?.knownDelay } == delays)
  }

  @Test("Votes for an index that the leader has filled with another value have no threshold") func filledIndex() throws {
    let tally = try #require(Self.run("nodes=3 fast", "propose 1 g; propose 2 n").clusterView().tallies.first { $0.purpose == .fastTrack })
    #expect(tally.thresholds == [] && tally.note == "the leader already has g at this index")
  }

  @Test("The event log names the recorded track when both quorums form at once") func bothTracks() throws {
    let story = try Story("nodes=1 fast eager learners=1", "campaign 1\nsettle\npropose 2 x\nsettle")
    let commit = try #require(story.run.cluster.commits[2])
    let kinds = story.run.lines(of: commit.event).map(\.kind).filter { $0 == .fastCommit || $0 == .classicCommit }
    #expect(commit.track == .classic && kinds == [.classicCommit])
  }

  @Test("A write with nothing in it is not called a removal") func emptyWrite() { #expect(StorageWrite().text == "no new data") }

  @Test("An acknowledgement in flight counts only for the entries that it covers") func partialAcknowledgement() throws {
    let tallies = try Self.run("nodes=3 classic", "propose 1 a; deliver 1>2; propose 1 b").clusterView().tallies.prefix(2)
    #expect(tallies.map(\.title) == ["index 2", "index 3"])
    #expect(tallies.map { $0.options[0].marks[2] } == [.inFlight, .missing])
  }

  @Test("A cause that cites the arrival of a vote names the receiver") func arrival() throws {
    let story = try Story("nodes=5 classic", "campaign 1\nsettle")
    let event = try #require(story.run.recovery()?.wonByEvent)
    let causes = story.run.lines(of: event).flatMap { story.run.explainWhy(event: event, part: $0.part)?.causes ?? [] }
    let arrivals = causes.filter { story.run.record(of: $0.event)?.delivered?.message.kind == .voteResponse }
    #expect(!arrivals.isEmpty && arrivals.allSatisfy { $0.text.hasPrefix("S1 learned that ") })
  }

  @Test("Without a leader, the term of a node that is down counts") func term() throws {
    #expect(try Self.run("nodes=1 fast", "learner 2; crash 1").clusterView().term == 1)
  }

  @Test("A message to a node that is down differs from one on a cut link") func receiverDown() throws {
    let messages = try Self.run("nodes=3 classic", "crash 2; cut 1 3; propose 1 x").clusterView().messages
    #expect(messages.filter { $0.status == .blocked }.count == 2 && messages.filter(\.isReceiverDown).map(\.to) == [2])
  }
}
