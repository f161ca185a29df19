import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import Testing

/// A lost write is attributed to the disk that lost it, not to a message or to another disk.
@Suite("Disks that lose writes") struct DiskLossTests {
  private let rolledBack = "campaign 1\nsettle\nbackup 3\npropose 1 a\nsettle\ncrash 3\nrollback 3\nrestart 3\n"

  private func why(_ story: Story, _ start: String) throws -> Why {
    let line = try story.line { $0.hasPrefix(start) }
    return try #require(story.run.explainWhy(event: line.event, part: line.part))
  }

  @Test("A heartbeat that commits beyond a rolled-back log is valid, and the disk is blamed") func heartbeat() throws {
    let story = try Story("nodes=3 classic", rolledBack + "tick 1\ndeliver 1>3")
    let why = try why(story, "has lost entries that it acknowledged")
    #expect(
      why.headline
        == "has lost entries that it acknowledged: index 2 is committed, but its log ends at index 1; S3's disk was rolled back "
        + "to its state at event 14 (see event 25)"
    )
    #expect(why.paragraph.hasPrefix("A leader trusts an acknowledgement"))
    #expect(why.rule == .durability && !story.texts.contains { $0.contains("malformed") })
  }

  @Test("With today's rules the node then halts, which violates nothing") func halts() throws {
    let story = try Story("nodes=3 classic", rolledBack + "tick 1\ndeliver 1>3")
    _ = try why(story, "has lost entries that it acknowledged")
    #expect(story.run.cluster.running(3)?.replica.haltReason != nil)
    #expect(story.run.cluster.violations.isEmpty)
  }

  @Test("The leader trusts the lost acknowledgement, and settle still terminates") func refusal() throws {
    var story = try Story("nodes=3 classic", rolledBack + "propose 1 b\ndeliver 1>3 MsgApp\ndeliver 3>1 MsgAppResp")
    let why = try why(story, "ignores the rejection: S3 has already acknowledged index 2")
    #expect(
      why.paragraph.hasSuffix("S3's disk was rolled back to its state at event 14 (see event 25), so Raft's guarantees may not hold.")
    )
    #expect(throws: CommandFailure.self) { try story.perform("settle") }
    #expect(story.run.cursor < 20_000)
  }

  @Test("If two disks were wiped, both are named") func bothNamed() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\npropose 1 a\nsettle\ncrash all\nwipe 1\nwipe 2\nrestart all\ncampaign 1\ndeliver 1>2\ndeliver 2>1")
    let line = try story.line { $0.hasPrefix("SAFETY BROKEN BY A DISK FAULT (two leaders in one term)") }
    #expect(line.text.contains("S1's disk came back empty") && line.text.contains("S2's disk came back empty"))
    let elected = try why(story, "becomes the leader of term 1")
    #expect(
      elected.paragraph.hasSuffix(
        "S2's disk came back empty (see event 27), so Raft's guarantees may not hold."
      )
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
    let line = try story.line { $0.contains("(a committed entry is lost)") }
    #expect(line.text.contains("S2's disk came back empty") && !line.text.contains("S1's disk"), "\(line.text)")
  }

  @Test("A leader that has lost its log reports the entries that only a follower has") func shortLeader() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\npropose 1 a\nsettle\ncrash all\nwipe 1\nwipe 2\nrestart all\ncampaign 1\ndeliver 1>2\ndeliver "
        + "2>1\nexpect violation one-leader\n"
        + "play 60")
    #expect(!story.texts.contains { $0.contains("entries are compacted") || $0.contains("malformed") })
    let stopped = try why(story, "halts: S3 has acknowledged 2, and this log ends at 1")
    #expect(stopped.paragraph.hasPrefix("S1 reached a state that is possible only if a rule was broken or data was lost"))
  }

  @Test("A node rejects conflicting entries from a leader that was elected after a disk rollback") func committedDiffers() throws {
    let story = try Story(
      "nodes=3 classic",
      "campaign 1\nsettle\nbackup 2\nisolate 3\npropose 1 a\nsettle\ncrash 2\nrollback 2\nheal\ncut 1-2 1-3\nrestart "
        + "2\ncampaign 2\ndeliver 2>3 MsgVote\n"
        + "deliver 3>2 MsgVoteResp\nheal\ndeliver 2>1 MsgApp")
    let why = try why(story, "rejects the entries from S2: it has a different entry committed at index 2; S2's disk")
    #expect(
      why.paragraph.hasSuffix(
        "S2's disk was rolled back to its state at event 14 (see event 22), so Raft's guarantees may not hold."))
  }

  @Test("A disk that falsely reports success is blamed, with the event, and a crash loses those writes") func lying() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\nlie 2\npropose 1 a\nsettle\ncrash 2")
    let accepted = try story.line { $0 == "accepts index 2 from S1" }
    let lie = try why(story, "S2's disk lost writes that it had acknowledged (see event \(accepted.event - 1));")
    #expect(lie.paragraph.hasPrefix("A node that forgets its writes may vote twice"))
    let crash = try why(story, "crashes and loses its memory, along with the writes that its disk only pretended to make")
    #expect(!crash.paragraph.contains("No other node relies"))
  }
}
