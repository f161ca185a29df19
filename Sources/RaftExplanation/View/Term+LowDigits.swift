import Raft

extension Term {
  /// The term as it stands behind a value, so that the two never run together: `₁₂`.
  public var lowDigits: String {
    String(String.UnicodeScalarView("\(value)".unicodeScalars.compactMap { Unicode.Scalar($0.value + 0x2050) }))
  }
}
