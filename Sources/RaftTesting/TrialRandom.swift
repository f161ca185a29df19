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
    return Int((seed &* 0x9E37_79B9_7F4A_7C15 &+ count &* 0xD1B5_4A32_D192_ED03).mixed % UInt64(bound))
  }
}
