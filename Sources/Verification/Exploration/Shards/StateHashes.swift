import StateSearch

/// A shard's visited set, using 14 to 27 bytes per state. The shard keeps nothing else about visited states in memory.
struct StateHashes: Sendable {
  // The hash table's keys. `budgetUsed` is a parallel array, because a struct with both fields would be padded to 16 bytes.
  private var keys: [UInt64]
  private var budgetUsed: [BudgetUsed]
  private var count = 0

  init(capacity: Int = 1 << 10) {
    keys = Array(repeating: 0, count: capacity)
    budgetUsed = Array(repeating: StateHash().budgetUsed, count: capacity)
  }

  /// Whether this state has already been visited on a path that used at most as many crashes and compactions.
  func covers(_ hash: StateHash) -> Bool { freeBucket(for: hash) == nil }

  /// Inserts a state and returns whether it is new.
  @discardableResult
  mutating func insert(_ hash: StateHash) -> Bool {
    if count * 4 >= keys.count * 3 { grow() }
    guard let place = freeBucket(for: hash) else { return false }
    keys[place] = hash.key
    budgetUsed[place] = hash.budgetUsed
    count += 1
    return true
  }

  private func freeBucket(for hash: StateHash) -> Int? {
    var place = hash.place(among: keys.count)
    while keys[place] != 0 {
      if keys[place] == hash.key && hash.budgetUsed.isCovered(by: budgetUsed[place]) { return nil }
      place = (place + 1) & (keys.count - 1)
    }
    return place
  }

  private mutating func grow() {
    var larger = StateHashes(capacity: keys.count * 2)
    for place in keys.indices where keys[place] != 0 { larger.insert(StateHash(key: keys[place], budgetUsed: budgetUsed[place])) }
    self = larger
  }
}
