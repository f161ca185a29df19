/// The scalars that terminals display two columns wide.
///
/// The Swift standard library exposes general categories and emoji properties, but not East Asian Width (Unicode Standard Annex #11). The C
/// library isn't an option, because rendering must be identical on every machine. The table lists the blocks whose assigned scalars are `W`
/// or `F`. As the annex specifies, unassigned scalars in those blocks are also wide. Wide emoji are detected by property instead.
enum WideScalars {
  private static let ranges: [ClosedRange<UInt32>] = [
    0x1100...0x115F,  // Hangul Jamo, initial consonants
    0x2329...0x232A,  // angle brackets
    0x2E80...0x303E,  // radicals, ideographic description, CJK punctuation
    0x3041...0x3247,  // kana, bopomofo, Hangul compatibility, enclosed
    0x3250...0x4DBF,  // enclosed CJK, extension A
    0x4E00...0xA4CF,  // unified ideographs, Yi
    0xA960...0xA97F,  // Hangul Jamo extended A
    0xAC00...0xD7A3,  // Hangul syllables
    0xF900...0xFAFF,  // compatibility ideographs
    0xFE10...0xFE19,  // vertical forms
    0xFE30...0xFE6F,  // compatibility forms, small forms
    0xFF01...0xFF60,  // full-width forms
    0xFFE0...0xFFE6,  // full-width signs
    0x16FE0...0x18CFF,  // ideographic symbols, Tangut, Khitan
    0x1AFF0...0x1B2FF,  // kana extensions, Nushu
    0x1F200...0x1F2FF,  // enclosed ideographic supplement
    0x20000...0x2FFFD,  // plane 2
    0x30000...0x3FFFD,  // plane 3
  ]

  /// Returns whether the scalar is two columns wide, using a binary search. No scalar below U+1100 is wide.
  static func contains(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.value < 0x1100 { return false }
    if scalar.properties.isEmojiPresentation && !isRegionalIndicator(scalar) { return true }
    var low = 0
    var high = ranges.count
    while low < high {
      let middle = (low + high) / 2
      if ranges[middle].upperBound < scalar.value { low = middle + 1 } else { high = middle }
    }
    return low < ranges.count && ranges[low].contains(scalar.value)
  }

  /// Regional indicators, which form flag emoji, are drawn individually and take one column each.
  private static func isRegionalIndicator(_ scalar: Unicode.Scalar) -> Bool { (0x1F1E6...0x1F1FF).contains(scalar.value) }
}
