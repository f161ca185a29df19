import Presentation
import Raft
import RaftSession
import RaftSimulation
import TerminalUI
import Testing

@Suite("The screen of a cluster that runs") struct LiveScreenTests {
  /// A cluster of one node, which leads.
  private let driver: ScreenDriver
  private let node: RecordedNode

  init() throws {
    var settings = ClusterSettings(nodeCount: 1)
    settings.isRecorded = true
    let storage = MemoryStorage(
      snapshot: Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1), hardState: HardState(term: 1, commit: 1))
    node = RecordedNode(try RawNode(config: Config(id: 1), storage: storage))
    driver = ScreenDriver(ClusterScreen(run: Run(settings: settings), scenarioTitle: "127.0.0.1:7201"))
    follow([.begins(node, .first), .takes([.campaign, .ready, .advance])])
  }

  private func follow(_ events: [RecordedStep.Event], lag: Int = 0, missing: UInt64 = 0) {
    let time = UInt64(driver.application.run.branches[0].eventCount + 1) * 50_000
    let steps = events.enumerated().map { RecordedStep(node: 1, time: time + UInt64($0.offset), event: $0.element) }
    _ = driver.application.follow(steps, LiveState(lagMilliseconds: lag, missingInputCount: missing))
  }

  private func letPass(ticks: Int) { for _ in 0..<ticks { follow([.takes([.tick])]) } }

  private var status: String { driver.picture(120, 36).split(separator: "\n").first.map(String.init) ?? "" }

  @Test("goes with the cluster, stays where a person looks, and returns") func lookingBack() {
    letPass(ticks: 5)
    #expect(status.contains("event 7/7") && status.contains("live"), "\(status)")
    driver.type("hh")
    letPass(ticks: 3)
    #expect(status.contains("event 5/10") && status.contains("   past "), "\(status)")
    driver.type("G")
    letPass(ticks: 1)
    #expect(status.contains("event 11/11") && status.contains("live"), "\(status)")
  }

  @Test("stands still on Space, and plays on from there up to the newest event") func held() {
    driver.type(" ")
    letPass(ticks: 4)
    #expect(status.contains("event 2/6"), "\(status)")
    driver.type(" ")
    _ = driver.application.elapse(milliseconds: 60_000)
    _ = driver.application.elapse(milliseconds: 60_000)
    letPass(ticks: 1)
    #expect(status.contains("event 7/7") && status.contains("live"), "\(status)")
    #expect(driver.application.run.branches.count == 1)
  }

  @Test("does not make up what comes next", arguments: ["l", "L", "5l"]) func newest(keys: String) {
    driver.type(keys)
    #expect(driver.application.run.branches.count == 1)
    #expect(driver.shows("Waiting for the cluster"))
  }

  @Test("lets a person act in the simulation only, and finds back to the cluster") func acting() {
    driver.type("t")
    #expect(driver.application.run.branch == 1 && status.contains("simulated"), "\(status)")
    #expect(driver.shows("simulated only; press G to return to the live cluster"))
    letPass(ticks: 2)
    #expect(driver.application.run.branch == 1)
    driver.type("G")
    letPass(ticks: 1)
    #expect(driver.application.run.branch == 0 && status.contains("live"), "\(status)")
  }

  @Test("keeps what a person does, and not what the cluster does by itself") func keeping() {
    #expect(driver.application.takeAutosaveUpdate() == .nothing)
    driver.type("t")
    guard case .whole(branch: 1, _) = driver.application.takeAutosaveUpdate() else {
      Issue.record("what was done in the simulation is not kept")
      return
    }
    driver.type("G")
    letPass(ticks: 5)
    #expect(driver.application.takeAutosaveUpdate() == .more(""))
  }

  @Test("says how late it is, and that something is missing") func trouble() {
    follow([.takes([.tick])], lag: 2340, missing: 12)
    #expect(status.contains("live, 2.3 s late"), "\(status)")
    #expect(driver.shows("missed 12 ticks, messages and requests"))
  }

  @Test("keeps what has happened in sight while clocks and heartbeats pass") func news() {
    letPass(ticks: 300)
    driver.type("Y")
    #expect(driver.shows("S1  is recorded from here on"))
    #expect(!driver.shows("advances its clock"))
  }
}
