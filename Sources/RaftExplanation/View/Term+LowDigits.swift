import Raft

extension Term {
  /// The term in subscript digits, such as `₁₂`, so that it can follow a value without ambiguity.
  public var lowDigits: String {
    String(String.UnicodeScalarView("\(value)".unicodeScalars.compactMap { Unicode.Scalar($0.value + 0x2050) }))
  }
}
