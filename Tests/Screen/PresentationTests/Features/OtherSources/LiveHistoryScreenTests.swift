import Presentation
import Raft
import Runs
import Simulation
import Testing

@Suite("The live screen with a full history") struct LiveHistoryScreenTests {
  private let driver: ScreenDriver
  private var run: Run { driver.application.run }

  init() throws {
    var settings = ClusterSettings(nodeCount: 1)
    settings.isRecorded = true
    let storage = MemoryStorage(
      snapshot: Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1), hardState: HardState(term: 1, commit: 1))
    driver = ScreenDriver(ClusterScreen(run: Run(settings: settings), scenarioTitle: "127.0.0.1:7201"))
    follow([.begins(RecordedNode(try RawNode(config: Config.published(id: 1), storage: storage)), .first)])
    follow([.takes([.campaign, .ready, .advance, .ready, .advance, .ready, .advance])])
  }

  private func follow(_ events: [RecordedStep.Event]) {
    var state = LiveState(lagMilliseconds: 0, missingInputCount: 0)
    state.retention = LiveHistory(byteCountMax: 40 << 10)
    _ = driver.application.follow(events.map { RecordedStep(node: 1, time: 1, event: $0) }, state)
  }

  private func write(_ count: Int) {
    for number in 1...count { follow([.takes([.propose([Array("v\(number)".utf8)]), .ready, .advance, .ready, .advance])]) }
  }

  @Test("Old events are discarded, with a notice") func discards() {
    write(200)
    #expect(run.eventCount <= 40 && run.isAtLiveHead && run.cluster.commits.records.last?.tag == "v200")
    #expect(driver.shows("older events were discarded"))
  }

  @Test(arguments: ["i", "w", "W"]) func aViewKeepsUpWithTheCluster(key: String) {
    write(5)
    driver.type(key)
    _ = driver.picture(120, 36)
    write(200)
    #expect(driver.shows("Esc close"))
    #expect(run.isAtLiveHead)
    #expect(run.cluster.commits.records.last?.tag == "v200")
  }

  @Test("No events are discarded while the view is rewound or paused, or a dialog is open", arguments: ["hh", " ", "B"]) func away(
    keys: String
  ) {
    write(5)
    driver.type(keys)
    write(200)
    #expect(run.eventCount <= 40 && run.record(of: 2)?.milestones.contains(.election) == true)
    #expect(driver.picture(120, 36).split(separator: "\n").first?.contains("past") == true)
    driver.type(keys == "B" ? "qG" : "G")
    follow([])
    #expect(run.isAtLiveHead && run.cluster.commits.records.last?.tag == "v200")
  }
}
