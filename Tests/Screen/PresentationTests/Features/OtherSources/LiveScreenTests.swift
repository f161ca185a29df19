import Presentation
import Raft
import RaftRecording
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("The screen of a live cluster") struct LiveScreenTests {
  /// A single-node cluster whose node is the leader.
  private let driver: ScreenDriver
  private let node: RecordedNode

  init() throws {
    var settings = ClusterSettings(nodeCount: 1)
    settings.isRecorded = true
    let storage = MemoryStorage(
      snapshot: Snapshot(confState: ConfState(voters: [1]), index: 1, term: 1), hardState: HardState(term: 1, commit: 1))
    node = RecordedNode(try RawNode(config: Config.published(id: 1), storage: storage))
    driver = ScreenDriver(ClusterScreen(run: Run(settings: settings), scenarioTitle: "127.0.0.1:7201"))
    follow([.begins(node, .first), .takes([.campaign, .ready, .advance])])
  }

  private func follow(_ events: [RecordedStep.Event], lag: Int = 0, missing: UInt64 = 0) {
    let time = UInt64(driver.application.run.branches[0].eventCount + 1) * 50_000
    let steps = events.enumerated().map { RecordedStep(node: 1, time: time + UInt64($0.offset), event: $0.element) }
    _ = driver.application.follow(steps, LiveState(lagMilliseconds: lag, missingInputCount: missing))
  }

  private func advance(ticks: Int) { for _ in 0..<ticks { follow([.takes([.tick])]) } }

  private var status: String { driver.picture(120, 36).split(separator: "\n").first.map(String.init) ?? "" }

  @Test("follows the cluster, stays put while the user looks at the past, and returns to live") func lookingBack() {
    advance(ticks: 5)
    #expect(status.contains("event 7/7") && status.contains("live"), "\(status)")
    driver.type("hh")
    advance(ticks: 3)
    #expect(status.contains("event 5/10") && status.contains("   past "), "\(status)")
    driver.type("G")
    advance(ticks: 1)
    #expect(status.contains("event 11/11") && status.contains("live"), "\(status)")
  }

  @Test func findsAChangeAmongRecordedEvents() {
    advance(ticks: 3)
    driver.command("goto 1")
    driver.type("in")
    _ = driver.application.elapse(milliseconds: 1)
    #expect(driver.application.cursor == 2)
    #expect(driver.words().contains("role follower → leader"))
    #expect(driver.application.run.branches.count == 1)
  }

  @Test("pauses on Space, and resumes from there up to the newest event") func held() {
    driver.type(" ")
    advance(ticks: 4)
    #expect(status.contains("event 2/6"), "\(status)")
    driver.type(" ")
    _ = driver.application.elapse(milliseconds: 60_000)
    _ = driver.application.elapse(milliseconds: 60_000)
    advance(ticks: 1)
    #expect(status.contains("event 7/7") && status.contains("live"), "\(status)")
    #expect(driver.application.run.branches.count == 1)
  }

  @Test("does not simulate events beyond the newest one", arguments: ["l", "L", "5l"]) func newest(keys: String) {
    driver.type(keys)
    #expect(driver.application.run.branches.count == 1)
    #expect(driver.shows("Waiting for the cluster"))
  }

  @Test("applies the user's actions only to a simulation, and can return to the live cluster") func acting() {
    driver.type("t")
    #expect(driver.application.run.branch == 1 && status.contains("simulated"), "\(status)")
    #expect(driver.shows("simulated only; press G to return to the live cluster"))
    advance(ticks: 2)
    #expect(driver.application.run.branch == 1)
    driver.type("G")
    advance(ticks: 1)
    #expect(driver.application.run.branch == 0 && status.contains("live"), "\(status)")
  }

  @Test("keeps the user's actions, and writes nothing for the cluster's own events") func copy() throws {
    #expect(!driver.application.hasPlaceUpdates)
    driver.type("t")
    let reopened = try ScreenDriver.reopening(try driver.copy()).application.run
    #expect(reopened.bookmark == driver.application.run.bookmark && reopened.allInputs.last == driver.application.run.allInputs.last)
    #expect(reopened.cluster.nodes.map { $0.fingerprint() } == driver.application.run.cluster.nodes.map { $0.fingerprint() })
    driver.type("G")
    advance(ticks: 5)
    #expect(!driver.application.hasPlaceUpdates)
  }

  @Test("reports its lag and any missing input") func trouble() {
    follow([.takes([.tick])], lag: 2340, missing: 12)
    #expect(status.contains("live, 2.3 s late"), "\(status)")
    #expect(driver.shows("Missed 12 inputs (ticks, messages and requests)"))
  }

  @Test("keeps significant events visible while ticks and heartbeats arrive") func significantEvents() {
    advance(ticks: 300)
    driver.type("Y")
    #expect(driver.shows("S1  starts its recording"))
    #expect(!driver.shows("advances its clock"))
  }

  @Test("The votes pane shows each follower's track and the reason, but not in the past") func trackChoices() {
    var state = LiveState(lagMilliseconds: 0, missingInputCount: 0)
    let queueing = TrackReport(isFast: false, reason: "a queue")
    state.trackReports = [2: queueing, 3: TrackReport(isFast: true, reason: "forced"), 4: queueing]
    _ = driver.application.follow([], state)
    driver.press(.tab, .tab)
    #expect(driver.shows("S2 S4 use the classic track: a queue.") && driver.shows("S3 uses the fast track: forced."))
    driver.type("h")
    #expect(!driver.shows("uses the fast track"))
  }
}
