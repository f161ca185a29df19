import Foundation
import Raft
import RaftStorage
import Testing

@testable import RaftServer

@Suite("Who may stop whom", .serialized, .hangLimit) struct WitnessTests {
  /// The directory that a node starts from. All clusters have the same addresses.
  private enum Directory {
    case intact, wiped, copied, removed
    /// From a cluster that was created later.
    case new
    /// From a cluster that was restored from a backup.
    case restored
  }

  private enum Outcome: Equatable {
    case connected, refused
    case stopped([NodeID])
  }

  private let pairings: [(Directory, Directory, Outcome)] = [
    (.intact, .intact, .connected), (.intact, .new, .refused), (.intact, .wiped, .stopped([2])), (.intact, .copied, .stopped([2])),
    (.intact, .restored, .refused), (.intact, .removed, .connected),
    (.new, .new, .connected), (.new, .wiped, .stopped([2])), (.new, .copied, .refused), (.new, .restored, .refused),
    (.new, .removed, .refused),
    (.wiped, .wiped, .connected), (.wiped, .copied, .stopped([1])), (.wiped, .restored, .refused), (.wiped, .removed, .refused),
    (.copied, .copied, .connected), (.copied, .restored, .refused), (.copied, .removed, .stopped([1])),
    (.restored, .restored, .connected), (.restored, .removed, .refused),
    (.removed, .removed, .connected),
  ]

  private let servers: ServerNodes

  /// The leader of these nodes stays in office on a busy machine.
  init() throws {
    servers = try ServerNodes {
      $0.raft.electionTicks = 30
      $0.raft.checkQuorum = false
      $0.requestTimeoutTicks = 3000
    }
  }

  private func url(_ name: String) -> URL { servers.directory.appending(path: name) }

  private func save(_ id: NodeID, as directory: Directory) throws {
    try? FileManager.default.removeItem(at: url("\(directory)-\(id)"))
    try FileManager.default.copyItem(at: url("\(id)"), to: url("\(directory)-\(id)"))
  }

  private func load(_ id: NodeID, from directory: Directory) throws {
    try? FileManager.default.removeItem(at: url("\(id)"))
    if directory != .wiped { try FileManager.default.copyItem(at: url("\(directory)-\(id)"), to: url("\(id)")) }
  }

  /// Runs three nodes under leader 3 until nodes 1 and 2 remember each other's runs. Then stops them, and saves those two directories.
  private func runCluster(savingAs directory: Directory) async throws -> Backup {
    let leader = try await servers.start(3)
    let first = try await servers.start(1, mayCampaign: false)
    let second = try await servers.start(2, mayCampaign: false)
    _ = try await servers.states(count: leader.propose([1]))
    let firstRun = await first.identity.runID
    let secondRun = await second.identity.runID
    try await eventually("node 1 remembers") { await first.identity.peers[2]?.identity.runID == secondRun }
    try await eventually("node 2 remembers") { await second.identity.peers[1]?.identity.runID == firstRun }
    let backup = try await leader.backup()
    for id: NodeID in 1...3 { try await servers.stop(id) }
    for id: NodeID in 1...2 { try save(id, as: directory) }
    return backup
  }

  /// Saves the intact directory of a node with its own removal committed. The entry is written directly, so that the other saved
  /// directories do not become old copies.
  private func saveRemoved(_ id: NodeID) throws {
    var log = try WriteAheadLog(directory: url("\(id)").path, node: id)
    var hardState = try log.initialState().hardState
    hardState.commit = log.lastIndex() + 1
    let change = AnyConfChange.v2(ConfChangeV2(changes: [MembershipStep.remove(id).change])).encoded()
    let entry = Entry(term: hardState.term, index: hardState.commit, kind: change.kind, insertedBy: .leader, data: change.data)
    try log.write(StorageWrite(hardState: hardState, entries: [entry]), mustSync: true)
    log.close()
    try save(id, as: .removed)
  }

  private func saveAllDirectories() async throws {
    _ = try await runCluster(savingAs: .copied)
    let backup = try await runCluster(savingAs: .intact)
    for id: NodeID in 1...2 { try saveRemoved(id) }
    for id: NodeID in 1...3 { try load(id, from: .wiped) }
    _ = try await runCluster(savingAs: .new)
    for id: NodeID in 1...3 {
      try load(id, from: .wiped)
      var log = try WriteAheadLog(directory: url("\(id)").path, node: id)
      try backup.restore(into: &log, members: [1: servers.address(of: 1), 2: servers.address(of: 2), 3: servers.address(of: 3)])
      log.close()
    }
    _ = try await runCluster(savingAs: .restored)
  }

  /// Runs nodes 1 and 2 until each has judged the other, or one has stopped. A node that has to stop may first refuse the other's call,
  /// because it believes only the answer to a call of its own.
  private func meet(awaitingStop: Bool) async throws -> Outcome {
    let first = try await servers.start(1, mayCampaign: false)
    let second = try await servers.start(2, mayCampaign: false)
    try await eventually("a verdict") {
      let failures = await [first.failure, second.failure]
      let verdicts = await [first.hasJudged(2), second.hasJudged(1)]
      return failures.contains { $0 != nil } || !awaitingStop && verdicts == [true, true]
    }
    let isConnected = await first.acceptedPeers.contains(2)
    var stopped: [NodeID] = []
    for id: NodeID in 1...2 {
      do { try await servers.stop(id) } catch is DataLossError { stopped.append(id) }
    }
    if !stopped.isEmpty { return .stopped(stopped) }
    return isConnected ? .connected : .refused
  }

  @Test("Every pairing of directories has the documented outcome") func everyPairing() async throws {
    try await saveAllDirectories()
    for (first, second, expected) in pairings {
      try load(1, from: first)
      try load(2, from: second)
      let outcome = try await meet(awaitingStop: ![.connected, .refused].contains(expected))
      #expect(outcome == expected, "node 1 is \(first), and node 2 is \(second)")
    }
    try await servers.end()
  }

  @Test("Outsiders never stop a node that has served") func outsiders() async throws {
    let founder = try await servers.start(1, members: 1...1)
    for id: NodeID in 2...3 {
      try await servers.start(id, members: nil, mayCampaign: false)
      try await founder.changeMembership([.add(id, at: servers.address(of: id))])
    }
    _ = try await servers.states(count: founder.propose([1]))
    for id: NodeID in [3, 2, 1] { try await servers.stop(id) }
    try load(1, from: .wiped)
    let recreated = try await servers.start(1, members: 1...1)
    #expect(try await recreated.propose([2]) == 1)

    for id: NodeID in 2...3 {
      try await servers.start(id, members: nil)
      try await eventually("the witness") { await recreated.hasJudged(id) }
    }
    #expect(try await recreated.propose([3]) == 2)
    try await servers.end()
  }

  @Test("A wiped node stops although its witness listens at another spelling of its address") func witnessByAlias() async throws {
    try await ServerProcesses.with(founderCount: 2) { servers in
      try await servers.start(1...2)
      try await servers.leader(of: 1...2)
      for node in 1...2 { await servers.kill(node) }
      try FileManager.default.removeItem(at: servers.data(of: 1))
      try await servers.start(
        2, withID: 2, peers: ["--join", servers.address(of: 2).replacing("127.0.0.1", with: "localhost")], hasMoved: true)
      try await servers.start(1)
      #expect(try await servers.exitStatus(of: 1) == 65)
    }
  }
}

extension ReplicatedNode {
  fileprivate func hasJudged(_ peer: NodeID) -> Bool { acceptedPeers.contains(peer) || refusals.reasons[peer] != nil }
}
