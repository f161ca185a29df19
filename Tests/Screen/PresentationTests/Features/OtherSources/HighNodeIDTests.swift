import Exports
import Presentation
import Raft
import RaftRecording
import Runs
import Simulation
import Testing

@Suite("Real nodes with IDs above 9") struct HighNodeIDTests {
  /// Returns an observer's view of a cluster that elects its second node and commits the value "first".
  private func observed(_ ids: [NodeID] = [3, 10, 250]) throws -> Run {
    let streams = ids.map { _ in RecordingStream(byteCountMax: 1 << 20) {} }
    let recorders = ids.map { _ in FlightRecorder() }
    var nodes: [RawNode<MemoryStorage>] = try ids.indices.map { position in
      let storage = MemoryStorage(
        snapshot: Snapshot(confState: ConfState(voters: ids), index: 1, term: 1), hardState: HardState(term: 1, commit: 1))
      var node = try RawNode(config: Config.published(id: ids[position]), storage: storage)
      recorders[position].add(streams[position])
      node.record(to: recorders[position])
      return node
    }
    func settle() throws {
      while let position = nodes.firstIndex(where: { $0.hasReady() }) {
        let ready = nodes[position].ready()
        try nodes[position].storage.write(ready.storageWrite)
        nodes[position].advance()
        for message in ready.messages {
          let receiver = try #require(ids.firstIndex(of: message.to))
          try nodes[receiver].step(message)
        }
      }
    }
    try nodes[1].campaign()
    try settle()
    try nodes[0].propose(Array("first".utf8))
    try settle()
    var session = LiveMerger(names: ids.map(nodeName))
    for position in ids.indices {
      recorders[position].flush()
      _ = try session.take(try #require(streams[position].next()), from: position, at: 1)
    }
    // Ending the streams flushes the last events.
    for position in ids.indices { session.lose(position, because: "end") }
    let steps = session.events(at: 3_000_000, countMax: 1000)
    var run = try #require(session.run(at: 3_000_000))
    for step in steps where step.event != .ends("end") { run.follow(step) }
    return run
  }

  @Test("They are shown under their own IDs, without rows for unused ones") func shown() throws {
    let run = try observed()
    #expect(run.cluster.nodes.map(\.id) == [3, 10, 250] && run.cluster.leader == 10 && run.cluster.violations.isEmpty)
    let driver = ScreenDriver(ClusterScreen(run: run))
    for (width, height) in [(80, 24), (120, 36)] {
      let picture = driver.picture(width, height)
      #expect(picture.contains("S10") && picture.contains("S250") && !picture.contains("S1 "), "\(picture)")
    }
    #expect(ShiVizExport.text(of: run).contains("\"S250\":"))
  }

  @Test("A simulation continues from them, and replays from a file and from a token") func simulated() throws {
    var run = try observed()
    for line in ["cut 3 250", "cut 10>3", "propose 250 second", "settle", "mend 10>3", "remove 250", "settle", "crash 250"] {
      _ = try run.perform(line: line)
    }
    #expect(run.cluster.commits.records.map(\.tag).suffix(3) == ["first", "second", "-S250"])
    #expect(run.cluster.network.cutLinks == Link.both(3, 250))
    var runner = ScenarioRunner(scenario: try Scenario.parse(run.journalText(), file: "saved", rules: .current), file: "saved")
    _ = runner.runToEnd()
    #expect(runner.run.stateDigest() == run.stateDigest())
    // Test share tokens on a new, short run, because the run above has too many recorded steps to fit in a token.
    var short = Run(settings: run.settings)
    short.apply(.cut(Link.both(3, 250) + Link.both(3, 10)))
    #expect(try ShareToken.open(ShareToken(short).text).run.cluster.network.cutLinks == short.cluster.network.cutLinks)
    #expect(short.cluster.network.cutLinks.count == 4)
  }

  @Test("A simulated node still cannot have such an ID", arguments: ["add 12", "learner 12", "joint add 12"]) func adding(line: String)
    throws
  {
    var run = try observed()
    #expect(throws: CommandFailure.self) { try run.perform(line: line) }
  }

  @Test("An ID or a cluster that is too large for the screen is refused") func refused() {
    let problem = #expect(throws: OpenedRecordings.Problem.self) { try observed([1, 1000]) }
    #expect(problem?.description.contains("IDs 1 to 999") == true)
    #expect(throws: OpenedRecordings.Problem.self) { try observed((1...10).map { NodeID($0) }) }
  }

  @Test("The label of a large value is truncated at a character boundary") func largeValue() {
    let value = EntryValue(Entry(data: Array(String(repeating: "€", count: 50_000).utf8)))
    #expect(value.tag == String(repeating: "€", count: 341) + "…")
  }
}
