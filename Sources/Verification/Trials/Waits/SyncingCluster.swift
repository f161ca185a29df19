import Raft
import Simulation

/// A cluster whose disks take time. A sync begins when its disk is idle, and covers every write that is queued by then.
struct SyncingCluster: Sendable {
  private struct Sync: Sendable {
    let node: NodeID
    let writeCount: Int
    let end: UInt64
  }

  private(set) var cluster: Cluster
  /// When each request was applied at the node that received it.
  private(set) var answeredAt: [RequestID: UInt64] = [:]
  private let syncMicroseconds: UInt64
  /// The syncs under way, in the order in which they end.
  private var syncs: [Sync] = []

  init(_ settings: ClusterSettings, syncMicroseconds: UInt64) {
    var settings: ClusterSettings = settings
    settings.hasSlowDisks = syncMicroseconds > 0
    cluster = Cluster(settings: settings)
    self.syncMicroseconds = syncMicroseconds
  }

  mutating func apply(_ input: Input) {
    for case .applied(let node, let index, _) in cluster.apply(input).facts {
      guard let request: RequestID = cluster.commits[index]?.request, request.client == node else { continue }
      answeredAt[request] = answeredAt[request] ?? cluster.time
    }
  }

  mutating func crash(_ node: NodeID) {
    syncs.removeAll { $0.node == node }
    apply(.crash(node, .now))
  }

  /// Runs everything that is due up to `end`, unless `isDone` holds sooner.
  mutating func play(until end: UInt64, isDone: (SyncingCluster) -> Bool = { _ in false }) {
    while !isDone(self) {
      startSyncs()
      let syncEnd: UInt64 = syncs.first?.end ?? .max
      guard min(syncEnd, cluster.nextDue) <= end else { return cluster.passTime(until: end) }
      if syncEnd < cluster.nextDue { finishSync() } else { apply(nextDeliveryOrTick) }
    }
  }

  private var nextDeliveryOrTick: Input {
    guard let next: InFlightMessage = cluster.network.nextDeliverable, next.dueAt <= cluster.nextTickAt else { return .tick(nil) }
    return .deliver(next.number)
  }

  private mutating func startSyncs() {
    guard syncMicroseconds > 0 else { return }
    for position in cluster.nodes.indices where cluster.nodes[position].isWriting {
      let node: NodeID = cluster.nodes[position].id
      if syncs.contains(where: { $0.node == node }) { continue }
      while cluster.nodes[position].waitingWrites.first?.needsSync == false { apply(.persist(node)) }
      let writeCount: Int = cluster.nodes[position].waitingWrites.count
      if writeCount > 0 { syncs.append(Sync(node: node, writeCount: writeCount, end: cluster.time + syncMicroseconds)) }
    }
  }

  private mutating func finishSync() {
    let sync: Sync = syncs.removeFirst()
    cluster.passTime(until: sync.end)
    for _ in 0..<sync.writeCount { apply(.persist(sync.node)) }
  }
}

extension Message {
  /// Whether this storage write stores something, and a response waits for that.
  fileprivate var needsSync: Bool { mustSync && !storageWrite.isEmpty }
}
