import Raft

/// The random numbers of a trial: the same seed gives the same ones.
struct TrialRandom {
  private let seed: UInt64
  /// How many have been drawn.
  private(set) var count: UInt64 = 0

  init(seed: UInt64) { self.seed = seed }

  /// A number from 0 up to, not including, `bound`.
  mutating func draw(below bound: Int) -> Int {
    count += 1
    return Int(UInt64.drawn(seed: seed, ordinal: count) % UInt64(bound))
  }
}
