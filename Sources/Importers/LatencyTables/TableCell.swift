import TextFormats

/// A cell of a table of round trips: a number, a name, or neither.
struct TableCell: Sendable {
  /// Names repeat in every row, and are slow to analyse.
  struct Cache {
    private var known: [String: TableCell] = [:]

    mutating func cell(_ source: String) -> TableCell {
      if let cell = known[source] { return cell }
      let cell = TableCell(source)
      known[source] = cell
      return cell
    }

    /// A key of a JSON object is a name even if it is a number.
    mutating func cell(name: String) -> TableCell { Int(name) == nil ? cell(name) : TableCell(name: name) }
  }

  let text: String
  private(set) var number: TableNumber?
  var name: SiteName?
  private(set) var route: Route?
  /// The unit at the end of a heading such as `Paris (ms)`.
  private(set) var unit: TimeUnit?

  private var isDate: Bool = false

  static let empty = TableCell("")
  private static let placeholders: Set<String> = [
    "n/a", "#n/a", "n.a.", "nan", "null", "none", "\\n", "<na>", "timeout", "timed out", "unreachable",
  ]
  /// These can also be the names of sites.
  private static let doubtfulPlaceholders: Set<String> = ["x", "na"]

  init(_ source: String) {
    text = Self.withoutMarkup(source)
    number = TableNumber(text)
    let hasWord = text.unicodeScalars.contains { $0.properties.isAlphabetic || $0.properties.numericType != nil }
    guard number == nil, hasWord, !Self.placeholders.contains(text.lowercased()) else { return }
    isDate = Self.isDate(text)
    if isDate { return }
    var scanner = ScalarScanner(text)
    scanner.takeLast(":")
    name = SiteName(scanner.rest)
    route = Route(scanner.rest)
    guard scanner.takeLast(oneOf: ")]") != nil, let opening = text.unicodeScalars.lastIndex(where: { $0 == "(" || $0 == "[" }) else {
      return
    }
    unit = TimeUnit(word: String(text.unicodeScalars[opening...].dropFirst().dropLast()))
    if unit != nil { name = SiteName(SourceText.trimmed(text.unicodeScalars[..<opening])) }
  }

  init(site: SiteName) {
    text = site.text
    name = site
  }

  init(name: String) { self.init(site: SiteName(name)) }

  /// The unit, if the cell is nothing else, as `ms` and `(ms)` are.
  var bareUnit: TimeUnit? { name?.text.isEmpty == true ? unit : TimeUnit(word: text) }

  var isBlank: Bool { number == nil && name == nil }

  var isZero: Bool { number?.values(amongMarks: []).first == 0 }

  /// Whether the cell means "no measurement" where a number is expected.
  var isMissingValue: Bool { (isBlank && !isDate) || Self.doubtfulPlaceholders.contains(text.lowercased()) }

  /// Whether the text starts as `2026-01-02`, `2/1/2026` or `10:00` does. An address has more groups of digits, or other marks.
  private static func isDate(_ text: String) -> Bool {
    var scanner = ScalarScanner(text)
    _ = scanner.take("[")
    guard let first = scanner.takeDigits(), let mark = scanner.take(oneOf: "-/:."), scanner.takeDigits() != nil else { return false }
    if mark == ":" { return first.utf8.count <= 2 }
    guard scanner.take(String(mark)), scanner.takeDigits() != nil else { return false }
    return !scanner.take(String(mark))
  }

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
