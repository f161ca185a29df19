import Raft
import RaftCoding
import RaftRecording
import Runs
import Simulation
import Testing

@Suite("Nodes that are observed while they run") struct ObservationTests {
  /// Returns a cluster with a leader and an observer that attached after the first commit.
  private func observed(piece: Int = .max) throws -> ObservedRun {
    let observed = ObservedRun(settings: ClusterSettings(nodeCount: 3))
    observed.apply(.campaign(1))
    deliver(observed)
    observed.apply(.propose(node: 1, value: "before"))
    deliver(observed)
    for id in NodeID(1)...3 { observed.connect(id) }
    try rest(observed, piece: piece)
    return observed
  }

  private func deliver(_ observed: ObservedRun) {
    while let next = observed.cluster.network.nextDeliverable { observed.apply(.deliver(next.number)) }
  }

  /// Advances time until the observer has caught up.
  private func rest(_ observed: ObservedRun, ticks: Int = 60, piece: Int = .max, staying: Bool = false) throws {
    for _ in 0..<ticks {
      observed.apply(.tick(nil))
      deliver(observed)
      try observed.observe(piece: piece, staying: staying)
    }
  }

  private func expectSameLogs(_ observed: ObservedRun, _ comment: Comment) throws {
    let run = try #require(observed.run)
    for node in observed.cluster.nodes {
      guard let real = node.raft?.replica else { continue }
      let shown = try #require(run.cluster.node(node.id)?.raft?.replica, comment)
      #expect(shown.log.allEntries == real.log.allEntries && shown.log.committed == real.log.committed, comment)
      #expect(shown.term == real.term && shown.leader == real.leader, comment)
    }
    #expect(run.cluster.violations.isEmpty, comment)
  }

  @Test("are shown as they are, however the stream is chunked", arguments: [7, 1000, .max]) func pieces(piece: Int) throws {
    let observed = try observed(piece: piece)
    observed.apply(.propose(node: 2, value: "after"))
    try rest(observed, piece: piece)
    try expectSameLogs(observed, "pieces of \(piece)")
    let run = try #require(observed.run)
    #expect(run.cluster.commits.records.contains { $0.tag == "after" })
    #expect(observed.merger.missingInputCount == 0 && observed.merger.lag(at: observed.now) < 100_000)
    // Events from before the observer attached aren't replayed.
    #expect(!run.milestones.contains { $0.event < 4 && $0.kind == .election })
  }

  @Test("keep running while the view is rewound or forked") func lookingBack() throws {
    let observed = try observed()
    let moment = try #require(observed.run).eventCount
    observed.change { run in
      run.seek(to: moment / 2)
      let digest = run.stateDigest()
      run.seek(to: moment)
      run.seek(to: moment / 2)
      #expect(run.stateDigest() == digest)
    }
    observed.apply(.propose(node: 1, value: "meanwhile"))
    try rest(observed)
    #expect(observed.run?.cursor == moment / 2 && observed.run?.isAtLiveHead == false)
    observed.change { $0.seek(to: $0.eventCount) }
    try expectSameLogs(observed, "after looking back")
    // Running a command at the latest event of a live run creates a simulated branch.
    try observed.change { run in
      let end = run.eventCount
      _ = try run.perform(line: "propose leader beside")
      _ = try run.perform(line: "settle")
      #expect(run.branch == 1 && run.branches[0].eventCount == end && !run.isAtLiveHead)
    }
    try rest(observed)
    observed.change { $0.checkout(0) }
    try expectSameLogs(observed, "after acting")
    #expect(observed.run?.cluster.commits.records.contains { $0.tag == "beside" } == false)
  }

  @Test("Pausing the view does not pause the cluster") func held() throws {
    let observed = try observed()
    let cursor = observed.run?.cursor
    try rest(observed, staying: true)
    #expect(observed.run?.cursor == cursor)
    observed.change { $0.seek(to: $0.eventCount) }
    try rest(observed)
    try expectSameLogs(observed, "after it was held")
  }

  @Test("A killed node is unknown until it reconnects") func killed() throws {
    let observed = try observed()
    observed.apply(.crash(1, .now))
    observed.hangUp(1)
    try rest(observed)
    #expect(observed.run?.cluster.node(1)?.isUnknown == true)
    let leader = try #require(observed.run?.cluster.leader)
    #expect(leader != 1 && observed.cluster.leader == leader)
    observed.apply(.restart(1))
    observed.connect(1)
    observed.apply(.propose(node: leader, value: "without"))
    try rest(observed)
    try expectSameLogs(observed, "after the restart")
  }

  @Test("A slow observer is disconnected, restarts and sees the gap") func slow() throws {
    let observed = try observed()
    observed.connect(2, byteCountMax: 200)
    observed.merger.lose(1, because: "the test is slow")
    observed.apply(.tick(nil))
    for number in 1...20 {
      observed.apply(.propose(node: 1, value: "a long value, the \(number)th"))
      deliver(observed)
    }
    try observed.observe()
    observed.connect(2)
    try rest(observed)
    #expect(observed.merger.missingInputCount > 20)
    try expectSameLogs(observed, "after the cut")
  }

  @Test("A silent node delays the others only briefly") func silent() throws {
    let observed = try observed()
    let before = try #require(observed.run).eventCount
    for _ in 0..<100 {
      observed.apply(.tick(1))
      observed.apply(.tick(2))
      try observed.observe()
    }
    #expect(try #require(observed.run).eventCount > before + 20)
  }

  @Test("Corrupt bytes get a one-line error and never trap") func hostile() throws {
    let bytes = try observerStream()
    var foundCount = 0
    let positions = stride(from: 0, to: bytes.count, by: 13)
    for position in positions {
      var damaged = bytes
      damaged[position] ^= UInt8(truncatingIfNeeded: 1 << (position % 8))
      var merger = LiveMerger(names: ["node 1"])
      do {
        let isFollowed = try merger.take(damaged, from: 0, at: 1)
        for count in UInt64(1)...3 { _ = merger.events(at: count * 3_000_000) }
        // After corrupt input, the merger must stop following the stream.
        if try !isFollowed || !merger.take([0], from: 0, at: 9_000_001) { foundCount += 1 }
      } catch {
        foundCount += 1
        #expect(!"\(error)".contains("\n"))
      }
    }
    // Not every corruption is detected: an increased length just makes the reader wait for more data.
    #expect(foundCount > Array(positions).count * 3 / 4)
    // An absurd length must be rejected before anything is allocated.
    var merger = LiveMerger(names: ["node 1"])
    #expect(throws: (any Error).self) { try merger.take(RecordingFormat.magic + [UInt8](repeating: 0xff, count: 8), from: 0, at: 1) }
  }

  @Test("Invalid inputs with valid checksums end that node's replay") func invalidInputs() throws {
    let bytes = try observerStream(isLeader: true)
    let records = StreamRecords(bytes).records
    var followedCount = 0
    for round in 0..<200 {
      var changed = records
      let place = 1 + round * 7 % (records.count - 1)
      changed[place][round * 31 % changed[place].count] = UInt8(truncatingIfNeeded: round &* 73 &+ 5)
      var merger = LiveMerger(names: ["node 1"])
      guard (try? merger.take(StreamRecords(changed).bytes, from: 0, at: 1)) != nil else { continue }
      let steps = merger.events(at: 3_000_000)
      guard var run = merger.run(at: 3_000_000) else { continue }
      for step in steps { run.follow(step) }
      followedCount += run.eventCount > 1 ? 1 : 0
    }
    #expect(followedCount > 100)
  }

  /// Returns the stream that a single node sends to an observer.
  private func observerStream(isLeader: Bool = false) throws -> [UInt8] {
    let recorder = FlightRecorder()
    let stream = RecordingStream(byteCountMax: 1 << 20) {}
    recorder.add(stream)
    var node = try RawNode(config: Config.published(id: 1), storage: MemoryStorage())
    node.record(to: recorder)
    if isLeader { try node.bootstrap(peers: [Peer(id: 1)]) }
    for number in 0..<40 {
      node.tick()
      if number > 30 && isLeader { _ = try? node.propose(Array("value \(number)".utf8)) }
      while isLeader && node.hasReady() {
        let ready = node.ready()
        try node.storage.write(ready.storageWrite)
        for entry in ready.committedEntries { if let change = try entry.confChange() { try node.applyConfChange(change) } }
        node.advance()
      }
    }
    return try #require(stream.next())
  }
}
