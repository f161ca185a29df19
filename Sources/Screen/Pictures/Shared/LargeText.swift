/// Text in capitals that are three rows high, for a terminal whose own letters are too small for the back of a room.
package enum LargeText {
  package static let height: Int = 3

  /// The rows of half blocks, or nil if the font lacks one of the characters.
  package static func rows(of text: String) -> [String]? {
    var rows = [String](repeating: "", count: height)
    for character in text.uppercased() {
      let letter = character.withoutAccent
      guard let scalar = letter.unicodeScalars.first, let pixels = font[scalar]?.utf8.split(separator: UInt8(ascii: " ")).map({ Array($0) })
      else { return nil }
      let hasAccentAbove = letter != character && !"ĄÇĘŁØŞ".contains(character)
      let accent = hasAccentAbove ? Array("..#".utf8) : []
      for row in rows.indices {
        // The top half of the first row is for an accent.
        let upper = row == 0 ? accent : pixels[2 * row - 1]
        let lower = pixels[2 * row]
        if !rows[row].isEmpty { rows[row] += " " }
        for column in lower.indices { rows[row] += block(upper: isSet(upper, column), lower: isSet(lower, column)) }
      }
    }
    return rows
  }

  private static func isSet(_ pixels: [UInt8], _ column: Int) -> Bool { column < pixels.count && pixels[column] == UInt8(ascii: "#") }

  private static func block(upper: Bool, lower: Bool) -> String {
    if upper { return lower ? "█" : "▀" }
    return lower ? "▄" : " "
  }

  /// Five rows of pixels for each character, from the top.
  private static let font: [Unicode.Scalar: String] = [
    "A": ".##. #..# #### #..# #..#", "B": "###. #..# ###. #..# ###.", "C": ".### #... #... #... .###", "D": "###. #..# #..# #..# ###.",
    "E": "### #.. ### #.. ###", "F": "### #.. ### #.. #..", "G": ".### #... #.## #..# .###", "H": "#..# #..# #### #..# #..#",
    "I": "### .#. .#. .#. ###", "J": "..# ..# ..# #.# ###", "K": "#..# #.#. ##.. #.#. #..#", "L": "#.. #.. #.. #.. ###",
    "M": "#...# ##.## #.#.# #...# #...#", "N": "#..# ##.# #.## #..# #..#", "O": ".##. #..# #..# #..# .##.",
    "P": "###. #..# ###. #... #...", "Q": ".##. #..# #..# #.#. .#.#", "R": "###. #..# ###. #.#. #..#", "S": ".### #... .##. ...# ###.",
    "T": "### .#. .#. .#. .#.", "U": "#..# #..# #..# #..# .##.", "V": "#...# #...# #...# .#.#. ..#..",
    "W": "#...# #...# #.#.# ##.## #...#", "X": "#.# #.# .#. #.# #.#", "Y": "#.# #.# .#. .#. .#.", "Z": "#### ...# .##. #... ####",
    "0": "### #.# #.# #.# ###", "1": ".#. ##. .#. .#. ###", "2": "### ..# ### #.. ###", "3": "### ..# .## ..# ###",
    "4": "#.# #.# ### ..# ..#", "5": "### #.. ### ..# ###", "6": "### #.. ### #.# ###", "7": "### ..# ..# ..# ..#",
    "8": "### #.# ### #.# ###", "9": "### #.# ### ..# ###", " ": ".. .. .. .. ..", ".": ". . . . #", ",": ".. .. .. .# #.",
    ":": ". # . # .", "·": ". . # . .", "-": "... ... ### ... ...", "?": "### ..# .## ... .#.", "!": "# # # . #", "'": "# # . . .",
    "‘": "# # . . .", "’": "# # . . .", "(": ".# #. #. #. .#", ")": "#. .# .# .# #.", "/": "..# ..# .#. #.. #..",
  ]
}

extension Character {
  /// Each Latin capital, followed by its accented forms.
  private static let accentedCapitals: [String] = [
    "AÀÁÂÃÄÅĀĂĄ", "CÇĆČ", "DĎ", "EÈÉÊËĒĖĘĚ", "GĞ", "IÌÍÎÏĪİ", "LĹĽŁ", "NÑŃŇ", "OÒÓÔÕÖØŌŐ", "RŔŘ", "SŚŞŠ", "TŤ", "UÙÚÛÜŪŮŰ", "YÝŸ", "ZŹŻŽ",
  ]

  /// The plain form of an accented Latin letter, or else the character itself.
  package var withoutAccent: Character {
    guard !isASCII, let capital = uppercased().first else { return self }
    guard let letters = Self.accentedCapitals.first(where: { $0.contains(capital) }) else { return self }
    return (capital == self ? letters : letters.lowercased()).first ?? self
  }
}
