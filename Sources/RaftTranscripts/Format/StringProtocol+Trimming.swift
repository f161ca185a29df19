extension StringProtocol {
  /// The text without white space at its ends.
  ///
  /// By scalars, as Go's `strings.TrimSpace` does it: a space that a combining mark follows is a space all the same.
  var trimmed: String {
    let scalars = unicodeScalars
    guard let first = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
      let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
    else { return "" }
    return String(self[first..<scalars.index(after: last)])
  }
}
