import Raft

/// Tracks which of a client's requests have been applied. The highest request number is not enough, because a client may have several
/// requests in flight and they may commit in any order.
struct ClientSession: Hashable, Sendable {
  let client: NodeID
  /// All requests up to and including this number have been applied.
  private(set) var through: UInt64
  /// The numbers of the applied requests that are greater than `through`, sorted.
  private(set) var ahead: [UInt64]

  init(client: NodeID, through: UInt64 = 0, ahead: [UInt64] = []) {
    self.client = client
    self.through = through
    self.ahead = ahead
  }

  /// Marks a request as applied. Returns false if it is a duplicate.
  mutating func accept(_ number: UInt64) -> Bool {
    if number <= through || ahead.contains(number) { return false }
    let position = ahead.firstIndex { $0 > number } ?? ahead.count
    ahead.insert(number, at: position)
    while let next = ahead.first, next == through + 1 {
      through = next
      ahead.removeFirst()
    }
    return true
  }
}
