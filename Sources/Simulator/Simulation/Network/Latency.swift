import Raft

/// The latency model: a base latency, plus a fixed random offset per link, plus random jitter per message.
package struct Latency: Hashable, Sendable {
  package var randomness: Randomness
  /// The minimum latency of any message.
  package var baseMicroseconds: UInt64
  /// The maximum extra latency. Each link adds a fixed offset of up to half this value, and each message adds a random delay of up to the
  /// other half.
  package var jitterMicroseconds: UInt64

  /// The minimum latency by sender and receiver, or empty if all links are the same.
  var matrix: [[UInt64]] = []
  /// Per-link overrides of the minimum latency, set during the run.
  var own = LinkTable<UInt64?>(repeating: nil)

  package init(randomness: Randomness, baseMicroseconds: UInt64, jitterMicroseconds: UInt64) {
    self.randomness = randomness
    self.baseMicroseconds = baseMicroseconds
    self.jitterMicroseconds = jitterMicroseconds
  }

  /// Returns the latency of message number `ordinal` on `link`. The link's fixed random offset is the same in both directions.
  func microseconds(on link: Link, ordinal: UInt64) -> UInt64 {
    let base = baseMicroseconds(on: link)
    guard jitterMicroseconds > 1 else { return base + jitterMicroseconds }
    let half = jitterMicroseconds / 2
    let pair = min(link.from, link.to).value << 8 | max(link.from, link.to).value
    let direction = link.from.value << 8 | link.to.value
    return base + randomness.draw(.linkLatency, subject: pair, ordinal: 0, below: half + 1)
      + randomness.draw(.messageJitter, subject: direction, ordinal: ordinal, below: half + 1)
  }

  private func baseMicroseconds(on link: Link) -> UInt64 {
    if let own = own[link] { return own }
    let row = Int(link.from) - 1
    let column = Int(link.to) - 1
    guard matrix.indices.contains(row), matrix[row].indices.contains(column) else { return baseMicroseconds }
    return matrix[row][column]
  }
}
