/// A request that only the leader can serve.
package enum LeaderRequest: Hashable, Sendable {
  case proposal
  case read
  /// A leadership transfer.
  case transfer
}
