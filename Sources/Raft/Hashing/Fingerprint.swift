/// A 128-bit fingerprint: two states with the same one are taken for the same state.
///
/// Two lanes are mixed differently. Unlike `Hasher` it is the same in every process. With 10⁸ states the odds of any collision are below
/// 10⁻²².
@usableFromInline
package struct Fingerprint: Hashable, Sendable, Comparable {
  /// The first lane.
  @usableFromInline package var high: UInt64
  /// The second lane.
  @usableFromInline package var low: UInt64

  /// Starts a fingerprint; different uses start differently.
  @inlinable
  package init(_ seed: UInt64 = 0) {
    high = seed ^ 0x6A09_E667_F3BC_C908
    low = seed ^ 0xBB67_AE85_84CA_A73B
  }

  /// Adds a number; the order of additions counts.
  @inlinable @inline(__always)
  package mutating func combine(_ number: UInt64) {
    high = (high &+ number &* 0x9E37_79B9_7F4A_7C15 &+ 0x3C6E_F372_FE94_F82B).mixed
    low = (low ^ number &* 0xD1B5_4A32_D192_ED03).mixed &+ 0xA54F_F53A_5F1D_36F1
  }

  /// Adds another fingerprint; the order of additions counts.
  @inlinable @inline(__always)
  package mutating func combine(_ other: Fingerprint) {
    combine(other.high)
    combine(other.low)
  }

  /// Adds another fingerprint such that the order of these additions does not count.
  @inlinable @inline(__always)
  package mutating func add(_ other: Fingerprint) {
    high = high &+ other.high
    low = low &+ other.low
  }

  /// Orders them, to choose one of several.
  @inlinable
  package static func < (left: Fingerprint, right: Fingerprint) -> Bool {
    left.high != right.high ? left.high < right.high : left.low < right.low
  }

  /// Hashes a lane: it is as good as both.
  @inlinable
  package func hash(into hasher: inout Hasher) { hasher.combine(high) }
}
