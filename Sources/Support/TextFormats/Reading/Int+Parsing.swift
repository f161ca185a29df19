extension Int {
  /// Parses a decimal number of up to 64 bits. Where `Int` has 32 bits, as in the browser, a larger number becomes `Int.max` or `Int.min`,
  /// so it is still reported as out of range and not as something other than a number.
  package init?(clampingText text: some StringProtocol) {
    guard let number = Int64(text) else { return nil }
    self.init(clamping: number)
  }
}
