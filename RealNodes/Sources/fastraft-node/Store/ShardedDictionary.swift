/// A dictionary in many parts. Changing a copy, as happens during a snapshot, duplicates only one of them, and so does growing.
struct ShardedDictionary<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  private var shards: [[Key: Value]] = Array(repeating: [:], count: 1024)

  /// In no particular order.
  var elements: [(key: Key, value: Value)] { shards.flatMap { $0 } }

  subscript(key: Key) -> Value? {
    get { shards[shard(of: key)][key] }
    set { shards[shard(of: key)][key] = newValue }
  }

  private func shard(of key: Key) -> Int { key.hashValue & (shards.count - 1) }
}
