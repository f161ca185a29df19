import InMemoryLogging
import Logging
import MetricsTestKit
import Raft
import RaftObservation
import Testing

@Suite("A node's logs and metrics") struct ObservationTests {
  /// Returns a node that has elected itself and committed three payloads.
  private func node(logger: (any RaftLogger)? = nil) throws -> RawNode<MemoryStorage> {
    var config = Config.published(id: 1)
    config.enableFastPath = true
    config.recordsDecisions = true
    var node = try RawNode(config: config, storage: MemoryStorage(), logger: logger)
    try node.bootstrap(peers: [Peer(id: 1)])
    for step in 0...4 {
      while node.hasReady() {
        let ready = node.ready()
        try node.storage.write(ready.storageWrite, mustSync: ready.mustSync)
        for entry in ready.committedEntries { if let change = try entry.confChange() { try node.applyConfChange(change) } }
        node.advance()
      }
      switch step {
      case 0: try node.campaign()
      case 1...3: try node.propose([UInt8(step)])
      default: break
      }
    }
    return node
  }

  @Test("A decision has a name, values and a readable description") func events() {
    let event = DecisionEvent(.readIndexed(index: 5, from: 2))
    #expect(event.name == "readIndexed" && event.values.map(\.name) == ["index", "from"] && event.values.map(\.text) == ["5", "2"])
    #expect("\(event)" == "read indexed: index 5, from 2")
    #expect("\(DecisionEvent(.halted(reason: "disk")))" == "halted: reason disk")
    #expect("\(DecisionEvent(.proposalSettled(.unknown(content: .none, index: 3))))".hasPrefix("proposal settled: value "))
  }

  @Test("Log lines and decisions go to swift-log, decisions with their values") func logging() throws {
    var handler = InMemoryLogHandler()
    handler.logLevel = .debug
    let sink = handler
    let bridge = LogBridge(Logger(label: "raft") { _ in sink })
    var node = try node(logger: bridge)
    #expect(handler.entries.contains { $0.level == .info && "\($0.message)".contains("became leader at term 2") })
    handler.clear()
    bridge.log(node.takeDecisions())
    #expect(handler.entries.contains { $0.metadata["raft.decision"] == "committedClassic" && $0.metadata["raft.to"] != nil })
    bridge.log([.halted(reason: "disk")], level: .trace)
    #expect(!handler.entries.contains { $0.metadata["raft.reason"] == "disk" })
  }

  @Test("Elections, commits, refusals and queues are counted") func metrics() throws {
    let factory = TestMetrics()
    var metrics = NodeMetrics(node: 1, factory: factory)
    var node = try node()
    metrics.count(node.takeDecisions())
    metrics.measure(node.basicStatus, node.fastStatus)
    #expect(try factory.expectCounter("raft_elections_total", [("node", "1")]).totalValue == 1)
    #expect(try factory.expectCounter("raft_leaderships_total", [("node", "1")]).totalValue == 1)
    #expect(try factory.expectCounter("raft_commits_total", [("node", "1"), ("track", "classic")]).totalValue >= 3)
    #expect(try factory.expectMeter("raft_term", [("node", "1")]).lastValue == 2)
    #expect(try factory.expectMeter("raft_unapplied_entries", [("node", "1")]).lastValue == 0)
    metrics.count([
      .transferRefused(to: 2, reason: .alreadyLeader), .classicProposed(leader: 2, reason: .contention(quiet: 1, caution: 2)),
      .classicProposed(leader: 2, reason: .contention(quiet: 0, caution: 3)),
    ])
    #expect(try factory.expectCounter("raft_refusals_total", [("node", "1"), ("kind", "transfer")]).totalValue == 1)
    #expect(try factory.expectCounter("raft_classic_proposals_total", [("node", "1"), ("reason", "contention")]).totalValue == 2)
  }
}
