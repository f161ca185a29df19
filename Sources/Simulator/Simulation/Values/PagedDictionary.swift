import Raft

/// A key for `PagedDictionary`. Keys that tend to be used at about the same time should be on the same page.
protocol PageKey: Hashable {
  /// The number of the page that stores this key. Nearby keys share a page.
  var page: UInt64 { get }
}

/// A dictionary split into copy-on-write pages of nearby keys. A mutation copies only one page, so the checkpoints of a long run share most
/// of their storage.
struct PagedDictionary<Key: PageKey, Value> {
  private var pages: [UInt64: [Key: Value]] = [:]

  init() {}

  func contains(_ key: Key) -> Bool { pages[key.page]?.index(forKey: key) != nil }

  subscript(key: Key) -> Value? {
    get { pages[key.page]?[key] }
    _modify { yield &pages[key.page, default: [:]][key] }
  }
}

extension PagedDictionary: Sendable where Key: Sendable, Value: Sendable {}

extension LogIndex: PageKey {
  var page: UInt64 { self >> 5 }
}

extension Term: PageKey {
  var page: UInt64 { value >> 5 }
}

extension EntryPosition: PageKey {
  var page: UInt64 { index >> 5 }
}

extension ContentID: PageKey {
  var page: UInt64 { node.value << 56 ^ incarnation << 40 ^ sequence >> 5 }
}
