extension GlyphSet {
  /// Escapes control characters in multi-line text. If this is the ASCII glyph set, also replaces non-ASCII characters.
  package func plain(_ text: String) -> String {
    let sanitized = PlainText.sanitized(text)
    guard isASCII, !sanitized.utf8.allSatisfy({ $0 < 0x80 }) else { return sanitized }
    return sanitized.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      line.split(separator: "\t", omittingEmptySubsequences: false).map { show(String($0)) }.joined(separator: "\t")
    }.joined(separator: "\n")
  }
}
