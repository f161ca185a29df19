import TextFormats

/// A cell of a table of round trips: a number, a name, or neither.
struct TableCell: Sendable {
  let text: String
  private(set) var number: TableNumber?
  private(set) var name: SiteName?
  /// The unit at the end of a heading such as `Paris (ms)`.
  private(set) var unit: TimeUnit?

  static let empty = TableCell("")
  private static let placeholders: Set<String> = ["n/a", "#n/a", "n.a.", "nan", "null", "none", "\\n"]
  /// These can also be the names of sites.
  private static let doubtfulPlaceholders: Set<String> = ["x", "na"]

  init(_ source: String) {
    text = Self.withoutMarkup(source)
    number = TableNumber(text)
    let hasWord = text.unicodeScalars.contains { $0.properties.isAlphabetic || $0.properties.numericType != nil }
    guard number == nil, hasWord, !Self.placeholders.contains(text.lowercased()) else { return }
    name = SiteName(text)
    var scanner = ScalarScanner(text)
    guard scanner.takeLast(oneOf: ")]") != nil, let opening = text.unicodeScalars.lastIndex(where: { $0 == "(" || $0 == "[" }) else {
      return
    }
    unit = TimeUnit(word: String(text.unicodeScalars[opening...].dropFirst().dropLast()))
    if unit != nil { name = SiteName(SourceText.trimmed(text.unicodeScalars[..<opening])) }
  }

  var isBlank: Bool { number == nil && name == nil }

  /// Whether the cell means "no measurement" where a number is expected.
  var isMissingValue: Bool { isBlank || Self.doubtfulPlaceholders.contains(text.lowercased()) }

  /// Removes Markdown's emphasis and links, and reduces white space to single spaces.
  private static func withoutMarkup(_ source: String) -> String {
    let visible = source.replacing(text: "<br>", with: " ").unicodeScalars.filter { !SourceText.isInvisible($0) }
    var scanner = ScalarScanner(visible.split(whereSeparator: SourceText.isSpace).map { String($0) }.joined(separator: " "))
    for mark in ["**", "__", "*", "_", "`"] {
      var inner = scanner
      if inner.take(mark) && inner.takeLast(mark) { scanner = inner }
    }
    let text = scanner.rest
    guard scanner.take("["), text.contains(text: "](") else { return text }
    return scanner.take { $0 != "]" }
  }
}
