import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TestSupport
import Testing

/// Explanations for queued writes, lagging nodes, pending reads and expired leases.
@Suite("Pending writes, lagging nodes and reads") struct WaitingTests {
  // MARK: - Slow disks

  private let waiting = "campaign 1\nsettle\npropose 1 a\npersist 1\ndeliver 1>2 MsgApp\ndeliver 1>3 MsgApp"

  @Test("Unwritten entries are reported, along with each write that would commit them") func followersWrite() throws {
    let story = try Story("nodes=3 classic slow-disks", waiting)
    #expect(
      try story.line { $0.hasPrefix("queues") }.text
        == "queues a disk write of ‘a’ at index 2; replies that depend on the write have to wait")
    let answer = story.run.whyNot(.commit(index: 2, content: nil))
    #expect(answer.needs.map(\.text) == ["Acknowledgements of index 2: 1 of the 2 needed (S1)"])
    #expect(answer.obstacles.map(\.text) == Array(repeating: "has not written ‘a’ at index 2 to disk yet (1 write queued)", count: 2))
    #expect(
      answer.ways.map { $0.steps.map { $0.text(using: .etcd) } } == [
        ["run `persist 2` (S2 writes ‘a’ at index 2) and deliver the reply"],
        ["run `persist 3` (S3 writes ‘a’ at index 2) and deliver the reply"],
      ])
    for way in answer.ways {
      var after = story.run
      after.applySteps(way)
      #expect(after.cluster.commits[2]?.tag == "a")
    }
  }

  @Test("The leader's own disk counts like any other") func leaderWrites() throws {
    let story = try Story(
      "nodes=3 classic slow-disks", "campaign 1\nsettle\npropose 1 a\ndeliver 1>2 MsgApp\npersist 2\ndeliver 2>1 MsgAppResp")
    let answer = story.run.whyNot(.commit(index: 2, content: nil))
    #expect(answer.needs.map(\.text) == ["Acknowledgements of index 2: 1 of the 2 needed (S2)"])
    #expect(answer.obstacles.first { $0.node == 1 }?.text == "has not written ‘a’ at index 2 to disk yet (1 write queued)")
    #expect(answer.ways.first?.steps.map { $0.text(using: .etcd) } == ["run `persist 1` (S1 writes ‘a’ at index 2)"])
  }

  @Test("A candidate writes its own vote before it sends requests") func candidateWrites() throws {
    let story = try Story("nodes=3 classic slow-disks", "campaign 1\nsettle")
    let answer = story.run.whyNot(.elect(2))
    #expect(answer.opening == [.campaign(2), .persist(2)] && answer.ways.count == 2)
    var run = story.run
    for input in answer.opening { run.apply(input) }
    run.applySteps(try #require(answer.ways.first))
    #expect(run.cluster.leader == 2)
  }

  @Test("With slow disks, every suggested solution works, and if there is none, no short schedule commits the index")
  func slowDisks() throws {
    var wayCount = 0
    var noWayCount = 0
    for seed in 1...Seeds.count(usual: 16) {
      var settings = RandomInputs.settings(seed: seed)
      settings.hasSlowDisks = true
      var run = Run(settings: settings)
      var inputs = RandomInputs(seed: seed)
      for event in 1...120 {
        let writing = run.cluster.nodes.first { !$0.waitingWrites.isEmpty }
        run.apply(event % 3 != 0 ? inputs.next(run.cluster) : writing.map { .persist($0.id) } ?? inputs.next(run.cluster))
        guard event % 8 == 0 else { continue }
        let index = run.cluster.commits.lastIndex + 1
        let answer = run.whyNot(.commit(index: index, content: nil))
        for way in answer.ways {
          wayCount += 1
          var after = run
          for input in answer.opening { after.apply(input) }
          after.applySteps(way)
          #expect(after.cluster.commits[index] != nil, "seed \(seed), event \(run.cursor): \(way.text(using: .etcd))")
        }
        if answer.ways.isEmpty && answer.isComplete && !answer.hasHappened {
          noWayCount += 1
          #expect(Schedules.committing(index, from: run.cluster, steps: 2) == nil, "seed \(seed), event \(run.cursor)")
        }
      }
    }
    #expect(wayCount > 20 && noWayCount > 20, "\(wayCount) ways, \(noWayCount) times none")
  }

  // MARK: - Nodes that lag

  @Test("A follower with a full window lags until it acknowledges") func fullWindow() throws {
    let story = try Story("nodes=3 classic inflight=1 message=0", "campaign 1\nsettle\npropose 1 a\npropose 1 b\npropose 1 c")
    let answer = story.run.whyNot(.lag(3))
    #expect(answer.headline == "S3 has not caught up. It is missing entries 2–4.")
    #expect(
      answer.needs.map(\.text) == [
        "S1 is replicating to S3 (match index 1, next index 3) and is waiting for a reply",
        "S1 has reached its flow-control limit for S3, with 1 unacknowledged append (5 bytes)",
      ]
    )
    #expect(answer.obstacles.map(\.text) == ["MsgApp #14 from S1 to S3 (‘a’ at index 2) is in flight"])
    #expect(answer.ways.first?.outcome == "S3 catches up with S1 through index 4")
  }

  @Test("A follower that needs compacted entries gets a snapshot") func snapshot() throws {
    let rounds = Array(repeating: "deliver all but MsgSnap", count: 4).joined(separator: "\n")
    let story = try Story(
      "nodes=3 classic", "campaign 1\nsettle\nisolate 3\npropose 1 a\npropose 1 b\nsettle\ndrop all\ncompact 1\nheal\ntick\n\(rounds)")
    let answer = story.run.whyNot(.lag(3))
    #expect(answer.needs.first?.text.hasPrefix("S1 is sending S3 a snapshot (match index 1") == true, "\(answer.lines)")
    #expect(answer.obstacles.first?.text.contains("from S1 to S3 (up to index 3) is in flight") == true)
    #expect(answer.ways.first?.steps.first?.kind == .snapshot)
  }

  @Test("Nodes that are cut off, down, removed or up to date are reported as such") func otherLags() throws {
    var story = try Story("nodes=3 classic", "campaign 1\nsettle")
    #expect(story.run.whyNot(.lag(2)).hasHappened && story.run.whyNot(.lag(1)).headline.hasPrefix("S1 is the leader"))
    try story.perform("cut 1 3\npropose 1 a\nsettle")
    #expect(story.run.whyNot(.lag(3)).obstacles.first?.text.contains("the link between S1 and S3 is cut") == true)
    try story.perform("crash 3")
    #expect(story.run.whyNot(.lag(3)).headline.contains("It is down"))
    try story.perform("remove 3\nsettle")
    #expect(story.run.whyNot(.lag(3)).headline == "S3 is not a member of S1's configuration.")
  }

  @Test("An acknowledgement says what the leader learns from it") func progress() throws {
    let story = try Story("nodes=3 classic", "campaign 1\nsettle\npropose 1 a\ndeliver 1>2 MsgApp\ndeliver 2>1 MsgAppResp")
    #expect(try story.line { $0.contains("MsgAppResp") }.text.hasSuffix("acknowledgement of index 2; match index 1 → 2"))
  }

  // MARK: - Reads

  @Test("A read is followed from the request to the answer") func read() throws {
    var story = try Story("nodes=3 classic", "campaign 1\nsettle\nput 1 k v\nsettle\nread 2 k")
    #expect(story.run.whyNot(.read(1)).headline.contains("from S2 to S1 is in flight"))
    try story.perform("deliver MsgReadIndex")
    let answer = story.run.whyNot(.read(1))
    #expect(answer.headline == "Read 1 has not been answered. S1 needs a quorum to confirm that it is still the leader.")
    #expect(answer.needs.map(\.text) == ["Confirmations: 1 of the 2 needed (S1)"] && answer.ways.count == 2 && answer.rule == .readIndex)
    story = try Story("nodes=3 classic", "read 1 k")
    #expect(story.run.whyNot(.read(1)).headline.hasSuffix("There is no leader."))
  }

  @Test("A read before the leader's first commit waits for its no-op") func readBeforeNoop() throws {
    let story = try Story("nodes=3 classic", "campaign 1\ndeliver all MsgVote\ndeliver all MsgVoteResp\nread 1 k")
    let answer = story.run.whyNot(.read(1))
    #expect(answer.rule == .noop && answer.ways.count == 2 && answer.headline.contains("until its no-op at index 1 is committed"))
  }

  private let overrun = "campaign 1\nsettle\nput 1 k old\nsettle\ntransfer 2\ndeliver MsgTimeoutNow\nisolate 1\nsettle\n"

  @Test("A stale lease read names the newer leader and the missed write") func staleRead()
    throws
  {
    var story = try Story("nodes=3 classic checkquorum lease-reads", overrun + "put 2 k new\nsettle\nread 1 k\nexpect read 1 k old")
    let line = try story.line { $0.hasPrefix("the read is stale") }
    let record = try #require(story.run.cluster.commits.records.last)
    #expect(
      line.text
        == "the read is stale: S2 is already the leader of term 2, and ‘new’ was committed at index \(record.index) in event "
        + "\(record.event), before the read began. Lease reads can be stale"
    )
    #expect(line.rule == .leaseReads && story.run.cluster.violations.isEmpty)
    try story.perform("expect violation lease-reads-current")
  }

  @Test("An expired lease is harmless if no write was missed, and a valid one is not mentioned") func freshRead() throws {
    let story = try Story("nodes=3 classic checkquorum lease-reads", overrun + "read 1 k")
    #expect(
      try story.line { $0.hasPrefix("the lease") }.text.hasSuffix("the read did not miss any write") && story.run.cluster.unpromised.isEmpty
    )
    let usual = try Story("nodes=3 classic checkquorum lease-reads", "campaign 1\nsettle\nput 1 k v\nsettle\nread 1 k\nexpect read 1 k v")
    #expect(!usual.texts.contains { $0.contains("stale") || $0.contains("the lease") })
  }
}
