import Raft

/// A state in ten bytes: half of its fingerprint, and what it has used up. Among 10⁸ states two have the same one with odds of 3 in 10,000.
struct StateHash: Equatable, Sendable {
  /// 0 for no state.
  var key: UInt64 = 0
  var spent = Spent(crashes: 0, compactions: 0)

  /// Its place in a table whose size is a power of two.
  func place(among count: Int) -> Int { Int(truncatingIfNeeded: key) & (count - 1) }

  /// Whether everything that can follow this state can follow the other.
  func isCovered(by other: StateHash) -> Bool { key == other.key && spent.isCovered(by: other.spent) }
}

extension StateHash {
  init(_ fingerprint: Fingerprint, spent: Spent) { self.init(key: max(fingerprint.high, 1), spent: spent) }

  init(from file: inout ShardFile) throws {
    self.init(key: try file.next(), spent: Spent(crashes: try file.next(), compactions: try file.next()))
  }

  func write(to file: inout ShardFile) {
    file.add(key)
    file.add(spent.crashes)
    file.add(spent.compactions)
  }
}
