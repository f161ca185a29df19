import TextFormats

/// A number in a table, such as `12.5`, `12,5 ms`, `40 ± 2` or `1,204.5`. Its value may depend on how the rest of the table writes decimals.
struct TableNumber: Hashable, Sendable {
  let unit: TimeUnit?
  private let digits: String

  static let spreadMarks: [String] = ["±", "+/-", "+-"]
  private static let groupLength: Int = 3

  init?(_ text: String) {
    var scanner = ScalarScanner(text)
    _ = scanner.take(oneOf: "~≈'")
    _ = scanner.takeLast(oneOf: "*†‡")
    guard scanner.rest.unicodeScalars.first.map(Self.isNumeric) == true else { return nil }
    let parts = Self.withOneSpreadMark(scanner.rest).split(atText: "±").map { Self.digitsAndSuffix(of: String($0)) }
    guard let own = parts.first, parts.count <= 2 else { return nil }
    let spread = parts.dropFirst().first
    digits = own.digits
    unit = TimeUnit(word: own.suffix) ?? spread.flatMap { TimeUnit(word: $0.suffix) }
    let isSpreadValid = spread.map { !$0.digits.isEmpty && ($0.suffix.isEmpty || $0.suffix == "%" || TimeUnit(word: $0.suffix) != nil) }
    guard own.suffix.isEmpty || TimeUnit(word: own.suffix) != nil, isSpreadValid != false else { return nil }
    guard value(decimalMark: lastMark ?? ".") != nil else { return nil }
  }

  private static func isNumeric(_ scalar: Unicode.Scalar) -> Bool {
    ScalarScanner.isDigit(scalar) || ".,+-".unicodeScalars.contains(scalar)
  }

  /// Writes `40 (+/- 2)` as `40 ± 2`.
  private static func withOneSpreadMark(_ text: String) -> String {
    guard let mark = spreadMarks.first(where: { text.contains(text: $0) }) else { return text }
    return text.replacing(text: mark, with: "±").replacing(text: "(±", with: "±").replacing(text: ")", with: "")
  }

  private static func digitsAndSuffix(of text: String) -> (digits: String, suffix: String) {
    var scanner = ScalarScanner(SourceText.trimmed(text))
    let digits = scanner.take { isNumeric($0) || $0 == "e" || $0 == "E" }
    return (digits, SourceText.trimmed(scanner.rest))
  }

  private var lastMark: Unicode.Scalar? { digits.unicodeScalars.last { $0 == "." || $0 == "," } }

  /// Whether the only mark could separate thousands, as in `1,204`.
  private var isAmbiguous: Bool {
    let groups = digits.unicodeScalars.split { !ScalarScanner.isDigit($0) }
    guard lastMark != nil, groups.count == 2 else { return false }
    return groups[0].first != "0" && groups[0].count <= Self.groupLength && groups[1].count == Self.groupLength
  }

  /// The decimal mark, if this number shows which one its table uses.
  var decimalMark: Unicode.Scalar? { isAmbiguous ? nil : lastMark }

  /// The values that the number may have, given the decimal marks of the other numbers.
  func values(amongMarks marks: Set<Unicode.Scalar>) -> [Double] {
    var possibleMarks = [lastMark ?? "."]
    if isAmbiguous && marks.count == 1 {
      possibleMarks = Array(marks)
    } else if isAmbiguous && lastMark == "," {
      possibleMarks = [",", "."]
    }
    return possibleMarks.compactMap(value)
  }

  private func value(decimalMark: Unicode.Scalar) -> Double? {
    let groups = digits.split(atText: decimalMark == "." ? "," : ".", omittingEmptySubsequences: false)
    let isWellGrouped = groups.dropFirst().allSatisfy { $0.unicodeScalars.prefix(while: ScalarScanner.isDigit).count == Self.groupLength }
    return isWellGrouped ? Double(groups.joined().replacing(text: ",", with: ".")) : nil
  }
}
