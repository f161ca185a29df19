extension UInt64 {
  /// The value scrambled by the SplitMix64 finalizer (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, 2014). Random
  /// numbers, digests and fingerprints all use it, so they are stable across processes.
  @inlinable
  package var mixed: UInt64 {
    var mixed = self
    mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
    mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
    return mixed ^ (mixed >> 31)
  }
}

extension UInt64 {
  /// Returns the pseudorandom number at position `ordinal` in the sequence for `seed`. Each `subject`, such as a node, has its own
  /// sequence.
  package static func drawn(seed: UInt64, ordinal: UInt64, subject: UInt64 = 0) -> UInt64 {
    (seed &* 0x9E37_79B9_7F4A_7C15 &+ ordinal &* 0xD1B5_4A32_D192_ED03 &+ subject).mixed
  }
}
