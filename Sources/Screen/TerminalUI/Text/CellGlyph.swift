/// A spacing Unicode scalar and its combining marks. A glyph occupies one terminal cell, or two if the character is wide.
struct CellGlyph: Hashable, Sendable {
  /// The character to draw. It is never a control character, and never wider than ``width``.
  var character: Character
  /// The width in terminal columns, either 1 or 2.
  var width: Int

  /// The glyph that is drawn in place of a control character, an unassigned code point or a private-use code point.
  static let replacement = CellGlyph(character: "\u{FFFD}", width: 1)

  /// The maximum number of combining marks to keep. Terminals store only a few per cell, but user data can contain any number.
  static let marksMax = 4

  /// Returns the glyphs that display a character. There is almost always exactly one.
  ///
  /// Terminals lay out text by scalar rather than by grapheme cluster, so a ZWJ emoji sequence or a flag is split into several glyphs to
  /// keep columns aligned. Joiners, direction marks and variation selectors are dropped because they could change the rendered width.
  static func glyphs(of character: Character) -> [CellGlyph] {
    if let single = single(character) { return [single] }
    var glyphs: [CellGlyph] = []
    var marks = 0
    for scalar in character.unicodeScalars {
      switch ScalarKind(scalar) {
      case .spacing(let width):
        glyphs.append(CellGlyph(character: Character(scalar), width: width))
        marks = 0
      case .mark:
        if glyphs.isEmpty { glyphs.append(CellGlyph(character: " ", width: 1)) }
        if marks < marksMax { glyphs[glyphs.count - 1].add(mark: scalar) }
        marks += 1
      case .dropped: break
      case .unshowable: glyphs.append(.replacement)
      }
    }
    return glyphs
  }

  /// Returns the glyph for a character that is ASCII or `isSingleCell`, such as a box-drawing character, and nil for any other. This
  /// shortcut avoids the general lookup for the characters that make up almost all of the UI.
  static func single(_ character: Character) -> CellGlyph? {
    let scalars = character.unicodeScalars
    let first = scalars[scalars.startIndex]
    if first.value < 0x80, let ascii = character.asciiValue { return glyph(ofASCII: ascii, character) }
    let isSingle = first.isSingleCell && scalars.index(after: scalars.startIndex) == scalars.endIndex
    return isSingle ? CellGlyph(character: character, width: 1) : nil
  }

  private static func glyph(ofASCII value: UInt8, _ character: Character) -> CellGlyph {
    switch value {
    case 0x20..<0x7F: CellGlyph(character: character, width: 1)
    case 0x09, 0x0A, 0x0D: CellGlyph(character: " ", width: 1)
    default: .replacement
    }
  }

  private mutating func add(mark: Unicode.Scalar) {
    var scalars = String.UnicodeScalarView(character.unicodeScalars)
    scalars.append(mark)
    // Drop a combining mark that doesn't form a single grapheme cluster with its base character.
    let text = String(scalars)
    if text.count == 1 { character = Character(text) }
  }
}
