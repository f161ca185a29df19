import Raft

/// The order of the nodes' latest ticks, which shows whether their clocks stayed within the drift that a timed lease tolerates.
struct RecentTicks: Sendable {
  private var count: Int = 0
  /// For each node, the values of `count` at the ticks of its last election timeout, newest first.
  private var ticks: [NodeID: [Int]] = [:]

  mutating func add(_ node: NodeID, electionTicks: Int) {
    count += 1
    ticks[node] = [count] + ticks[node, default: []].prefix(electionTicks - 1)
  }

  /// Returns whether some node has counted a whole election timeout while the leader counted less than one lease.
  func hasFallenBehind(_ leader: Config) -> Bool {
    guard leader.leaseTicks > 0 else { return false }
    let leaseStart: Int = tick(of: leader.id, ago: leader.leaseTicks)
    return ticks.keys.contains { tick(of: $0, ago: leader.electionTicks) > leaseStart }
  }

  /// Returns when a node ticked, where 1 is its latest tick, or 0 if it has not ticked that often.
  private func tick(of node: NodeID, ago: Int) -> Int { ticks[node]?.dropFirst(ago - 1).first ?? 0 }
}
