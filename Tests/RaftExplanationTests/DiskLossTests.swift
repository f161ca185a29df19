import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import Testing

/// What a disk has acknowledged and lost is told as that, at the node that lost it: no message is blamed, and no other disk.
@Suite("What disks lose") struct DiskLossTests {
  private let rolledBack = "campaign 1\nsettle\nbackup 3\npropose 1 a\nsettle\ncrash 3\nrollback 3\nrestart 3\n"

  private func why(_ story: Story, _ start: String) throws -> Why {
    let line = try story.line { $0.hasPrefix(start) }
    return try #require(story.run.explainWhy(event: line.event, part: line.part))
  }

  @Test("A heartbeat is sound that commits more than a rolled-back disk holds") func heartbeat() throws {
    let story = try Story("nodes=3 classic", rolledBack + "tick 1\ndeliver 1>3")
    let why = try why(story, "has lost entries that it acknowledged")
    #expect(
      why.headline
        == "has lost entries that it acknowledged: index 2 is committed, but its log ends at index 1; S3's disk came back as it "
        + "had been in event 14 (event 25)"
    )
    #expect(why.paragraph.hasPrefix("The message is valid: S3 had acknowledged the entries up to index 2.") && why.arithmetic == ["2 > 1"])
    #expect(why.rule == .durability && !story.texts.contains { $0.contains("malformed") })
  }

  @Test("The leader relies on the acknowledgement, and settle ends all the same") func refusal() throws {
    var story = try Story("nodes=3 classic", rolledBack + "propose 1 b\ndeliver 1>3 MsgApp\ndeliver 3>1 MsgAppResp")
    let why = try why(story, "ignores the rejection: S3 has already acknowledged index 2")
    #expect(why.paragraph.contains("But S3's disk came back as it had been in event 14 (event 25)"))
    #expect(throws: CommandFailure.self) { try story.perform("settle") }
    #expect(story.run.cursor < 20_000)
  }

  @Test("Where two disks came back empty, both are named, and an untouched one is not") func bothNamed() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\npropose 1 a\nsettle\ncrash all\nwipe 1\nwipe 2\nrestart all\ncampaign 1\ndeliver 1>2\ndeliver 2>1")
    let line = try story.line { $0.hasPrefix("BROKEN BY A DISK, not by Raft: one-leader") }
    #expect(line.text.contains("S1's disk came back empty") && line.text.contains("S2's disk came back empty"))
    let elected = try why(story, "becomes the leader of term 1")
    #expect(
      elected.paragraph.hasPrefix("This would be guaranteed if disks never lost acknowledged writes: a quorum voted for S1 in term 1")
    )
  }

  @Test("Only the disks of the nodes concerned are blamed") func othersNot() throws {
    let story = try Story(
      "nodes=5 classic",
      """
      campaign 1
      settle
      propose 1 a
      deliver 1>2 MsgApp
      deliver 1>3 MsgApp
      deliver 2>1 MsgAppResp
      deliver 3>1 MsgAppResp
      crash all
      wipe 2
      wipe 1
      drop all
      restart 2
      restart 4
      restart 5
      campaign 4
      deliver 4>2 MsgVote
      deliver 4>5 MsgVote
      deliver 2>4 MsgVoteResp
      deliver 5>4 MsgVoteResp
      """)
    let line = try story.line { $0.contains("leader-completeness") }
    #expect(line.text.contains("S2's disk came back empty") && !line.text.contains("S1's disk"), "\(line.text)")
  }

  @Test("A leader that has lost its log says what a follower has and it has not") func shortLeader() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\npropose 1 a\nsettle\ncrash all\nwipe 1\nwipe 2\nrestart all\ncampaign 1\ndeliver 1>2\ndeliver "
        + "2>1\nexpect violation one-leader\n"
        + "play 60")
    #expect(!story.texts.contains { $0.contains("entries are compacted") || $0.contains("malformed") })
    let stopped = try why(story, "halts: S3 has acknowledged 2, and this log ends at 1")
    #expect(stopped.paragraph.hasPrefix("S1 detected something that cannot happen"))
  }

  @Test("The entries of a leader that was elected by a lost log are refused, and why") func committedDiffers() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\nbackup 2\nisolate 3\npropose 1 a\nsettle\ncrash 2\nrollback 2\nheal\ncut 1-2 1-3\nrestart "
        + "2\ncampaign 2\ndeliver 2>3 MsgVote\n"
        + "deliver 3>2 MsgVoteResp\nheal\ndeliver 2>1 MsgApp")
    let why = try why(story, "rejects the entries from S2, the leader: it has a different entry committed at index 2; S2's disk")
    #expect(why.paragraph.contains("S1 keeps its own entry at index 2. S2 was elected without it."))
  }

  @Test("A disk that lied is told by the event in which it did, and the crash keeps nothing of that") func lying() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nlie 2\npropose 1 a\nsettle\ncrash 2")
    let accepted = try story.line { $0 == "accepts index 2 from S1" }
    let lie = try why(story, "S2's disk had not written what it had acknowledged (event \(accepted.event - 1));")
    #expect(lie.paragraph.hasPrefix("Other nodes rely on what S2 has acknowledged"))
    let crash = try why(story, "crashes and loses its memory, along with the writes that its disk only pretended to make")
    #expect(!crash.paragraph.contains("No other node relies"))
  }
}
