import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TestSupport
import Testing

/// Commits, elections, reads and lagging nodes that are blocked by a disk, a link, an application or a deposed leader.
@Suite("Obstacles of every kind") struct WhyNotKindTests {
  private func answer(_ setup: String, _ lines: String, _ subject: GoalSubject) throws -> WhyNot {
    let story = try Story(setup, lines.replacingOccurrences(of: "; ", with: "\n"))
    return story.run.whyNot(subject)
  }

  private func text(_ answer: WhyNot) -> String { answer.lines.joined(separator: "\n") }

  /// Follows the advice, and returns whether it reaches the goal.
  private func works(_ setup: String, _ lines: String, _ subject: GoalSubject) throws -> Bool {
    var run = try Story(setup, lines.replacingOccurrences(of: "; ", with: "\n")).run
    let answer = run.whyNot(subject)
    for command in try #require(answer.advice, "\(answer.lines)").commands { try run.perform(line: command) }
    return run.whyNot(subject).hasHappened
  }

  // MARK: - Disks

  private let stalled = "campaign 1; settle; stall 2 on; propose 1 a; deliver 1>2 MsgApp"

  @Test("A stalled disk is named") func stalledDisk() throws {
    let commit = try answer("nodes=3 classic slow-disks", stalled, .commit(index: 2, content: nil))
    #expect(commit.obstacles.contains { $0.node == 2 && $0.text.hasSuffix("has a stalled disk (fix: `stall 2 off`)") })
    #expect(try answer("nodes=3 classic slow-disks", stalled, .lag(2)).lines.joined().contains("stalled disk"))
    let elect = try answer("nodes=1 classic slow-disks", "stall 1 on; campaign 1", .elect(1))
    #expect(elect.obstacles.first?.text.contains("stalled disk") == true, "\(text(elect))")
  }

  @Test("The only voter's own vote waits for its disk, and that write elects it") func ownVote() throws {
    let elect = try answer("nodes=1 classic slow-disks", "campaign 1", .elect(1))
    #expect(elect.headline.contains("has to write its own vote to disk before it can ask for votes or win"))
    #expect(elect.lines.contains("Run `persist 1`. Then S1 is elected."))
    #expect(try works("nodes=1 classic slow-disks", "campaign 1", .elect(1)))
    #expect(try works("nodes=1 classic", "", .elect(1)))
  }

  @Test("A solution includes no more disk writes than it needs") func severalWrites() throws {
    let lines = "campaign 1; persist 1; persist 1; propose 1 a; propose 1 b"
    let commit = try answer("nodes=1 classic slow-disks", lines, .commit(index: 2, content: nil))
    #expect(commit.advice?.commands == ["persist 1", "persist 1"], "\(text(commit))")
    #expect(try works("nodes=1 classic slow-disks", lines, .commit(index: 2, content: nil)))
    #expect(try works("nodes=1 classic slow-disks", lines, .commit(index: 3, content: nil)))
  }

  @Test("An acknowledgement in flight is preferred to a later queued write") func acknowledged() throws {
    let commit = try answer(
      "nodes=3 classic slow-disks",
      "campaign 1; settle; propose 1 a; propose 1 b; persist 1; persist 1; deliver 1>2 MsgApp; deliver 1>2 MsgApp; persist 2",
      .commit(index: 2, content: nil))
    #expect(
      commit.obstacles.first { $0.node == 2 }?.text.contains("from S2 to S1 (an acknowledgement of index 2) is in flight") == true,
      "\(text(commit))")
  }

  @Test("A node whose disk lost acknowledged entries is reported as lacking them", arguments: ["wipe", "rollback"])
  func lostDisk(verb: String) throws {
    let loss = "campaign 1; settle; backup 3; propose 1 a; settle; crash 3; \(verb) 3; restart 3"
    // The node halts at the next heartbeat, and never catches up. Up to 0.11 it ran on, and could be added again.
    let halting = try answer("nodes=3 classic", loss, .lag(3))
    #expect(
      !halting.hasHappened && halting.headline.contains("has lost entries from its disk") && halting.advice == nil, "\(text(halting))")
    let lag = try answer("nodes=3 classic rules=0.11", loss, .lag(3))
    #expect(
      !lag.hasHappened && lag.headline.contains("has lost entries from its disk")
        && lag.advice?.commands.filter { !$0.hasPrefix("step") } == ["remove 3", "add 3"],
      "\(text(lag))")
    let anew = "crash 3\nwipe 3\nrestart 3\nremove 3\nsettle\nadd 3\nsettle"
    var story = try Story("nodes=3 classic", "campaign 1\nsettle\npropose 1 a\nsettle\n\(anew)")
    #expect(story.run.whyNot(.lag(3)).hasHappened, "\(text(story.run.whyNot(.lag(3))))")
    try story.perform("propose 1 b\nsettle\nexpect committed 5 b")
  }

  // MARK: - Many messages

  @Test("Many proposals need only their messages", .fullRunOnly, arguments: [3, 5, 9])
  func manyProposals(nodes: Int) throws {
    let lines = "campaign 1; settle" + "abcdefgh".map { "; propose 1 \($0)" }.joined()
    let commit = try answer("nodes=\(nodes) classic", lines, .commit(index: 9, content: nil))
    #expect(commit.outlook == "Waiting is enough.", "\(text(commit))")
    #expect(try works("nodes=\(nodes) classic", lines, .commit(index: 9, content: nil)))
  }

  @Test("Four of eight acknowledgements are advised as one command") func anyOf() throws {
    let commit = try answer("nodes=9 classic", "campaign 1; settle; propose 1 a", .commit(index: 2, content: nil))
    #expect(commit.advice?.commands.count == 1)
  }

  @Test("A rejected append or a forwarded proposal can lead to the commit") func followers() throws {
    let retry =
      "campaign 1; settle; isolate 3; propose 1 x; settle; drop all; heal; crash 1; campaign 2; deliver 2>3 MsgVote; deliver 3>2"
    #expect(try works("nodes=3 classic", retry, .commit(index: 3, content: nil)))
    let commit = try answer("nodes=3 classic", retry, .commit(index: 3, content: nil))
    #expect(
      commit.obstacles.first { $0.node == 3 }?.text.contains("from S2 to S3 (the no-op at index 3) is in flight") == true, "\(text(commit))"
    )
    #expect(try works("nodes=3 classic", "campaign 1; settle; propose 2 x", .commit(index: 2, content: nil)))
  }

  // MARK: - Links and applications

  @Test("A link that blocks one kind of message is named") func blockedKind() throws {
    let lines = "campaign 1; settle; block 1>2 MsgApp; block 1>3 MsgApp; propose 1 x"
    let commit = try answer("nodes=3 classic", lines, .commit(index: 2, content: nil))
    #expect(commit.obstacles.map(\.text) == [2, 3].map { "the link from S1 to S\($0) blocks MsgApp (fix: `unblock 1>\($0) MsgApp`)" })
    #expect(
      try answer("nodes=3 classic", lines, .lag(3)).obstacles.map(\.text) == [
        "the link from S1 to S3 blocks MsgApp (fix: `unblock 1>3 MsgApp`)"
      ])
    let elect = try answer("nodes=3 classic", "block 1>2 MsgVote; campaign 1", .elect(1))
    #expect(elect.obstacles.first?.text == "the link from S1 to S2 blocks MsgVote (fix: `unblock 1>2 MsgVote`)")
  }

  @Test("A paused application is named") func heldApplication() throws {
    let lag = try answer("nodes=3 classic slow-disks", "campaign 1; settle; apply 2 off; propose 1 x; settle", .lag(2))
    #expect(lag.headline == "S2 has not caught up. It knows that index 2 is committed, but has only applied up to index 1.")
    #expect(lag.obstacles.first?.text.contains("(fix: `apply 2 on`)") == true)
  }

  @Test("Conflicting entries are reported") func conflict() throws {
    let lag = try answer(
      "nodes=3 classic",
      "campaign 1; settle; isolate 1; propose 1 a; propose 1 b; campaign 2; deliver 2>3; deliver 3>2; heal; deliver 2>1 MsgVote", .lag(1))
    #expect(lag.headline.contains("has entries that conflict with S2's log from index 2 on"))
  }

  // MARK: - Old leaders

  @Test("A read at a deposed leader waits for a quorum that it cannot get") func deposedRead() throws {
    let before = try answer("nodes=3 classic", "campaign 1; settle; isolate 1; read 1 k", .read(1))
    #expect(before.headline.hasSuffix("S1 needs a quorum to confirm that it is still the leader.") && before.rule == .readIndex)
    let after = try answer("nodes=3 classic", "campaign 1; settle; isolate 1; read 1 k; campaign 2; deliver 2>3; deliver 3>2", .read(1))
    #expect(after.headline.hasSuffix("S2 is the leader of term 2.") && after.rule == .readIndex)
    #expect(after.obstacles.map(\.node) == [2, 3] && after.obstacles.allSatisfy { $0.text.contains("link between S1 and") })
    let lost = try answer("nodes=3 classic", "campaign 1; settle; read 1 k; crash 1", .read(1))
    #expect(lost.headline == "Read 1 was lost when the node that received it crashed.")
    #expect(try answer("nodes=3 classic", "", .read(1)).headline == "There is no read 1.")
  }

  @Test("A transferee is elected regardless of leases") func transfer() throws {
    let setup = "nodes=3 classic checkquorum"
    let elect = try answer(setup, "campaign 1; settle; transfer 2", .elect(2))
    #expect(elect.headline.contains("S1 is transferring leadership to S2"))
    #expect(!text(elect).contains("lease"), "\(text(elect))")
    #expect(try works(setup, "campaign 1; settle; transfer 2", .elect(2)))
    let other = try answer(setup, "campaign 1; settle", .elect(2))
    #expect(text(other).contains("until S1's lease expires"), "\(text(other))")
  }

  @Test("A joint configuration cites the joint quorum rule") func joint() throws {
    let lines = "campaign 1; settle; joint add 4 explicit; settle; propose 1 x"
    #expect(try answer("nodes=3 classic", lines, .commit(index: 3, content: nil)).rule == .jointQuorums)
    #expect(try answer("nodes=3 classic", lines + "; settle", .elect(2)).rule == .jointQuorums)
  }

  @Test("settle reports stalled disks and blocked links") func unsettledReasons() throws {
    var story = try Story("nodes=3 classic slow-disks", "campaign 1\nsettle\nstall 2 on\nstall 3 on\npropose 1 a\nsettle")
    #expect(story.run.cluster.noQuorumReason == "no quorum is up, connected and able to write: the disks of S2 and S3 are stalled")
    story = try Story("nodes=3 classic", "campaign 1\nsettle\ncut 2>1\npropose 1 x")
    #expect(story.run.cluster.unsettledReasons.contains("the link from S2 to S1 is cut"), "\(story.run.cluster.unsettledReasons)")
  }

  // MARK: - Obstacles that a timeout or a command removes

  @Test("A leader decides no index until its leadership transfer times out") func handingOver() throws {
    let lines = "campaign 1; settle; crash 4; transfer 4; propose 2 b; deliver all MsgFastProp; deliver all MsgFastVote"
    let commit = try answer("nodes=4 fast", lines, .commit(index: 2, content: nil))
    #expect(
      commit.headline.hasSuffix("S1 is transferring leadership to S4, so no new proposal gets into its leader-approved log meanwhile."))
    #expect(commit.ticks != nil && commit.advice?.outcome.hasPrefix("‘b’ commits at index 2") == true, "\(text(commit))")
    #expect(try answer("nodes=4 fast", lines, .fastTrack).headline.contains("S1 is transferring leadership to S4"))
  }

  @Test("If only a timeout can decide an index, the answer gives the number of ticks") func overdue() throws {
    let commit = try answer(
      "nodes=3 fast", "campaign 1; settle; propose 2 x; drop all MsgFastProp; deliver all MsgFastVote", .commit(index: 2, content: nil))
    #expect(commit.ticks == 2, "\(text(commit))")
  }

  @Test("The answer names the command that ends a joint configuration or resumes a paused application") func commands() throws {
    let joint = try answer("nodes=3 fast", "campaign 1; settle; joint add 4 remove 3 explicit; settle", .fastTrack)
    #expect(joint.headline.hasSuffix("The joint configuration lasts until you run `leave`."))
    let held = try answer("nodes=3 classic slow-disks", "campaign 1; settle; apply 2 off; propose 1 x; settle; read 2 k; settle", .read(1))
    #expect(held.obstacles.first?.text.contains("(fix: `apply 2 on`)") == true, "\(text(held))")
  }

  // MARK: - Nodes that do not answer

  @Test("A voter that has not learned of its promotion is not called a non-member") func newVoter() throws {
    let elect = try answer("nodes=3 classic", "campaign 1; settle; add 4; deliver all; deliver all", .elect(4))
    #expect(elect.headline.contains("is a voter in S1's configuration, but has not applied that change yet"), "\(text(elect))")
  }

  @Test("A grant that waits for a disk and a refusal in flight are both reported") func answers() throws {
    let grant = try answer(
      "nodes=3 classic slow-disks", "campaign 1; settle; crash 1; stall 3 on; campaign 2; persist 2; deliver all", .elect(2))
    #expect(grant.obstacles.first { $0.node == 3 }?.text.contains("stalled disk") == true, "\(text(grant))")
    let refusal = try answer(
      "nodes=3 classic", "campaign 1; settle; isolate 3; propose 1 a; settle; drop all; heal; campaign 3; deliver all", .elect(3))
    #expect(refusal.obstacles.first { $0.node == 1 }?.text.contains("(vote refused) is in flight") == true, "\(text(refusal))")
  }

  @Test("A voter that ignores vote requests because of a lease is reported with that lease") func leases() throws {
    let elect = try answer("nodes=3 classic checkquorum", "campaign 1; settle; campaign 2; deliver all", .elect(2))
    #expect(
      elect.obstacles.first { $0.node == 1 }?.text.hasPrefix("ignores vote requests outside a leadership transfer while it leads") == true,
      "\(text(elect))")
    #expect(
      elect.obstacles.first { $0.node == 3 }?.text.hasPrefix("ignores vote requests outside a leadership transfer until S1's lease expires")
        == true, "\(text(elect))"
    )
  }

  @Test("A node that is down has to be restarted first") func down() throws {
    let lag = try answer("nodes=3 classic", "campaign 1; settle; crash 3; propose 1 a; settle", .lag(3))
    #expect(lag.headline == "S3 has not caught up. It is down (fix: `restart 3`). It is missing entry 2.")
  }

  @Test("An undeliverable request or an unknown leader keeps a read waiting") func requests() throws {
    let down = try answer("nodes=3 classic", "campaign 1; settle; crash 1; read 2 k", .read(1))
    #expect(down.headline.contains("from S2 to S1 cannot be delivered. S1 is down"), "\(text(down))")
    let unknown = try answer("nodes=3 classic", "campaign 1; settle; forget-leader 2; read 2 k", .read(1))
    #expect(unknown.headline.contains("S2 does not know of a leader"), "\(text(unknown))")
  }

  @Test("Messages from the leader of an older term are rejected because of their term") func olderLeader() throws {
    let story = try Story(
      "nodes=3 classic", "campaign 1\nsettle\nisolate 1\npropose 1 red\ncampaign 2\nsettle\nheal\ndeliver 1>3 MsgApp")
    #expect(!story.texts.contains { $0.contains("rejects the entries") })
  }
}
