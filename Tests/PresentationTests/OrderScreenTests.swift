import Presentation
import Raft
import RaftRecording
import RaftSession
import RaftSimulation
import Testing

@Suite("The screen of real nodes that take orders") struct OrderScreenTests {
  private let stage: Stage

  /// Three nodes. S1 leads, and S2 is selected.
  init() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.isRecorded = true
    let steps = try Stage(nodes: 3).application.run.cluster.nodes.map {
      RecordedStep(node: $0.id, time: 0, event: .begins(RecordedNode(try #require($0.raft?.raw)), .first))
    }
    stage = Stage(ClusterScreen(run: Run(settings: settings)))
    _ = stage.application.follow(steps, LiveState(lagMilliseconds: 0, missingInputCount: 0, takesOrders: true))
    stage.type("j")
  }

  private func orders(after keys: String) -> [String] {
    if keys.hasPrefix(":") { stage.command(String(keys.dropFirst())) } else { stage.type(keys) }
    return stage.effects().compactMap { if case .order(let order) = $0 { "\(order)" } else { nil } }
  }

  @Test(
    "The same keys and the same words become orders, and nothing is simulated",
    arguments: [
      ("K", ["crash 1"]), ("x", ["crash 2"]), ("t", ["campaign 2"]), ("C", ["heal"]), ("P", ["propose 2 x", "propose 3 y"]),
      (":isolate 3", ["cut 1>3 2>3 3>1 3>2"]), (":cut 1>3 MsgApp", ["block 1>3 MsgApp"]), (":latency 1-2 40", ["latency 1>2 2>1 40"]),
      (":pause leader", ["pause 1"]), (":stall S3 on", ["stall 3 on"]), (":hold all 1>2", ["hold 1>2"]),
      (":put 2 k \"two words\"", ["put 2 k two words"]), ("cs", ["hold 1>2"]), ("cS", ["release 1>2"]),
    ])
  func translated(keys: String, expected: [String]) {
    #expect(orders(after: keys) == expected)
    #expect(expected.map { ClusterOrder($0)?.description } == expected)
    #expect(stage.application.run.branches.map(\.eventCount) == [3])
  }

  @Test(
    "What the real world do not support is refused with the reason",
    arguments: [
      (":deliver 1>2", "already delivered"), (".", "do not support \"tick"), (":settle", "do not support"),
      (":cut 1-77", "there is no S77"),
      (":pause", "Usage: pause NODE"), (":open fast-commit", "in another terminal"), (":lesson reads", "in another terminal"),
      ("F", "needs a simulated cluster"), ("u", "cannot be undone"),
    ])
  func refused(keys: String, reason: String) {
    #expect(orders(after: keys).isEmpty && stage.shows(reason), "\(stage.picture(120, 36))")
  }

  @Test("In the past, and while the picture stands, keys act in a simulation", arguments: ["hx", " x"]) func past(keys: String) {
    #expect(orders(after: keys).isEmpty && stage.application.run.branch == 1)
  }

  @Test("A link is shown as cut once the nodes have obeyed, and is so in a shared run") func obeyed() throws {
    _ = orders(after: ":cut 1>2")
    #expect(stage.application.run.cluster.network.cutLinks.isEmpty)
    stage.application.obeyed(try #require(ClusterOrder("cut 1>2")))
    stage.type("Y")
    #expect(stage.shows("real nodes execute the command: cut 1>2") && stage.application.run.isAtLiveHead)
    let opened = try ShareToken.open(ShareToken(stage.application.run).text)
    #expect(opened.run.cluster.network.cutLinks == [Link(from: 1, to: 2)])
  }

  @Test("A node that is paused says nothing, so the first line says it") func paused() {
    stage.application.obeyed(.node(3, .pause))
    #expect(stage.picture(80, 24).contains("live, S3 paused"))
    stage.application.obeyed(.node(3, .crash))
    #expect(stage.picture(80, 24).contains("live, faults on"))
  }

  @Test(
    "What is no order is none",
    arguments: ["", "cut", "cut 1-1", "cut 0>1", "loss 1>2 101", "latency 1>2 -1", "crash 1 2", "propose 1 a\nheal"])
  func malformed(line: String) { #expect(ClusterOrder(line) == nil) }
}
