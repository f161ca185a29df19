import Raft

extension Cluster {
  /// Moves simulated time to a moment before the next event. Only a tick can do that, so this makes one while every clock is stopped.
  package mutating func passTime(until moment: UInt64) {
    guard moment > time else { return }
    let tickTime: UInt64 = nextTickAt
    let ids: [NodeID] = nodes.map { $0.id }
    for id in ids { apply(.setClock(id, percent: 0)) }
    nextTickAt = moment
    apply(.tick(nil))
    nextTickAt = tickTime
    for id in ids { apply(.setClock(id, percent: 100)) }
  }
}
