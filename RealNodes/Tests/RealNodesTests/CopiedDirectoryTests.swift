import Foundation
import Raft
import Testing

@testable import RaftServer

@Suite("Copies of a node's directory", .serialized, .hangLimit) struct CopiedDirectoryTests {
  private let files = FileManager.default

  /// Nodes whose leader stays in office on a busy machine.
  private func steadyNodes() throws -> ServerNodes {
    try ServerNodes { ($0.raft.electionTicks, $0.raft.checkQuorum, $0.requestTimeoutTicks) = (30, false, 3000) }
  }

  private func waitUntil(_ id: NodeID, meets peer: NodeID, _ servers: ServerNodes) async throws {
    try await eventually("they meet") { await servers.nodes[id]?.acceptedPeers.contains(peer) == true }
  }

  private func swap(_ servers: ServerNodes) throws {
    for (from, to) in [("2", "aside"), ("copy", "2"), ("aside", "copy")] {
      try files.moveItem(at: servers.directory.appending(path: from), to: servers.directory.appending(path: to))
    }
  }

  @Test("After a copy that a follower accepted and the leader refused, the intact directory still works") func refusedCopy() async throws {
    let servers = try steadyNodes()
    let leader = try await servers.start(1)
    try await servers.introduce(3)
    try await servers.start(2, mayCampaign: false)
    _ = try await leader.propose([1])
    try files.copyItem(at: servers.directory.appending(path: "2"), to: servers.directory.appending(path: "copy"))
    _ = try await leader.propose([2])
    for id: NodeID in [2, 1] { try await servers.stop(id) }

    try swap(servers)
    let copy = try await servers.start(2, mayCampaign: false)
    try await servers.start(3, mayCampaign: false)
    try await waitUntil(3, meets: 2, servers)
    try await servers.start(1, mayCampaign: false)
    try await eventually("the refusal") { await copy.problem?.contains("has lost acknowledged state") == true }
    await #expect(throws: DataLossError.self) { try await servers.stop(2) }

    try swap(servers)
    try await servers.stop(1)
    #expect(try await servers.start(2).propose([3]) == 3)
    try await servers.end()
  }

  @Test("A follower remembers a run in which its peer acknowledged writes to the leader") func confirmedRun() async throws {
    let servers = try steadyNodes()
    let (leader, follower) = (try await servers.start(1), try await servers.start(3, mayCampaign: false))
    try await servers.start(2, mayCampaign: false)
    _ = try await leader.propose([1])
    try await servers.stop(2)
    try files.copyItem(at: servers.directory.appending(path: "2"), to: servers.directory.appending(path: "copy"))
    await servers.links[1]?.change(linkTo: 2, .cut(true))
    let run = try await servers.start(2, mayCampaign: false).identity.runID
    try await eventually("the provisional run") {
      let runs = await follower.runs
      return runs.peers[2]?.identity.runID == run
    }
    try await waitUntil(2, meets: 3, servers)
    await servers.links[1]?.heal()
    _ = try await leader.propose([2])
    try await eventually("the confirmation") { await follower.identity.peers[2]?.identity.runID == run }
    for id: NodeID in [2, 1] { try await servers.stop(id) }
    try swap(servers)
    let copy = try await servers.start(2, mayCampaign: false)
    try await eventually("the refusal") { await copy.problem?.contains("the directory is an old copy") == true }
    await #expect(throws: DataLossError.self) { try await servers.stop(2) }
    try await servers.end()
  }

  @Test("A copy that claims to have moved forms no quorum with a node that has lost the original") func copyBehindPartition() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      try await servers.leader()
      // To node 2, this looks the same as a partition.
      for node in [1, 3] { await servers.kill(node) }
      try files.copyItem(at: servers.data(of: 3), to: servers.data(of: 4))
      try await servers.start(4, withID: 3, hasMoved: true)
      try await servers.retryUntilOK(4, "status")
      for node in [2, 4] { try #require(try await servers.request("PUT", node, "keys/key", "split").status == 503) }
      try await eventually("the advice") { try await servers.status(of: 4).problem?.contains("if it is a copy, stop it") == true }
      #expect(try await servers.status(of: 2).unstoredAddresses == ["3": servers.address(of: 4)])

      try await servers.start(3)
      try await servers.retryUntilOK(3, "keys/key", put: "value")
      await servers.kill(4)
      await servers.kill(3)
      try await servers.start(3)
      try await servers.retryUntilOK(3, "health")
      #expect(try await servers.status(of: 2).unstoredAddresses == [:])
    }
  }

  /// The image announces the original's address, as it does if that host name resolves to its own machine there.
  @Test("A disk image with the original's address does not lock the original out") func diskImage() async throws {
    let servers = try steadyNodes()
    let leader = try await servers.start(1)
    try await servers.introduce(3)
    let original = try await servers.start(2, mayCampaign: false)
    _ = try await leader.propose([1])
    var image = await original.identity
    image.beginRun(at: Watermark(), stateMachineVersion: 0)
    let founders = ClusterInfo.founders([1: servers.address(of: 1), 2: servers.address(of: 2), 3: servers.address(of: 3)])
    let hello = Handshake(
      cluster: "fastraft#\(founders)", from: 2, to: 1, address: servers.address(of: 2), credentials: fastCredentials(of: image).text)
    let port = try NetworkAddress(servers.address(of: 1)).port
    let replies = await onThread { () -> String in
      guard let caller = HostilePeer(port: port, timeoutSeconds: 30) else { return "" }
      defer { caller.hangUp() }
      caller.sendFrame(hello.encoded)
      caller.sendFrame([])
      return String(decoding: caller.read { $0.contains("stop it".utf8) }.bytes, as: UTF8.self)
    }
    try #require(replies.contains("has not answered"), "\(replies)")
    #expect(try await original.propose([2]) == 2)
    try await servers.stop(2)
    #expect(try await servers.start(2, mayCampaign: false).propose([3]) == 3)
    try await servers.end()
  }

  private func fastCredentials(of identity: StorageIdentity) -> Credentials {
    var credentials = identity.credentials(for: 1)
    credentials.flags.insert(.fastTrack)
    return credentials
  }

  @Test("A copy at another address exits, and the original keeps running") func secondProcess() async throws {
    try await ServerProcesses.with { servers in
      try await servers.start(1...3)
      let node = try await servers.leader() % 3 + 1
      try await eventually("all meet") { (1...3).allSatisfy { $0 == node || servers.hasConnected(node, to: $0) } }
      try files.copyItem(at: servers.data(of: node), to: servers.data(of: 9))
      let copy = try await servers.run(["--id", "\(node)", "--join", servers.address(of: 9), "--data", servers.data(of: 9).path])
      #expect(copy.status == 64 && copy.output.contains("--moved"), "\(copy)")
      try await servers.retryUntilOK(node, "keys/key", put: "value")
      await servers.kill(node)
      try await servers.start(node)
      #expect(try await servers.retryUntilOK(node, "keys/key") == "value")
    }
  }
}
