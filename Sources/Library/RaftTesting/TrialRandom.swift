import Raft

/// A seeded, deterministic random number generator.
struct TrialRandom {
  private let seed: UInt64
  /// The number of values drawn so far.
  private(set) var count: UInt64 = 0

  init(seed: UInt64) { self.seed = seed }

  /// Returns a number in `0..<bound`.
  mutating func draw(below bound: Int) -> Int {
    count += 1
    return Int(UInt64.drawn(seed: seed, ordinal: count) % UInt64(bound))
  }
}
