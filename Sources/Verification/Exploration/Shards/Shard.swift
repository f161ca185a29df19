/// One partition of a soak test's seeds or a search's states, used to split the work across machines.
package struct Shard: Hashable, Sendable {
  /// The 1-based number of this shard.
  package let number: Int
  /// The total number of shards.
  package let count: Int

  /// Creates a shard, or returns nil unless 1 ≤ number ≤ count.
  package init?(number: Int, count: Int) {
    guard count >= 1, (1...count).contains(number) else { return nil }
    self.number = number
    self.count = count
  }

  /// Parses text such as `2/8`.
  package init?(_ text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let number = parts[0], let count = parts[1] else { return nil }
    self.init(number: number, count: count)
  }

  /// Returns this shard's seed at `position`. Seeds are dealt to the shards round-robin, starting at `first`.
  package func seed(at position: Int, first: UInt64) -> UInt64 { first + UInt64(position * count + number - 1) }

  /// Returns how many of `total` seeds belong to this shard.
  package func seedCount(of total: Int) -> Int { total / count + (number <= total % count ? 1 : 0) }
}
