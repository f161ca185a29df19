/// A 128-bit fingerprint. States with equal fingerprints are treated as identical.
///
/// It consists of two 64-bit halves that are mixed differently. Unlike `Hasher`, it is stable across processes. With 10⁸ states, the
/// probability of any collision is below 10⁻²².
@usableFromInline
package struct Fingerprint: Hashable, Sendable, Comparable {
  @usableFromInline package var high: UInt64
  @usableFromInline package var low: UInt64

  /// Creates a fingerprint. Use different seeds for different purposes.
  @inlinable
  package init(_ seed: UInt64 = 0) {
    high = seed ^ 0x6A09_E667_F3BC_C908
    low = seed ^ 0xBB67_AE85_84CA_A73B
  }

  /// Mixes in a number. The result depends on the order of calls.
  @inlinable @inline(__always)
  package mutating func combine(_ number: UInt64) {
    high = (high &+ number &* 0x9E37_79B9_7F4A_7C15 &+ 0x3C6E_F372_FE94_F82B).mixed
    low = (low ^ number &* 0xD1B5_4A32_D192_ED03).mixed &+ 0xA54F_F53A_5F1D_36F1
  }

  /// Mixes in another fingerprint. The result depends on the order of calls.
  @inlinable @inline(__always)
  package mutating func combine(_ other: Fingerprint) {
    combine(other.high)
    combine(other.low)
  }

  /// Mixes in another fingerprint commutatively, so that the order of calls doesn't matter.
  @inlinable @inline(__always)
  package mutating func add(_ other: Fingerprint) {
    high = high &+ other.high
    low = low &+ other.low
  }

  /// An arbitrary total order, used to pick a canonical fingerprint.
  @inlinable
  package static func < (left: Fingerprint, right: Fingerprint) -> Bool {
    left.high != right.high ? left.high < right.high : left.low < right.low
  }

  /// Hashes only the high 64 bits, which are already well mixed.
  @inlinable
  package func hash(into hasher: inout Hasher) { hasher.combine(high) }
}
