import Raft
import RaftRecording
import Runs
import Simulation
import Testing

@Suite("Attaching to a large or busy node") struct AttachingTests {
  private let second: UInt64 = 1_000_000

  private func leader(snapshotByteCount: Int = 0) throws -> RawNode<MemoryStorage> {
    var snapshot = Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1)
    snapshot.data = [UInt8](repeating: 7, count: snapshotByteCount)
    var node = try RawNode(
      config: Config.published(id: 1), storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1)))
    try node.campaign()
    try settle(&node)
    return node
  }

  private func settle(_ node: inout RawNode<MemoryStorage>) throws {
    while node.hasReady() {
      let ready = node.ready()
      try node.storage.write(ready.storageWrite)
      node.advance()
    }
  }

  /// Attaches to the node, lets it commit three values, and returns what the observer shows.
  private func observe(_ node: inout RawNode<MemoryStorage>, payloads: RecorderOptions.Payloads = .kept) throws -> Cluster {
    var options = RecorderOptions()
    options.payloads = payloads
    options.inputsPerMark = 1
    let recorder = FlightRecorder(options: options)
    node.record(to: recorder)
    try node.propose([1])
    // Attach the stream at this point, so that the next recorded input is a `Ready` with an entry to write.
    let stream = RecordingStream(byteCountMax: 1 << 20) {}
    recorder.add(stream)
    for value in UInt8(2)...3 {
      try settle(&node)
      try node.propose([value])
    }
    try settle(&node)
    recorder.flush()
    var merger = LiveMerger(names: ["node 1"])
    let bytes = try #require(stream.next())
    _ = try merger.take(bytes, from: 0, at: 1)
    merger.lose(0, because: "the test has ended")
    let steps = merger.events(at: 3 * second)
    var run = try #require(merger.run(at: 3 * second))
    for step in steps where step.event != .ends("the test has ended") { run.follow(step) }
    return run.cluster
  }

  @Test("An observer gets the server's latest choice of track, until the connection ends") func trackReports() throws {
    var node = try leader()
    let recorder = FlightRecorder()
    let stream = RecordingStream(byteCountMax: 1 << 20) {}
    recorder.add(stream)
    node.record(to: recorder)
    for (isFast, reason) in [(true, "first"), (false, "second")] {
      recorder.report(TrackReport(isFast: isFast, reason: reason))
      node.tick()
    }
    var merger = LiveMerger(names: ["node 1"])
    #expect(try merger.take(try #require(stream.next()), from: 0, at: 1))
    _ = merger.events(at: 3 * second)
    #expect(merger.trackReports == [1: TrackReport(isFast: false, reason: "second")])
    merger.lose(0, because: "the test has ended")
    #expect(merger.trackReports.isEmpty)
  }

  @Test("A response that arrives before its sender records the end of its write is delivered, not lost") func earlyResponse() throws {
    var settings = ClusterSettings(nodeCount: 2)
    settings.isRecorded = true
    var run = Run(settings: settings)
    var nodes = try [1, 2].map { (id: NodeID) in
      var config = Config.published(id: id)
      (config.enableFastPath, config.asyncStorageWrites) = (true, id == 2)
      let snapshot = Snapshot(confState: ConfState(voters: [1, 2]), index: 1, term: 1)
      return try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1)))
    }
    func follow(_ id: NodeID, _ event: RecordedStep.Event) { run.follow(RecordedStep(node: id, time: 1, event: event)) }
    for node in nodes { follow(node.replica.id, .begins(RecordedNode(node), .first)) }
    try nodes[0].campaign()
    let request = try #require(nodes[0].ready().messages.first)
    try nodes[1].step(request)
    let responses = try #require(nodes[1].ready().messages.first { $0.kind == .storageAppend }).responses
    try #require(responses.map(\.kind) == [.voteResponse, .storageAppendResponse])
    follow(1, .takes([.campaign, .ready, .advance]))
    follow(2, .takes([.step(request), .ready]))
    follow(1, .takes([.step(responses[0])]))
    follow(2, .takes([.step(responses[1])]))
    #expect(run.cluster.network.messages.isEmpty && run.cluster.violations.isEmpty)
  }

  @Test("An observer that arrives just before a Ready sees its write") func duringReady() throws {
    var node = try leader()
    let cluster = try observe(&node)
    #expect(cluster.running(1)?.replica.log.allEntries == node.replica.log.allEntries)
    #expect(cluster.violations.isEmpty)
  }

  @Test("An observer that arrives while entries are being applied sees no gap in them") func duringApply() throws {
    var config = Config.published(id: 1)
    config.asyncStorageWrites = true
    let snapshot = Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1)
    var node = try RawNode(config: config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 1)))
    var inputs: [NodeInput] = []
    // Takes an input and completes the writes that follow. The state machine never answers.
    func take(_ input: NodeInput) throws {
      inputs.append(input)
      for write in node.take(input)?.messages ?? [] where write.kind == .storageAppend {
        try node.storage.write(write.storageWrite)
        for response in write.responses { try take(.step(response)) }
      }
      if node.hasReady() { try take(.ready) }
    }
    try take(.campaign)
    let start = node
    try #require(start.replica.log.applying == start.replica.log.applied + 1)
    inputs = []
    try take(.propose([[1]]))
    var settings = ClusterSettings(nodeCount: 1)
    settings.isRecorded = true
    var run = Run(settings: settings)
    run.follow(RecordedStep(node: 1, time: 1, event: .begins(RecordedNode(start), .first)))
    run.follow(RecordedStep(node: 1, time: 2, event: .takes(inputs)))
    #expect(run.cluster.node(1)?.application.appliedIndex == 3)
    #expect(run.cluster.violations.isEmpty)
  }

  @Test("The observer does not keep the data of a large snapshot", arguments: [RecorderOptions.Payloads.kept, .hashed])
  func largeSnapshot(payloads: RecorderOptions.Payloads) throws {
    var node = try leader(snapshotByteCount: (1 << 20) + 1)
    let cluster = try observe(&node, payloads: payloads)
    let shown = try #require(cluster.running(1))
    #expect(shown.storage.snapshot().index == 1 && shown.storage.snapshot().data.count == 0)
    #expect(shown.replica.log.committed == node.replica.log.committed)
  }

  @Test("The observer keeps waiting as long as a connected node is sending its state") func slowState() throws {
    var merger = LiveMerger(names: ["node 1"])
    #expect(merger.isWorthWaiting(at: 4 * second) && !merger.isWorthWaiting(at: 6 * second))
    merger.connect(0, at: second)
    #expect(merger.isWorthWaiting(at: 50 * second))
    _ = try merger.take(RecordingFormat.magic, from: 0, at: 50 * second)
    #expect(merger.isWorthWaiting(at: 100 * second) && !merger.isWorthWaiting(at: 120 * second))
    // A server that keeps accepting and closing connections must not extend the observer's connection timeout.
    merger.lose(0, because: "closed")
    merger.connect(0, at: 60 * second)
    #expect(!merger.isWorthWaiting(at: 61 * second))
  }
}
