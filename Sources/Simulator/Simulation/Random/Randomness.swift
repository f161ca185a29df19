import Raft

/// A stateless, keyed source of random numbers.
///
/// Each number is a pure function of (seed, purpose, subject, ordinal), so an extra message or node does not shift later numbers. Two runs
/// that differ slightly, such as two branches or a schedule and its shrunk version, therefore stay comparable.
package struct Randomness: Hashable, Sendable {
  package var seed: UInt64

  package init(seed: UInt64) {
    self.seed = seed
  }

  /// Returns the random number for this purpose, subject (a node, a link, or 0) and ordinal.
  package func draw(_ purpose: DrawPurpose, subject: UInt64 = 0, ordinal: UInt64) -> UInt64 {
    let keyed = Self.mix(seed &+ purpose.rawValue &* 0x9e37_79b9_7f4a_7c15)
    return Self.mix(Self.mix(keyed ^ subject &* 0xd1b5_4a32_d192_ed03) &+ ordinal &* 0x9e37_79b9_7f4a_7c15)
  }

  /// Returns a random number in `0..<bound`. The bound must be positive.
  package func draw(_ purpose: DrawPurpose, subject: UInt64 = 0, ordinal: UInt64, below bound: UInt64) -> UInt64 {
    draw(purpose, subject: subject, ordinal: ordinal).multipliedFullWidth(by: bound).high
  }

  /// Returns true with a probability of `permille` / 1000.
  package func happens(_ purpose: DrawPurpose, subject: UInt64 = 0, ordinal: UInt64, permille: UInt64) -> Bool {
    draw(purpose, subject: subject, ordinal: ordinal, below: 1000) < permille
  }

  /// A bit mixer: every input bit affects every output bit.
  static func mix(_ value: UInt64) -> UInt64 { (value &+ 0x9e37_79b9_7f4a_7c15).mixed }
}
