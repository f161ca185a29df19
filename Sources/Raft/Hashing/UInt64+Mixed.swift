extension UInt64 {
  /// The number with every bit of it spread over all bits: the finalizer of SplitMix64 (Steele, Lea, Flood: Fast Splittable Pseudorandom
  /// Number Generators, 2014). Draws, digests and fingerprints all come from it, so they are the same in every process.
  @inlinable
  package var mixed: UInt64 {
    var mixed = self
    mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
    mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
    return mixed ^ (mixed >> 31)
  }
}

extension UInt64 {
  /// The random number of a seed that has so many before it. Each subject, such as a node, gets others.
  package static func drawn(seed: UInt64, ordinal: UInt64, subject: UInt64 = 0) -> UInt64 {
    (seed &* 0x9E37_79B9_7F4A_7C15 &+ ordinal &* 0xD1B5_4A32_D192_ED03 &+ subject).mixed
  }
}
