import TextFormats

/// A number in a table, such as `12.5`, `12,5 ms` or `1,204.5`. Its value may depend on how the rest of the table writes decimals.
struct TableNumber: Hashable, Sendable {
  let unit: TimeUnit?
  private let digits: String

  private static let groupLength: Int = 3

  init?(_ text: String) {
    var scanner = ScalarScanner(text)
    _ = scanner.take(oneOf: "~≈'")
    digits = scanner.take { ScalarScanner.isDigit($0) || ".,+-eE".unicodeScalars.contains($0) }
    let suffix = SourceText.trimmed(scanner.rest)
    unit = TimeUnit(word: suffix)
    guard suffix.isEmpty || unit != nil, value(decimalMark: lastMark ?? ".") != nil else { return nil }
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
