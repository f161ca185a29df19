import TextFormats

/// Trims text, drops invisible characters, and replaces each run of white space and control characters by one space.
package func singleLine(_ text: String) -> String {
  let visible: [Unicode.Scalar] = Array(text.unicodeScalars).filter { !SourceText.isInvisible($0) }
  let words = visible.split { SourceText.isSpace($0) || $0.value < 0x20 || (0x7F..<0xA0).contains($0.value) }
  return words.map { SourceText.string($0) }.joined(separator: " ")
}
