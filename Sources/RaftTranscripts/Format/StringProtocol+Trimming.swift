extension StringProtocol {
  /// The string without leading and trailing whitespace.
  ///
  /// Works on Unicode scalars, like Go's `strings.TrimSpace`, so a space followed by a combining mark is still trimmed.
  var trimmed: String {
    let scalars = unicodeScalars
    guard let first = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
      let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
    else { return "" }
    return String(self[first..<scalars.index(after: last)])
  }
}
