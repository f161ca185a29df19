import Foundation
import Raft
import RaftRecording
import Synchronization
import Testing

@Suite("The flight recorder") struct RecorderTests {
  private func node(recordsDecisions: Bool = false) throws -> RawNode<MemoryStorage> {
    var config = Config.published(id: 1)
    config.recordsDecisions = recordsDecisions
    var node = try RawNode(
      config: config,
      storage: MemoryStorage(
        snapshot: Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1), hardState: HardState(term: 1, commit: 1)))
    try node.campaign()
    processReady(&node)
    return node
  }

  private func work(_ node: inout RawNode<MemoryStorage>, _ payload: String) throws {
    try node.propose(Array(payload.utf8))
    processReady(&node)
  }

  private func processReady(_ node: inout RawNode<MemoryStorage>) {
    while node.hasReady() {
      let ready = node.ready()
      try? node.storage.write(ready.storageWrite)
      node.advance()
    }
  }

  @Test("Recordings give way as the disk fills, and resume when there is room") func fullDisk() throws {
    let directory = try TemporaryDirectory()
    let path = directory.path
    @Sendable func recordedByteCount() -> Int {
      let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
      return names.reduce(0) { $0 + (FileManager.default.contents(atPath: "\(path)/\($1)")?.count ?? 0) }
    }
    let unused = Mutex(1_000_000)
    var options = RecorderOptions()
    options.bytesMax = 40_000
    options.freeByteCount = { _ in unused.withLock { $0 } - recordedByteCount() }
    let recorder = FlightRecorder(directory: path, options: options)
    var node = try node()
    node.record(to: recorder)
    // Reads fill the recording without making the node's state grow.
    while recordedByteCount() < 30_000 {
      node.readIndex(context: [UInt8](repeating: 1, count: 500))
      processReady(&node)
    }

    unused.withLock { $0 = 60_000 }
    node.tick()
    #expect((1...20_000).contains(recordedByteCount()) && recorder.problem == nil)
    unused.withLock { $0 = 39_000 }
    node.tick()
    #expect(recordedByteCount() == 0 && recorder.problem?.contains("bytes free") == true)
    unused.withLock { $0 = 1_000_000 }
    for _ in 0...4096 { node.tick() }
    #expect(recordedByteCount() > 0 && recorder.problem == nil)
  }

  @Test("Recording files stay contiguous when their large headers are written in the background")
  func largeHeaders() throws {
    let directory = try TemporaryDirectory()
    var options = RecorderOptions()
    options.bytesMax = 12 << 20
    let recorder = FlightRecorder(directory: directory.path, options: options)
    var node = try node()
    try work(&node, String(repeating: "v", count: 1_100_000))
    node.record(to: recorder)
    for number in 0..<30 {
      try work(&node, String(repeating: "\(number % 10)", count: 100_000))
      if number % 8 == 7 { recorder.flush() }
    }
    for number in 0..<40 { try work(&node, "\(number)") }
    recorder.flush()
    let report = try MergeReport(checking: [directory.path])
    #expect(report.agrees && report.nodes[0].gaps.isEmpty && report.nodes[0].fileCount == 2, "\(report.lines) \(report.problems)")
  }

  @Test("Recording pauses while payloads arrive too fast, and resumes when they slow down") func rateLimit() throws {
    let directory = try TemporaryDirectory()
    let microseconds = Atomic<UInt64>(1)
    var options = RecorderOptions()
    options.payloadBytesPerSecondMax = 1000
    options.clock = { microseconds.load(ordering: .relaxed) }
    let recorder = FlightRecorder(directory: directory.path, options: options)
    var node = try node()
    node.record(to: recorder)
    func run(seconds: Int, bytesPerSecond: Int) throws {
      for _ in 0..<seconds {
        microseconds.add(1_000_000, ordering: .relaxed)
        node.tick()
        try work(&node, String(repeating: "v", count: bytesPerSecond))
      }
    }
    try run(seconds: 1, bytesPerSecond: 2500)
    try run(seconds: 20, bytesPerSecond: 900)
    #expect(recorder.problem == nil)
    try run(seconds: 20, bytesPerSecond: 1500)
    #expect(recorder.problem == "recording paused: payloads arrive faster than 1000 bytes per second")
    try run(seconds: 5, bytesPerSecond: 10)
    recorder.flush()
    let report = try MergeReport(checking: [directory.path])
    #expect(recorder.problem == nil && report.agrees && report.nodes[0].gaps.count == 1, "\(report.lines) \(report.problems)")
  }

  @Test("A replay does not accumulate decisions") func replayDecisions() throws {
    let directory = try TemporaryDirectory()
    let recorder = FlightRecorder(directory: directory.path)
    var node = try node(recordsDecisions: true)
    node.record(to: recorder)
    for number in 0..<5 { try work(&node, "\(number)") }
    recorder.flush()
    let name = try #require(try FileManager.default.contentsOfDirectory(atPath: directory.path).first)
    var recording = try Recording(path: "\(directory.path)/\(name)")
    var replay = NodeReplay(recording.header)
    while let item = try recording.next() { if case .input(let input) = item { _ = try replay.take(input) } }
    var replayed = replay.node
    #expect(replayed.replica.config.recordsDecisions && replayed.storage.lastIndex() == node.storage.lastIndex())
    #expect(replayed.takeDecisions().isEmpty)
  }

  @Test("A missing directory is created, with its parents", arguments: ["new", "a/b//c/"])
  func missingDirectory(name: String) throws {
    let directory = try TemporaryDirectory()
    let recorder = FlightRecorder(directory: "\(directory.path)/\(name)")
    var node = try node()
    node.record(to: recorder)
    #expect(recorder.problem == nil)
    #expect(try FileManager.default.contentsOfDirectory(atPath: "\(directory.path)/\(name)") == ["node-1.000001.frlog"])
  }

  @Test("A write failure is reported without stopping the node, and recording resumes")
  func writeFailure() throws {
    let directory = try TemporaryDirectory()
    let path = "\(directory.path)/later"
    try "in the way".write(toFile: path, atomically: false, encoding: .utf8)
    let reports = Mutex<[String]>([])
    var options = RecorderOptions()
    options.report = { report in reports.withLock { $0.append(report) } }
    let recorder = FlightRecorder(directory: path, options: options)
    var node = try node()
    node.record(to: recorder)
    #expect(recorder.problem?.contains("Not a directory") == true)
    try work(&node, "a")
    try FileManager.default.removeItem(atPath: path)
    for number in 0..<2000 { try work(&node, "\(number)") }
    #expect(recorder.problem == nil)
    #expect(reports.withLock { $0.count } == 2)
    recorder.flush()
    let files = try FileManager.default.contentsOfDirectory(atPath: path)
    #expect(try Replayed([Recording(path: "\(path)/\(files[0])")]).difference == nil)
  }

  @Test("A state that is too large for the ring is not recorded, with both sizes in the reason")
  func tooLarge() throws {
    let directory = try TemporaryDirectory()
    var options = RecorderOptions()
    options.bytesMax = 100
    let recorder = FlightRecorder(directory: directory.path, options: options)
    var node = try node()
    node.record(to: recorder)
    #expect(recorder.problem?.contains("the limit of 100") == true)
    #expect(try directory.files.isEmpty)
    try work(&node, "a")
  }

  @Test("The Node actor is recorded like a RawNode")
  func actor() async throws {
    let directory = try TemporaryDirectory()
    let recorder = FlightRecorder(directory: directory.path)
    let node = try Node.start(config: Config.published(id: 1), storage: MemoryStorage(), peers: [Peer(id: 1)])
    await node.record(to: recorder)
    for _ in 0..<60 {
      await node.tick()
      // `propose` would suspend until there is a leader.
      if await node.basicStatus.softState.role == .leader { _ = try await node.propose([7]) }
      while await node.hasReady, let ready = try await node.nextReady() {
        try await node.persist(ready)
        for entry in ready.committedEntries { if let change = try entry.confChange() { try await node.applyConfChange(change) } }
        await node.advance()
      }
    }
    recorder.flush()
    let replayed = try Replayed([Recording(path: directory.files[0])])
    #expect(replayed.difference == nil)
    #expect(replayed.replay.node.replica.log.applied > 2)
  }
}
