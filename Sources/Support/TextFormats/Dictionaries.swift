extension Sequence where Element: Hashable {
  /// Returns how often each element occurs.
  package func counts() -> [Element: Int] {
    var counts: [Element: Int] = [:]
    for element in self { counts[element, default: 0] += 1 }
    return counts
  }
}

extension Dictionary {
  /// Creates a dictionary with the first value of each key. Embedded Swift lacks `init(_:uniquingKeysWith:)`.
  package init(keepingFirst pairs: some Sequence<(Key, Value)>) {
    self.init(minimumCapacity: pairs.underestimatedCount)
    for (key, value) in pairs where index(forKey: key) == nil { self[key] = value }
  }
}
