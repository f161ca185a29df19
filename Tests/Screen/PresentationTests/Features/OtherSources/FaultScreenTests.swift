import ClusterView
import ClusterViewBuilder
import Raft
import RaftRecording
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("The screen of real nodes that accept faults") struct FaultScreenTests {
  private let driver: ScreenDriver

  /// Sets up three nodes, with S1 as the leader and S2 selected.
  init() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.isRecorded = true
    let steps = try ScreenDriver(nodes: 3).application.run.cluster.nodes.map {
      RecordedStep(node: $0.id, time: 0, event: .begins(RecordedNode(try #require($0.raft?.raw)), .first))
    }
    driver = ScreenDriver(ClusterScreen(run: Run(settings: settings)))
    _ = driver.application.follow(steps, LiveState(lagMilliseconds: 0, missingInputCount: 0, acceptsFaults: true))
    driver.type("j")
  }

  private func faults(after keys: String) -> [String] {
    if keys.hasPrefix(":") { driver.command(String(keys.dropFirst())) } else { driver.type(keys) }
    return driver.effects().compactMap { if case .fault(let fault) = $0 { "\(fault)" } else { nil } }
  }

  @Test(
    "The usual keys and commands become fault commands, and nothing is simulated",
    arguments: [
      ("K", ["crash 1"]), ("x", ["crash 2"]), ("t", ["campaign 2"]), ("C", ["heal"]), ("P", ["propose 2 x", "propose 3 y"]),
      (":isolate 3", ["cut 1>3 2>3 3>1 3>2"]), (":cut 1>3 MsgApp", ["block 1>3 MsgApp"]), (":latency 1-2 40", ["latency 1>2 2>1 40"]),
      (":pause leader", ["pause 1"]), (":stall S3 on", ["stall 3 on"]), (":hold all 1>2", ["hold 1>2"]),
      (":put 2 k \"two words\"", ["put 2 k two words"]), ("cs", ["hold 1>2"]), ("cS", ["release 1>2"]),
    ])
  func translated(keys: String, expected: [String]) {
    #expect(faults(after: keys) == expected)
    #expect(expected.map { FaultCommand($0)?.description } == expected)
    #expect(driver.application.run.branches.map(\.eventCount) == [3])
  }

  @Test(
    "Commands that real nodes do not support are rejected with a reason",
    arguments: [
      (":deliver 1>2", "already delivered"), (".", "do not support \"tick"), (":settle", "do not support"),
      (":cut 1-77", "there is no S77"),
      (":pause", "Usage: pause NODE"), (":open fast-commit", "in another terminal"), (":lesson reads", "in another terminal"),
      ("F", "needs a simulated cluster"), ("u", "cannot be undone"),
    ])
  func refused(keys: String, reason: String) {
    #expect(faults(after: keys).isEmpty && driver.shows(reason), "\(driver.picture(120, 36))")
  }

  @Test("While rewound or paused, keys act on a simulation instead of the real nodes", arguments: ["hx", " x"]) func past(keys: String) {
    #expect(faults(after: keys).isEmpty && driver.application.run.branch == 1)
  }

  @Test("A link is shown as cut once the nodes have applied the fault, also in a shared run") func faultApplied() throws {
    _ = faults(after: ":cut 1>2")
    #expect(driver.application.run.cluster.network.cutLinks.isEmpty)
    driver.application.faultApplied(try #require(FaultCommand("cut 1>2")))
    driver.type("Y")
    #expect(driver.shows("real nodes execute the command: cut 1>2") && driver.application.run.isAtLiveHead)
    let opened = try ShareToken.open(ShareToken(driver.application.run).text)
    #expect(opened.run.cluster.network.cutLinks == [Link(from: 1, to: 2)])
  }

  @Test("Nodes of any release are sent mend, and the screen says reconnect", arguments: ["reconnect", "mend"])
  func reconnecting(verb: String) throws {
    let fault = try #require(FaultCommand("\(verb) 1>2"))
    #expect(fault.description == "mend 1>2")
    driver.application.faultApplied(fault)
    #expect(driver.shows(":reconnect 1>2   applied to the live cluster"))
  }

  @Test("The status line reports a paused node, since the node itself sends nothing") func paused() {
    driver.application.faultApplied(.node(3, .pause))
    #expect(driver.picture(80, 24).contains("live, S3 paused"))
    driver.application.faultApplied(.node(3, .crash))
    #expect(driver.picture(80, 24).contains("live, faults on"))
  }

  private func follow(_ event: RecordedStep.Event, at node: NodeID) {
    let state = LiveState(lagMilliseconds: 0, missingInputCount: 0, acceptsFaults: true)
    _ = driver.application.follow([RecordedStep(node: node, time: 1, event: event)], state)
  }

  @Test func onlyANodeThatWasToldToCrashReadsAsCrashed() throws {
    let leader = RecordedNode(try #require(driver.application.run.cluster.nodes[0].raft?.raw))
    driver.application.faultApplied(.node(1, .crash))
    follow(.ends("the connection was closed"), at: 1)
    #expect(driver.shows("S1 crashes"))
    follow(.ends("the connection was closed"), at: 2)
    let shared = try ShareToken.open(ShareToken(driver.application.run).text).run
    #expect(shared.clusterView().nodes.map(\.role) == [.crashed, .unknown, .follower])
    follow(.begins(leader, .afterGap), at: 1)
    follow(.ends("the connection was closed"), at: 1)
    #expect(driver.application.run.clusterView().nodes[0].role == .unknown)
  }

  @Test(arguments: [
    ("v1 3f0a9c1b", "S1 proposes version 1 of the state machine."), ("g3f0a9c1b52d7", "S1 proposes a new identity"),
    ("v1", "A client proposes ‘v1’"),
  ])
  func aServersOwnEntryIsNoClients(payload: String, headline: String) {
    follow(.takes([.propose([Array(payload.utf8)]), .ready, .advance]), at: 1)
    #expect(driver.shows(headline))
  }

  @Test(arguments: 0..<4) func noHintOffersAKeyThatRefuses(tabCount: Int) {
    follow(.takes([.propose([[1]]), .ready, .advance]), at: 1)
    for _ in 0..<tabCount { driver.press(.tab) }
    _ = driver.picture(160, 48)
    let keys = driver.application.input.hits.compactMap { if case .key(let key) = $0.target { key } else { nil } }
    #expect(keys.count > 5)
    for key in keys {
      let other = ScreenDriver(driver.application)
      other.press(key)
      #expect(other.application.session.notice?.kind != .problem, "\(key): \(other.noticeText)")
      #expect(!other.noticeText.contains("Waiting for the cluster"), "\(key)")
    }
  }

  @Test(
    "Malformed fault commands are rejected",
    arguments: ["", "cut", "cut 1-1", "cut 0>1", "loss 1>2 101", "latency 1>2 -1", "crash 1 2", "propose 1 a\nheal"])
  func malformed(line: String) { #expect(FaultCommand(line) == nil) }

  @Test(arguments: [false, true]) func heartbeatsThatCannotArriveTakeOneRow(isDead: Bool) {
    let death = isDead ? [RecordedStep(node: 3, time: 0, event: .ends(RecordedStep.crashReason))] : []
    let ticks = (1...30).map { RecordedStep(node: 1, time: $0 * 50_000, event: .takes([.tick, .ready, .advance])) }
    _ = driver.application.follow(death + ticks, LiveState(lagMilliseconds: 0, missingInputCount: 0, acceptsFaults: true))
    #expect(driver.application.run.cluster.network.messages.count { $0.message.to == 3 } > 10)
    driver.type("E")
    let rows = driver.picture(120, 36).split(separator: "\n").filter { $0.contains("MsgHeartbeat") }
    #expect((1...2).contains(rows.count), "\(rows)")
  }
}
