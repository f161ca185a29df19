import Foundation
import Raft
import RaftStorage
import Testing

@testable import RaftServer

@Suite("Keeping what was set aside", .serialized, .hangLimit) struct SetAsideTests {
  private let lastWrite: [UInt8] = Array("the last copy".utf8)

  private func holdsLastWrite(_ copy: SetAsideCopy) throws -> Bool {
    let log = try #require(try WriteAheadLog.openReadOnly(directory: copy.path, node: 1))
    defer { log.close() }
    _ = try SnapshotStore(directory: copy.path).reader(of: log.snapshot())
    guard log.firstIndex() <= log.lastIndex() else { return false }
    let entries = try log.entries(from: log.firstIndex(), to: log.lastIndex() + 1, sizeInBytesMax: .max)
    return entries.contains { $0.data.suffix(lastWrite.count) == lastWrite[...] }
  }

  /// Gives node 1 of five a leader's snapshot, and then the answers of all voters but node 2.
  private func installSnapshot(at index: LogIndex, of leader: NodeID, term: Term, in node: ServerNodes.Node) async throws {
    var offer = Message(kind: .snapshot, to: 1, from: leader, term: term)
    var cluster = await node.state.cluster
    cluster.terms = TermHistory()
    offer.snapshot = Snapshot(data: cluster.snapshotHeader, confState: ConfState(voters: [1, 2, 3, 4, 5]), index: index, term: term)
    offer.fastPath = true
    await node.handle(.messages([offer]))
    try await eventually("the snapshot") { await node.state.appliedIndex == index }
    try await eventually("the answers") {
      for voter: NodeID in 3...5 { await node.noteAnswerForSetAside(from: voter, pingedAt: .max) }
      return await node.setAside.awaitedVoters.isSubset(of: [2])
    }
  }

  @Test("A write outlasts any number of leaders, although an older copy waits for the same voter", arguments: [4, 5] as [Term])
  func silentVoter(nextTerm: Term) async throws {
    let servers = try ServerNodes()
    let node = try await servers.start(1, members: 1...5, mayCampaign: false)
    for index: LogIndex in [20, 30] { try await installSnapshot(at: index, of: 3, term: 4, in: node) }
    #expect(await node.setAsideCopies.map(\.awaitedVoters) == [[2]])
    var append = Message(kind: .append, to: 1, from: 3, term: 4, logTerm: 4, index: 30)
    append.entries = [
      Entry(term: 4, index: 31, insertedBy: .leader, content: ContentID(node: 3, incarnation: 1, sequence: 1), data: lastWrite)
    ]
    append.fastPath = true
    await node.handle(.messages([append]))
    try await eventually("the write") { await node.disk.summary.lastIndex == 31 }

    // Node 2 has lost state, so it can elect a second leader even in the same term.
    try await installSnapshot(at: 40, of: 4, term: nextTerm, in: node)
    try await installSnapshot(at: 50, of: 5, term: 6, in: node)
    try await installSnapshot(at: 60, of: 4, term: 7, in: node)
    await node.noteAdmission(of: 2)
    try await eventually("the admission") { await node.setAsideCopies.allSatisfy(\.isKept) }
    #expect(try await node.setAsideCopies.contains(where: holdsLastWrite))
    try await servers.end()
  }

  /// Starts three nodes, writes `commands` at node 1, and stops node 2.
  private func start(_ servers: ServerNodes, writing commands: [[UInt8]], lines: LogLines? = nil) async throws -> ServerNodes.Node {
    let node = try await servers.start(1, lines: lines)
    for id: NodeID in 2...3 { try await servers.start(id, mayCampaign: false) }
    for command in commands {
      _ = try await node.propose(command)
      if command != lastWrite { try await eventually("a snapshot") { await node.node.storage.snapshot().file != nil } }
    }
    try await servers.stop(2)
    return node
  }

  private func emptyFiles(in directory: URL) throws {
    for name in try FileManager.default.contentsOfDirectory(atPath: directory.path) where name == "log" || name.hasSuffix(".frsnap") {
      truncate(directory.appending(path: name).path, 0)
    }
  }

  private func configure(_ config: inout ServerConfig) {
    config.snapshotThresholdBytes = 100_000
    config.requestTimeoutTicks = 3000
    config.raft.checkQuorum = false
  }

  @Test("A copy soon shares no file with the node, so damage to those files spares it") func ownFiles() async throws {
    let servers = try ServerNodes(configure)
    let node = try await start(servers, writing: [[UInt8](repeating: 0x61, count: 150_000), lastWrite])
    await node.noteAdmission(of: 2)
    try await eventually("the copy") { await !node.setAsideCopies.isEmpty }
    let copy = try #require(await node.setAsideCopies.first)
    try await eventually("files with one link") {
      try FileManager.default.contentsOfDirectory(atPath: copy.path).allSatisfy { name in
        var status = stat()
        return stat("\(copy.path)/\(name)", &status) == 0 && status.st_nlink == 1
      }
    }
    try emptyFiles(in: servers.directory.appending(path: "1"))
    #expect(try holdsLastWrite(copy))
    try await servers.end()
  }

  @Test("Damage before that is reported, and the next copy is kept for good") func sharedFiles() async throws {
    let servers = try ServerNodes(configure)
    let lines = LogLines()
    let node = try await start(servers, writing: [lastWrite], lines: lines)
    let snapshotGate = await node.readLocally { $0.gate }
    snapshotGate.close()
    defer { snapshotGate.open() }
    await node.noteAdmission(of: 2)
    try await eventually("the copy") { await !node.setAsideCopies.isEmpty }
    try emptyFiles(in: servers.directory.appending(path: "1"))
    try await eventually("the report") { lines.contains("set-aside/1 may be damaged too") }

    try await servers.stop(3)
    try await installSnapshot(at: 100, of: 3, term: node.status.hardState.term + 1, in: node)
    let next = try #require(await node.setAsideCopies.dropFirst().first)
    #expect(try next.isKept && holdsLastWrite(next))
    snapshotGate.open()
    try await servers.end()
  }
}
