/// A dictionary that is split into shards to avoid long pauses. A write during a snapshot triggers a copy-on-write of only one shard, and
/// growth rehashes only one shard at a time.
struct ShardedDictionary<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  private var shards: [[Key: Value]] = Array(repeating: [:], count: 1024)

  /// All keys and values, in no particular order.
  var elements: [(key: Key, value: Value)] { shards.flatMap { $0 } }

  subscript(key: Key) -> Value? {
    get { shards[shard(of: key)][key] }
    set {
      let position: Int = shard(of: key)
      shards[position][key] = newValue
      if newValue == nil { shrinkShard(at: position) }
    }
  }

  /// A dictionary never gives up its capacity by itself.
  private mutating func shrinkShard(at position: Int) {
    let isMostlyEmpty: Bool = shards[position].capacity > 8 * (shards[position].count + 1)
    if isMostlyEmpty { shards[position] = Dictionary(uniqueKeysWithValues: shards[position].lazy.map { ($0.key, $0.value) }) }
  }

  private func shard(of key: Key) -> Int { key.hashValue & (shards.count - 1) }
}
