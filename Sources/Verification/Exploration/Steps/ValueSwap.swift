import Raft

/// The set of indexes at which the two competing values are swapped, used for symmetry reduction.
///
/// **Why this is sound.** Let π swap x and y at some indexes throughout a state: in logs, self-approved entries, vote tallies, the entries
/// that voters report to candidates, and committed values. If a step takes s to t, then the same step with its value swapped takes π(s) to
/// π(t):
/// - The rules only compare contents for equality, which π preserves, and by order, to break a tie.
/// - The search tries every tie-break independently at each index (``TieWinners``). If s reaches t by letting the highest ID win at k, then
///   π(s) reaches π(t) by letting the lowest win there.
/// - The safety properties also only compare contents for equality, so s violates one exactly when π(s) does.
///
/// Values belong to the index that they were proposed for, even when moved, so indexes can be swapped independently. Only one unused value
/// is tried per index (``ClusterModel/listActions(in:into:)``), because swapping two unused values does not change the state.
///
/// The argument fails if the search only uses the core's tie-break (`triesBothTies` is false), so nothing is swapped then. Searches with
/// three values do not swap either.
struct ValueSwap: Hashable, Sendable {
  /// A bitmask of the log indexes at which the competing values x and y are swapped.
  let bits: UInt8

  /// Swaps nothing.
  static let none = ValueSwap(bits: 0)

  /// The lowest log index at which clients propose values.
  private static let indexMin = 2
  /// The maximum number of log indexes at which values are swapped. Each such index doubles the number of fingerprints stored per node
  /// state. The limit is sound, because its only effect is that fewer equivalent states are merged.
  private static let indexCountMax = 3

  private init(bits: UInt8) {
    self.bits = bits
  }

  /// Creates a swap from `number`, which must be less than ``count(userIndexMax:)``. If bit `i` of `number` is set, the values at log index
  /// ``indexMin`` + `i` are swapped.
  init(number: Int) {
    self.init(bits: UInt8(number << Self.indexMin))
  }

  /// The number of possible swaps, including the identity, when clients propose values at indexes up to `userIndexMax`.
  static func count(userIndexMax: Int) -> Int { 1 << min(max(userIndexMax - indexMin + 1, 0), indexCountMax) }

  /// Applies the swap to a content code (``Content/code(_:nodeCount:exchange:)``).
  @inline(__always)
  func applied(toCode code: UInt32) -> UInt32 {
    guard code >> 31 == 0, bits >> UInt8(truncatingIfNeeded: code & 7) & 1 == 1 else { return code }
    return (3 - code >> 16) << 16 | code & 0xFFFF
  }
}

/// The set of proposed values that occur in a state. Each log index has two bits, one for the value x and one for y.
struct ValueSet: Hashable, Sendable {
  private var bits: UInt32 = 0

  /// Records the value with this content code.
  @inline(__always)
  mutating func note(code: UInt32) {
    // Ignore no-ops and the third value, z, which are never swapped.
    guard code != 0, code >> 31 == 0, code >> 16 <= 2 else { return }
    bits |= 1 << ((code & 0xFF) * 2 + (code >> 16) - 1)
  }

  @inline(__always)
  mutating func formUnion(_ other: ValueSet) { bits |= other.bits }

  /// Returns the swaps of the competing values x and y to try when computing the canonical fingerprint, as two bitmasks of indexes (see
  /// ``ValueSwap/init(number:)``). An index is in `forced` if only y occurs there, and is always swapped. An index is in `open` if both x
  /// and y occur there, and is tried with and without the swap.
  @inline(__always)
  func exchanges(count: Int) -> (forced: Int, open: Int) {
    let second = Int(bits >> 5)
    let first = Int(bits >> 4)
    var forced = 0
    var open = 0
    var bit = 1
    var shift = 0
    while bit < count {
      if second >> shift & 1 == 1 { if first >> shift & 1 == 1 { open |= bit } else { forced |= bit } }
      bit <<= 1
      shift += 2
    }
    return (forced, open)
  }
}
