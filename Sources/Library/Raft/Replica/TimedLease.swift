/// What a leader knows about its timed lease. All times are ticks of the leader's own clock. See `Replica+Leases.swift`.
package struct TimedLease: Hashable, Sendable {
  struct Promise: Hashable, Sendable {
    var node: NodeID
    var end: UInt64
  }

  /// The current tick. It starts at 1, because 0 marks a heartbeat that asks for no promise.
  var now: UInt64 = 1
  /// Whether the leader has given up its lease for the rest of the term (rule T4).
  var isRevoked: Bool = false
  /// Sorted by node.
  var promises: [Promise] = []

  /// Whether `node` is still certain not to help elect another leader.
  func isPromised(by node: NodeID) -> Bool { promises.contains { $0.node == node && now < $0.end } }

  /// Records that `node` will help elect no other leader before tick `end`.
  mutating func addPromise(by node: NodeID, until end: UInt64) {
    if let position: Int = promises.firstIndex(where: { $0.node == node }) {
      promises[position].end = max(promises[position].end, end)
    } else {
      promises.append(Promise(node: node, end: end))
      promises.sort { $0.node < $1.node }
    }
  }
}
