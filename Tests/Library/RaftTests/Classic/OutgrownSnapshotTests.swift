import Raft
import Testing

/// A node that joins after the latest snapshot was taken is missing from that snapshot's configuration.
@Suite("A snapshot that predates a member") struct OutgrownSnapshotTests {
  /// A three-node cluster whose leader, node 1, compacts its log and then proposes adding node 4.
  private func joined(asEtcd: Bool = false) throws -> TestCluster {
    var cluster = try Classic.led(3) { $0.rules.legacy.etcd.sendsOutgrownSnapshots = asEtcd }
    for number in UInt8(1)...4 { try cluster[1].propose([number]) }
    try cluster.settle()
    try cluster[1].storage.createSnapshot(at: 6, confState: cluster[1].replica.tracker.confState, data: [])
    try cluster[1].storage.compact(to: 6)
    var config = Config.published(id: 4)
    config.seed = 4
    try cluster.add(config, storage: MemoryStorage())
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4)))
    return cluster
  }

  /// Delivers all messages. Returns the leader's snapshot requests and the number of snapshots sent to node 4.
  private func settle(_ cluster: inout TestCluster, ticks: Int) throws -> (requests: [SnapshotRequest], snapshots: Int) {
    var snapshots = 0
    for _ in 0..<ticks {
      cluster[1].tick()
      try cluster.drain()
      for _ in 0..<20 where !cluster.inFlight.isEmpty {
        let isSnapshotSent = cluster.inFlight.contains { $0.kind == .snapshot && $0.to == 4 }
        try cluster.hop()
        guard isSnapshotSent else { continue }
        snapshots += 1
        cluster[1].reportSnapshot(4, succeeded: true)
      }
    }
    return (cluster.snapshotRequests, snapshots)
  }

  @Test("It is withheld, and the application is asked once for a newer one, which is then sent") func withheld() throws {
    var cluster = try joined()
    let before = try settle(&cluster, ticks: 50)
    #expect(before.requests == [SnapshotRequest(node: 4, newerThan: 6)] && before.snapshots == 0)
    #expect(cluster.decisions[0].count { if case .snapshotWithheld(to: 4, _) = $0 { true } else { false } } == 1)
    let state = cluster[1].replica.tracker.confState
    try cluster[1].storage.createSnapshot(at: cluster[1].basicStatus.applied, confState: state, data: [])
    #expect(try settle(&cluster, ticks: 3).snapshots == 1)
    #expect(cluster.commit(4) == cluster.commit(1) && cluster[4].replica.tracker.confState == state)
  }

  @Test("With sendsOutgrownSnapshots it is resent indefinitely, as in etcd/raft") func asEtcd() throws {
    var cluster = try joined(asEtcd: true)
    let after = try settle(&cluster, ticks: 50)
    #expect(after.requests.isEmpty && after.snapshots > 20 && cluster.commit(4) == 0)
  }
}
