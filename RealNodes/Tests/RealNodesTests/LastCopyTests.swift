import Foundation
import Raft
import RaftRecording
import RaftStorage
import Testing

@testable import RaftServer

@Suite("After a voter has lost state", .serialized, .hangLimit) struct LastCopyTests {
  private let files = FileManager.default

  private func copies(_ servers: ServerProcesses) async throws -> [(node: Int, copy: ServerProcesses.SetAside)] {
    try await (servers.status(of: 1).setAside ?? []).map { (1, $0) } + (servers.status(of: 3).setAside ?? []).map { (3, $0) }
  }

  /// Nodes 1 and 3 must serve and agree, and each write must be in their store or in a backup of what they have set aside.
  private func expectBothWrites(_ servers: ServerProcesses) async throws {
    for node in [1, 3] { try await servers.retryUntilOK(node, "keys/after", put: "value") }
    try await eventually("agreement") { try await servers.retryUntilOK(1, "keys") == servers.retryUntilOK(3, "keys") }
    var found = try await servers.retryUntilOK(1, "keys")
    for (node, copy) in try await copies(servers) {
      let backup = servers.directory.appending(path: UUID().uuidString)
      // A copy that waits only for a running node may be deleted meanwhile.
      _ = try await servers.run(["--id", "\(node)", "--data", copy.path, "--backup", backup.path, "--with-self-approved"])
      found += String(decoding: (try? Data(contentsOf: backup)) ?? Data(), as: UTF8.self)
    }
    #expect(found.contains("in the first history") && found.contains("in the second history"))
    for node in [1, 3] { try await servers.retryUntilOK(node, "health") }
  }

  @Test(
    "The others serve and keep every write, whenever the admission comes", arguments: sample(of: StagedLoss.Fork.allCases), [false, true])
  func lostWrite(fork: StagedLoss.Fork, isAdmissionLate: Bool) async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.lose(fork, servers)
      if isAdmissionLate {
        await servers.kill(2)
        for _ in 1...2 {
          await servers.kill(1)
          try await servers.start(1)
          try await expectBothWrites(servers)
        }
        try await StagedLoss.startImage(fork, servers)
      } else {
        try await servers.start(1)
      }
      try await eventually("the admission") { try await servers.status(of: 1).setAside?.contains { $0.lostState == [2] } == true }
      try await eventually("its report") { servers.log(of: 1).contains("node 2 lost acknowledged state; it stays until you delete it") }
      // Its real directory lacks what the image has acknowledged.
      try await eventually("the advice") { servers.log(of: 2).contains("Remove node 2 from the cluster") }
      await servers.kill(2)
      try await expectBothWrites(servers)
    }
  }

  @Test("A committed write that the leader's snapshot lacks is kept, although no voter admits a loss") func unseenLoss() async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.lose(.snapshot, servers)
      try await StagedLoss.compact(at: 2, servers)
      // A power failure makes node 1 forget what node 2 has acknowledged in the last second.
      var log = try WriteAheadLog(directory: servers.data(of: 1).path, node: 1)
      var identity = try StorageIdentity(decoding: log.metadata)
      identity.forget(2)
      try log.saveMetadata(identity.encoded, mustSync: true)
      log.close()
      try await servers.start(1)
      try await servers.retryUntilOK(1, "keys/second")
      try await eventually("every voter's answer") { try await copies(servers).allSatisfy(\.copy.waitsFor.isEmpty) }
      #expect(try await copies(servers).map { $0.copy.conflict && $0.copy.lostState.isEmpty } == [true])
      try await expectBothWrites(servers)
    }
  }

  @Test("The recordings of a node that has started over replay") func recordings() async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.lose(.committed, servers)
      await servers.kill(2)
      try await servers.start(1)
      try await expectBothWrites(servers)
      try #require(servers.log(of: 1).contains("this node sets its data aside"))
      for node in [1, 3] { await servers.kill(node) }
      let report = try MergeReport(checking: [1, 3].map { servers.data(of: $0).path })
      #expect(report.agrees, "\(report.problems)")
    }
  }

  @Test("A copy outlasts the removal of a silent voter, starts no node, and can be deleted at any time") func silentVoter() async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.lose(.snapshot, servers)
      await servers.kill(2)
      try await servers.start(1)
      try await eventually("the removal") { try await servers.request("DELETE", 3, "members/2").status == 404 }
      try await eventually("the leader's answer") { try await Set((servers.status(of: 1).setAside ?? []).map(\.waitsFor)) == [[2]] }
      try await expectBothWrites(servers)

      let path = try #require(try await copies(servers).first).copy.path
      let start = try await servers.run(["--id", "1", "--data", path, "--members", servers.members(1...3)])
      #expect(start.status == 65, "\(start)")
      try files.removeItem(atPath: path)
      try await eventually("the deletion") { try await !copies(servers).contains { $0.copy.path == path } }
      try await servers.stop(1)
      try await servers.start(1)
      try await servers.retryUntilOK(1, "health")
    }
  }

  @Test("A node that has only fallen behind keeps serving") func nothingLost() async throws {
    try await ServerProcesses.with { servers in
      await servers.use(["--log-bytes", "1024"])
      try await StagedLoss.foundAndTakeImage(servers)
      try await servers.start(1...2)
      try await servers.leader(of: 1...2)
      for node in 1...2 { await servers.kill(node) }
      try StagedLoss.putImageInPlace(servers)
      try await servers.start(2...3)
      try await servers.leader(of: 2...3)
      for node in [2, 3, 2, 3] { try await servers.retryUntilOK(node, "leader/\(node)", put: "") }
      try await StagedLoss.compact(at: 3, servers)
      for isFirstStart in [true, false] {
        try await servers.start(1)
        if isFirstStart { #expect(try await servers.exitStatus(of: 2) == 65) }
        for node in [1, 3] { try await servers.retryUntilOK(node, "keys/key", put: "value") }
        #expect(try await !copies(servers).contains { $0.copy.conflict || $0.copy.unconfirmed == true })
        #expect(try await servers.stop(1) == 0)
      }
    }
  }

  @Test("A candidate's short log proves a loss only if it is from after the last commit", arguments: [false, true])
  func shortCandidate(isLater: Bool) async throws {
    let servers = try ServerNodes { $0.requestTimeoutTicks = 3000 }
    let node = try await servers.start(1, mayCampaign: false)
    // The leader of term 4 has committed entries of term 2, and so discarded any of term 3.
    let data = await node.state.cluster.snapshotHeader
    let snapshot = Snapshot(data: data, confState: ConfState(voters: [1, 2, 3]), index: 20, term: 2)
    var offer = Message(kind: .snapshot, to: 1, from: 2, term: 4)
    offer.snapshot = snapshot
    offer.fastPath = true
    await node.handle(.messages([offer]))
    try await eventually("the snapshot") { await node.state.appliedIndex == 20 }
    try await eventually("the leader's silence") { await node.status.softState.leader == nil }

    var campaign = Message(kind: .preVote, to: 1, from: 3, term: 6, logTerm: isLater ? 5 : 3, index: 10)
    campaign.fastPath = true
    #expect(await node.interceptConflict(campaign) == isLater)
    if isLater {
      try await eventually("the empty log") { await node.node.storage.lastIndex() == 0 }
      try await servers.stop(1)
      let restarted = try await servers.start(1, mayCampaign: false)
      #expect(await restarted.identity.voteFloor == Watermark(term: 5, index: 10))
      for (index, isGranted) in [(9, false), (10, true)] as [(LogIndex, Bool)] {
        var request = Message(kind: .vote, to: 1, from: 3, term: 8, logTerm: 5, index: index)
        request.fastPath = true
        await restarted.handle(.messages([request]))
        #expect(await (restarted.status.hardState.vote == 3) == isGranted)
      }
    }
    try await servers.end()
  }

  @Test("An admission that release 0.12 has stored sets the log aside") func storedAdmission() async throws {
    try await ServerProcesses.with { servers in
      try await StagedLoss.foundAndTakeImage(servers)
      var log = try WriteAheadLog(directory: servers.data(of: 1).path, node: 1)
      var identity = try StorageIdentity(decoding: log.metadata)
      identity.pendingAdmission = 2
      try log.saveMetadata(identity.encoded, mustSync: true)
      log.close()
      try await servers.start(1)
      try await eventually("the copy") { try await servers.status(of: 1).setAside?.map(\.lostState) == [[2]] }
    }
  }

  @Test("The space stays bounded while a voter is down, and is freed when it returns") func bound() async throws {
    let roundCount = ProcessInfo.processInfo.environment["FASTRAFT_FULL"] == "1" ? 100 : 12
    let servers = try ServerNodes {
      $0.snapshotThresholdBytes = 2000
      $0.trailingEntries = 0
      $0.requestTimeoutTicks = 3000
      $0.raft.checkQuorum = false
    }
    let leader = try await servers.start(1, members: 1...5)
    for id: NodeID in 2...5 { try await servers.start(id, members: 1...5, mayCampaign: false) }
    _ = try await servers.states(count: leader.propose([UInt8](repeating: 0x61, count: 1000)))
    try await servers.stop(5)
    let folder = servers.directory.appending(path: "4/set-aside").path
    func copyCount() -> Int { ((try? files.contentsOfDirectory(atPath: folder)) ?? []).count { Int($0) != nil } }
    var counts: [Int] = []
    for _ in 1...roundCount {
      try await servers.stop(4)
      _ = try await leader.propose([0])
      let missed = await leader.status.applied
      try await eventually("a snapshot") {
        _ = try await leader.propose([UInt8](repeating: 0, count: 3000))
        return await leader.node.storage.firstIndex() > missed + 1
      }
      let follower = try await servers.start(4, members: 1...5, mayCampaign: false)
      try await eventually("the installation") { await follower.state.appliedIndex > missed }
      counts.append(copyCount())
    }
    #expect(counts.allSatisfy { $0 == 1 }, "\(counts)")
    try await eventually("the others' answers") { await servers.nodes[4]?.setAsideCopies.map(\.awaitedVoters) == [[5]] }
    try await servers.start(5, members: 1...5, mayCampaign: false)
    try await eventually("the deletion") { copyCount() == 0 }
    try await servers.end()
  }
}
