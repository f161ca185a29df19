import Raft
import StateSearch

/// A ten-byte digest of a state: half of its fingerprint, plus its crash and compaction counts. With 10⁸ states, the probability of any
/// collision is about 3 in 10,000.
struct StateHash: Equatable, Sendable {
  /// The high 64 bits of the fingerprint. Zero is reserved for empty hash table buckets.
  var key: UInt64 = 0
  var budgetUsed = BudgetUsed(crashes: 0, compactions: 0)

  /// The bucket in a table of `count` entries. `count` must be a power of two.
  func place(among count: Int) -> Int { Int(truncatingIfNeeded: key) & (count - 1) }

  /// Whether everything reachable from this state is also reachable from `other`.
  func isCovered(by other: StateHash) -> Bool { key == other.key && budgetUsed.isCovered(by: other.budgetUsed) }
}

extension StateHash {
  init(_ fingerprint: Fingerprint, budgetUsed: BudgetUsed) { self.init(key: max(fingerprint.high, 1), budgetUsed: budgetUsed) }

  init(from file: inout ShardFile) throws {
    self.init(key: try file.next(), budgetUsed: BudgetUsed(crashes: try file.next(), compactions: try file.next()))
  }

  func write(to file: inout ShardFile) {
    file.add(key)
    file.add(budgetUsed.crashes)
    file.add(budgetUsed.compactions)
  }
}
