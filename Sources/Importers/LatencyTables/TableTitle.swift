import Tables
import TextFormats

/// What the text around a table says about it.
struct TableTitle {
  /// A longer line is prose, which may mention bandwidth in passing.
  private static let titleWordCountMax: Int = 14
  /// Lines farther from the table may be about something else.
  private static let nearLineCount: Int = 3
  /// Among those, only a heading counts, and not a line of a wrapped paragraph.
  private static let headingWordCountMax: Int = 7

  /// The line that names the table's subject, if one does, or else a short line just above the table.
  private(set) var text: String?
  private(set) var quantity = Quantity()

  /// - Parameters:
  ///   - above: The lines above the table, in the order of the file.
  ///   - below: The notes after it, which may give the unit, for example, but not the subject.
  init(above: [String], below: [String] = []) {
    for (distance, line) in above.reversed().enumerated() {
      let found = Self.quantity(in: line, isNear: distance < Self.nearLineCount)
      // Below the heading "Bandwidth", a sentence may mention the latency in passing.
      let overrulesSentence = found.subject == .other && distance < Self.nearLineCount && text?.hasSuffix(".") == true
      if overrulesSentence && !line.hasSuffix(".") { quantity.subject = nil }
      let isHeading = distance == 0 && HeadingWord.words(of: line).count <= Self.headingWordCountMax
      if isHeading || (quantity.subject == nil && found.subject != nil) { text = line }
      quantity = quantity.or(found)
    }
    for note in below.prefix(Self.nearLineCount).map({ Self.quantity(in: $0, isNear: true) }) where note.subject != .other {
      quantity.unit = quantity.unit ?? note.unit
      quantity.path = quantity.path ?? note.path
    }
  }

  private static func quantity(in line: String, isNear: Bool) -> Quantity {
    var quantity = Quantity(line)
    let isProse = HeadingWord.words(of: line).count > (isNear ? titleWordCountMax : headingWordCountMax)
    if quantity.path == .oneWay && (isProse || !isNear) { quantity.path = .unclear }
    if isProse {
      quantity.subject = nil
      quantity.statistic = nil
    }
    return quantity
  }

  /// Takes over what the title of an earlier table of the page says, unless this one has a subject of its own.
  mutating func continuePage(after earlier: TableTitle) {
    guard quantity.subject == nil else { return }
    quantity = quantity.or(earlier.quantity)
    quantity.statistic = Quantity(text ?? "").statistic
  }
}
