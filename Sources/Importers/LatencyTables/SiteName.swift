import TextFormats

/// The name of a site. Two names are equal if they differ only in case or in the kind of dash.
struct SiteName: Hashable, Sendable {
  let text: String
  private let key: String
  /// A key that also ignores accents, spaces and punctuation, so that `eastus` finds `East US`.
  let looseKey: String

  private static let ligatures: [Unicode.Scalar: String] = ["ß": "ss", "æ": "ae", "œ": "oe", "þ": "th", "ð": "d", "ı": "i"]
  private static let accents: ClosedRange<UInt32> = 0x300...0x36F

  init(_ text: String) {
    self.text = text
    key = Keyword.folded(text).lowercased()
    let letters = Self.letters(of: key)
    looseKey = letters.isEmpty ? key : letters
  }

  /// A mark between digits is kept, because `10.1.11.1` is not `10.11.1.1`.
  private static func letters(of text: String) -> String {
    var letters = ""
    var isAfterMark = false
    for scalar in text.unicodeScalars {
      let last = letters.unicodeScalars.last
      if accents.contains(scalar.value) {
        if last?.isASCII == false { letters.unicodeScalars.append(scalar) }
      } else if ScalarScanner.isDigit(scalar) {
        if isAfterMark && last.map(ScalarScanner.isDigit) == true { letters += "." }
        letters.unicodeScalars.append(scalar)
      } else if scalar.properties.isAlphabetic || scalar.properties.generalCategory == .nonspacingMark {
        letters += withoutAccent(scalar)
      }
      isAfterMark = !ScalarScanner.isDigit(scalar)
    }
    return letters
  }

  /// The standard library cannot decompose a letter, but its name can: `LATIN SMALL LETTER A WITH TILDE`.
  private static func withoutAccent(_ scalar: Unicode.Scalar) -> String {
    if scalar.isASCII { return String(scalar) }
    var name = ScalarScanner(scalar.properties.name ?? "")
    guard name.take("LATIN SMALL LETTER "), let letter = name.take(oneOf: "ABCDEFGHIJKLMNOPQRSTUVWXYZ"), name.take(" WITH ") else {
      return ligatures[scalar] ?? String(scalar)
    }
    return String(letter).lowercased()
  }

  static func == (left: SiteName, right: SiteName) -> Bool { left.key == right.key }

  func hash(into hasher: inout Hasher) { hasher.combine(key) }

  var quoted: String { SourceText.excerpt(text) }

  /// Whether it is a number or an IP address. Another column may have a better name.
  var isAddress: Bool { key.contains(text: "::") || !key.unicodeScalars.contains { $0.properties.isAlphabetic } }

  /// The shorter names within a name such as `EU (Paris) eu-west-3`: the parts that parentheses separate, and region codes.
  var parts: [SiteName] {
    let phrases = text.unicodeScalars.split { $0 == "(" || $0 == ")" }.map { SourceText.trimmed($0) }
    let codes = text.split(atText: " ").filter { $0.contains(text: "-") }.map { String($0) }
    return (phrases + codes).map { SiteName($0) }
  }
}
