import Explanations
import Raft
import Runs
import Simulation
import Testing

/// Commands that inject faults, address old leaders or wait for a condition.
@Suite("Commands for faults and for waiting") struct FaultVerbTests {
  // MARK: - Disks

  @Test("A stalled disk writes nothing while the others continue, and catches up afterwards") func stalled() throws {
    var story = try Story("nodes=3 classic slow-disks", "campaign 1\nsettle\nstall 3 on\npropose 1 a\nsettle\nplay 30")
    #expect(story.run.cluster.commits[2]?.tag == "a" && story.run.cluster.node(3)?.disk.lastIndex() == 1)
    #expect(throws: CommandFailure.self) { try story.perform("persist 3") }
    try story.perform("stall 3 off\nsettle")
    #expect(story.run.cluster.node(3)?.disk.lastIndex() == 2 && story.run.cluster.violations.isEmpty)
  }

  @Test("With two of three disks stalled, the cluster settles without committing") func stalledQuorum() throws {
    let story = try Story("nodes=3 classic slow-disks", "campaign 1\nsettle\nstall 2 on\nstall 3 on\npropose 1 a\nsettle")
    #expect(story.run.cluster.commits[2] == nil)
  }

  private let lost =
    "campaign 1\nsettle\nlie 2\npropose 1 x\ndeliver 1>2 MsgApp\ndeliver 2>1 MsgAppResp\nexpect committed 2 x\ncrash 2\ncrash 1\n"

  @Test("A lost acknowledged write is blamed on the disk, not on Raft") func lying() throws {
    let story = try Story("nodes=3 classic", lost + "drop all\nrestart 2\ncampaign 2\ndeliver 2>3 MsgVote\ndeliver 3>2 MsgVoteResp")
    #expect(
      try story.line { $0.contains("lost writes that it had acknowledged") }.text.contains(
        "its last log index went from 2 to 1"))
    let line = try story.line { $0.contains("(a committed entry is lost)") }
    #expect(line.text.hasPrefix("SAFETY BROKEN BY A DISK FAULT (a committed entry is lost)") && line.text.contains("S2's disk"))
    #expect(story.run.cluster.violations.allSatisfy { $0.diskFault != nil })
  }

  @Test("With a rule disabled, a violation is not blamed on a wiped disk alone") func diskAndRule() throws {
    let story = try Story(
      "nodes=3 classic break=logsNotCompared",
      "campaign 1\nsettle\ncrash 3\nwipe 3\nrestart 3\ncampaign 3")
    #expect(story.run.cluster.diskFaults.count == 1)
    #expect(try story.line { $0.contains("two votes") }.text.hasPrefix("SAFETY BROKEN (two votes in one term)"))
  }

  @Test("A wiped disk forgets its vote, and no line mentions a nonexistent node") func forgottenVote() throws {
    let story = try Story(
      "nodes=3 classic slow-disks", "campaign 1\nsettle\ncrash 2\nwipe 2\nrestart 2\npropose 1 a\ndeliver 1>2 MsgApp\npersist 2")
    #expect(!story.texts.contains { $0.contains("S0") })
    #expect(try story.line { $0.contains("(two votes in one term)") }.text.contains("S2 "))
  }

  @Test("A lying disk that wrote nothing is not blamed") func noLie() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nlie 2\ncrash 2\nrestart 2\nsettle")
    #expect(story.run.cluster.diskFaults.isEmpty && !story.texts.contains { $0.contains("lost writes") })
  }

  @Test("Replacing a disk with an identical one loses nothing") func sameDisk() throws {
    let story = try Story(
      "nodes=3 classic", "crash 3\nwipe 3\nrestart 3\ncampaign 1\nsettle\nbackup 2\ncrash 2\nrollback 2\nrestart 2\nsettle")
    #expect(story.run.cluster.diskFaults.isEmpty && story.texts.count { $0.hasSuffix("nothing is lost") } == 2)
  }

  @Test("Wiping and rolling back a disk", arguments: ["wipe 2", "rollback 2"]) func replaced(verb: String) throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nbackup 2\npropose 1 x\nsettle\ncrash 2\n\(verb)\nrestart 2")
    #expect(story.run.cluster.node(2)?.disk.lastIndex() == (verb == "wipe 2" ? 0 : 1))
    #expect(story.run.cluster.diskFaults.count == 1 && story.texts.contains { $0.contains("disks never lose acknowledged writes") })
    #expect(throws: CommandFailure.self) { try Story("nodes=3 classic", "wipe 2") }
    #expect(throws: CommandFailure.self) { try Story("nodes=3 classic", "crash 2\nrollback 2") }
  }

  // MARK: - Blocked message kinds and deposed leaders

  @Test("cut can block one kind of message") func filtered() throws {
    var story = try Story("nodes=3 classic", "campaign 1\nsettle\ncut 1>3 MsgApp\npropose 1 a\nplay 40")
    #expect(story.run.cluster.commits[2]?.tag == "a" && story.run.cluster.node(3)?.raft?.replica.log.lastIndex == 1)
    // Heartbeats are still delivered, so no node campaigns.
    #expect(story.run.cluster.node(3)?.raft?.replica.term == 1)
    #expect(
      "\(Command(for: try #require(story.run.branches[0].inputs.first { if case .block = $0 { true } else { false } })))"
        == "block 1>3 MsgApp")
    try story.perform("mend 1>3 MsgApp\nsettle\nexpect log 3 \"[·1]= [a1]=\"\nblock 1-2 MsgVote\nheal")
    #expect(story.run.cluster.network.blocked.isEmpty)
  }

  @Test("Commands can be sent to a deposed leader") func oldLeader() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nisolate 1\ncampaign 2\nsettle\nadd 4 at 1\ntransfer 3 from 1")
    #expect(story.texts.contains { $0.hasPrefix("appends the membership change ‘add S4’ at index 2 (term 1)") })
    #expect(try story.line { $0.contains("transferring leadership to S3") }.node == 1 && story.run.cluster.leader == 2)
    let follower = try Story("nodes=3 classic", "campaign 1\nsettle\ntransfer 3 from 2")
    #expect(follower.run.cluster.leader == 1)
  }

  // MARK: - Links, clocks and per-node settings

  @Test("A lossy link loses the same messages in every run, and the cluster recovers") func loss() throws {
    let lines = "campaign 1\nsettle\nloss 1>3 60\npropose 1 a\npropose 1 b\npropose 1 c\nplay 300"
    let story = try Story("nodes=3 classic", lines)
    let lost = story.texts.filter { $0.hasSuffix("is lost: the link is lossy") }
    let again = try Story("nodes=3 classic", lines)
    #expect(!lost.isEmpty && lost == again.texts.filter { $0.hasSuffix("the link is lossy") })
    #expect(lost.allSatisfy { $0.contains("from S1 to S3") } && story.run.cluster.node(3)?.raft?.replica.log.lastIndex == 4)
    let healed = try Story("nodes=3 classic", lines + "\nheal\nsettle\nloss 1-2 100%\nloss 1-2 0")
    #expect(!healed.run.cluster.network.isImpaired)
  }

  @Test("A cluster settles even if a link loses every message") func allLost() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nloss 1-3 100\npropose 1 a\nsettle\nexpect committed 2 a")
    #expect(story.run.cluster.node(3)?.raft?.replica.log.lastIndex == 1)
  }

  @Test("A slow link is slow in its direction only") func latency() throws {
    let story = try Story("nodes=3 classic", "latency 1>3 250\ncampaign 1")
    let times = story.run.cluster.network.messages.map { $0.dueAt - $0.sentAt }
    #expect(times.count == 2 && times[0] < 20_000 && times[1] >= 250_000)
  }

  @Test("A fast clock starts elections, and a stopped one never does") func clock() throws {
    let fast = try Story("nodes=3 classic election=10 heartbeat=5", "campaign 1\nsettle\nclock 3 1000\nplay until role 3 candidate")
    #expect(fast.texts.contains("ticks 10 times, because its clock is fast"))
    let still = try Story("nodes=2 classic", "clock 1 0\nclock 2 50\ntick 100")
    #expect(still.run.cluster.node(1)?.raft?.replica.term == 0 && (still.run.cluster.node(2)?.raft?.replica.term ?? 0) > 0)
  }

  @Test("Per-node settings take effect at the next start") func configure() throws {
    var story = try Story("nodes=3 classic", "configure 3 prevote=on\nconfigure 1 inflight=1\ncampaign 3")
    #expect(
      story.texts.contains("will run with prevote=on after a restart")
        && story.run.cluster.node(3)?.raft?.replica.role == .candidate)
    try story.perform("crash all\nrestart all\ncampaign 3")
    #expect(story.run.cluster.node(3)?.raft?.replica.role == .preCandidate)
    try story.perform(
      "configure 3 checkquorum=on\nconfigure 3 uncommitted=20\ncrash 3\nrestart 3\ncampaign 3\nsettle\nisolate 3\nplay until "
        + "not role 3 leader"
    )
    for line in ["configure 3 prevote=1", "configure 3 speed=2", "configure 3 inflight=0", "clock 3 fast", "loss 1-2 101"] {
      #expect(throws: CommandFailure.self) { try story.perform(line) }
    }
    #expect(throws: CommandFailure.self) { try Story("nodes=3 classic checkquorum lease-reads", "configure 2 checkquorum=off") }
    #expect(throws: CommandFailure.self) { try Story("nodes=3 classic", "configure 2 inflight-bytes=9") }
  }

  // MARK: - Waiting and repeating

  @Test("play until runs until the condition holds, or reports the actual state") func until() throws {
    var story = try Story(
      "nodes=3 classic seed=4", "play until not leader none\npropose leader a\nplay until commit 3 2\nexpect progress 3 2")
    #expect(story.run.cluster.commits[2]?.tag == "a")
    do { try story.perform("play 20 until leader none") } catch let error as CommandFailure {
      #expect(error.message.hasPrefix("leader none did not hold within 20 events: S"))
    }
  }

  @Test("repeat blocks can be nested") func repeated() throws {
    let scenario = try Scenario.parse("cluster nodes=3\nrepeat 2\ntick\nrepeat 3\ntick 2\nend\nend\n", file: "f", rules: .current)
    #expect(scenario.steps.map(\.text) == ["tick", "tick 2", "tick 2", "tick 2", "tick", "tick 2", "tick 2", "tick 2"])
    for text in ["repeat 2\ntick\n", "end\n", "repeat 0\nend\n"] {
      #expect(throws: ScenarioError.self) { _ = try Scenario.parse(text, file: "f", rules: .current) }
    }
  }

  @Test(
    "Expectations report what they observed",
    arguments: [
      ("members 1 1 2 3", "its voters are S1, S2 and S3"), ("commit 2 1", "its commit index is 1"),
      ("progress 3 1", "S1 has match index 1 for it"), ("not role 2 leader", "S2 is a follower"),
      ("not unanswered 1 k", "S1 has no pending read of k"),
    ])
  func claims(claim: String, seen: String) throws {
    var run = try Story("nodes=3 classic", "campaign 1\nsettle").run
    #expect(try run.perform(line: "expect \(claim)").note == seen)
    #expect(throws: CommandFailure.self) { try run.perform(line: "expect not \(claim)") }
    #expect(throws: CommandFailure.self) { try run.perform(line: "expect not role 9 leader") }
  }
}
