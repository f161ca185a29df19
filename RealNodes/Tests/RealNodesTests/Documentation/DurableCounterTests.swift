import Foundation
import Raft
import RaftServer
import RaftStorage
import Testing

/// Counters in this process, on links that lose one message in twenty.
private final class Counters {
  private let folder = FileManager.default.temporaryDirectory.appending(path: "counters-\(UUID().uuidString)")
  private let port = PortBlock.take()
  private var runs: [NodeID: Task<Void, any Error>] = [:]
  private(set) var nodes: [NodeID: ReplicatedNode<Visits, WriteAheadLog>] = [:]

  deinit {
    try? FileManager.default.removeItem(at: folder)
    PortBlock.release(port)
  }

  func address(of id: NodeID) -> String { "127.0.0.1:\(port + Int(id))" }

  func directory(of id: NodeID) -> String { folder.appending(path: "\(id)").path }

  func config(_ id: NodeID) -> ServerConfig {
    var config = ServerConfig(id: id, members: id > 3 ? [:] : [1: address(of: 1), 2: address(of: 2), 3: address(of: 3)])
    config.tick = .milliseconds(10)
    config.snapshotThresholdBytes = 1000
    config.trailingEntries = 2
    return config
  }

  private func open(_ id: NodeID) throws -> ReplicatedNode<Visits, WriteAheadLog> {
    let transport = FaultyTransport(try TCPTransport(node: id, address: address(of: id)))
    for peer: NodeID in 1...4 { transport.change(linkTo: peer, .loss(percent: 5)) }
    return try openCounter(config(id), transport: transport, directory: directory(of: id))
  }

  func start(_ id: NodeID, isNew: Bool = false) throws {
    if isNew { try createCounter(config(id), address: address(of: id), directory: directory(of: id)) }
    let node = try open(id)
    nodes[id] = node
    runs[id] = Task { try await node.run() }
  }

  func stopAll() async throws {
    nodes = [:]
    for run in runs.values { run.cancel() }
    for (id, run) in runs {
      try await run.value
      try await PortBlock.waitUntilClosed(port + Int(id))
    }
    runs = [:]
  }

  /// Counts at each node in turn. A command whose outcome is unknown may count or not.
  func count(_ times: Int, within bounds: inout ClosedRange<Int>) async throws {
    for turn in 0..<times {
      let isAnswered = (try? await nodes[NodeID(turn % nodes.count + 1)]?.propose([])) != nil
      bounds = bounds.lowerBound + (isAnswered ? 1 : 0)...bounds.upperBound + 1
    }
    for node in nodes.values {
      var count: Int?
      try await eventually("a read") {
        count = try? await node.read { $0.count }
        return count != nil
      }
      #expect(bounds.contains(try #require(count)))
    }
  }
}

@Suite("The manual's durable counter", .serialized, .hangLimit) struct DurableCounterTests {
  @Test("goes through snapshots, a new member, a restart and lost messages") func journey() async throws {
    let counters = Counters()
    var bounds = 0...0
    for id: NodeID in 1...3 { try counters.start(id, isNew: true) }
    while bounds.lowerBound < 40 { try await counters.count(10, within: &bounds) }
    try counters.start(4, isNew: true)
    try await eventually("node 4 votes") {
      try? await counters.nodes[1]?.changeMembership([.add(4, at: counters.address(of: 4))])
      return await counters.nodes[1]?.members.voters == [1, 2, 3, 4]
    }
    try await counters.count(4, within: &bounds)
    try await counters.stopAll()
    for id: NodeID in 1...4 {
      let log = try #require(try WriteAheadLog.openReadOnly(directory: counters.directory(of: id), node: id))
      #expect(try log.snapshot().index > 0)
      log.close()
      try counters.start(id)
    }
    try await counters.count(4, within: &bounds)
    try await counters.stopAll()
  }

  @Test("refuses the directory of a RawNode, and leaves it as it is", arguments: [false, true], [false, true])
  func foreignDirectory(foundsBySnapshot: Bool, isCompacted: Bool) async throws {
    let counters = Counters()
    var log = try WriteAheadLog(directory: counters.directory(of: 1), node: 1)
    if foundsBySnapshot { try log.write(StorageWrite(snapshot: Snapshot(confState: ConfState(voters: [1]))), mustSync: true) }
    var raw = try RawNode(config: .recommended(id: 1), storage: log)
    if !foundsBySnapshot { try raw.bootstrap(peers: [Peer(id: 1)]) }
    for tick in 1...40 {
      raw.tick()
      if tick == 30 { try raw.propose(Array("a command of more than sixteen bytes".utf8)) }
      let ready = raw.ready()
      try raw.storage.write(ready.storageWrite, mustSync: ready.mustSync)
      for change in try ready.committedEntries.compactMap({ try $0.confChange() }) { try raw.applyConfChange(change) }
      raw.advance()
    }
    let state = Snapshot(data: [0, 0, 0, 0, 0, 0, 0, 1], confState: ConfState(voters: [1]), index: raw.compactionIndexMax)
    if isCompacted { try raw.storage.keep(state, leadingEntries: 0) }
    raw.storage.close()
    let file = URL(filePath: counters.directory(of: 1)).appending(path: "log")
    let before = try Data(contentsOf: file)
    // The members match the log's, so nothing but the log's origin can be the reason to refuse it.
    let config = ServerConfig(id: 1, members: [1: counters.address(of: 1)])
    let transport = try TCPTransport(node: 1, address: counters.address(of: 1))
    let error = #expect(throws: StartupError.self) { try openCounter(config, transport: transport, directory: counters.directory(of: 1)) }
    #expect(error?.description.contains("was written by a Node or RawNode") == true)
    #expect(try Data(contentsOf: file) == before)
  }
}
