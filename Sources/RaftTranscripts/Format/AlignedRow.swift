/// One row of a side-by-side comparison of expected and actual output. A side is nil if it has no corresponding line.
public struct AlignedRow: Hashable, Sendable {
  public var expected: String?
  public var actual: String?

  /// Whether the two lines are identical, byte for byte.
  public var isSame: Bool {
    guard let expected, let actual else { return expected == nil && actual == nil }
    return expected.hasSameBytes(as: actual)
  }

  /// Aligns two outputs side by side. Identical lines share a row, as do lines changed at the same position.
  ///
  /// - Complexity: O(n × m) in the number of lines between the first and last difference. Above a few million pairs, those lines are paired
  ///   by position only.
  public static func rows(expected: String, actual: String) -> [AlignedRow] { UnifiedDiff(from: expected, to: actual).rows }
}
