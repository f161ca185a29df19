/// The characters beyond letters and digits that screens are drawn with: Unicode, or ASCII where the terminal or its locale has no more.
public struct GlyphSet: Hashable, Sendable {
  /// Whether everything is ASCII.
  public let isASCII: Bool

  /// Whether a console's font draws it, which has room for 512 characters at most.
  public let isConsole: Bool

  /// Words that are shown as others.
  public var spellings = Spellings.none

  private init(isASCII: Bool, isConsole: Bool = false) {
    self.isASCII = isASCII
    self.isConsole = isConsole
  }

  /// The full set.
  public static let unicode = GlyphSet(isASCII: false)
  /// What the fonts of Linux consoles have.
  public static let console = GlyphSet(isASCII: false, isConsole: true)
  /// The same in ASCII.
  public static let ascii = GlyphSet(isASCII: true)

  /// Whether letters can be drawn with half blocks.
  public var hasHalfBlocks: Bool { !isASCII && !isConsole }

  /// Frames.
  public var border: BorderGlyphs { isASCII ? .ascii : .rounded }

  /// `→` between the two ends of a message.
  public var arrowRight: String { show("→") }
  /// `←`
  public var arrowLeft: String { show("←") }
  /// `↑`
  public var arrowUp: String { show("↑") }
  /// `↓`
  public var arrowDown: String { show("↓") }
  /// `▸` before the selected row.
  public var pointer: String { show("▸") }
  /// `✓` where something holds.
  public var check: String { show("✓") }
  /// `✗` where something does not hold.
  public var crossMark: String { show("✗") }
  /// `…` where text was cut.
  public var ellipsis: String { show("…") }
  /// `·` between two things.
  public var middleDot: String { show("·") }

  /// `█` a vote that is in.
  public var barFull: String { show("█") }
  /// `▒` a vote on its way.
  public var barHalf: String { show("▒") }
  /// `░` a vote that is not there.
  public var barEmpty: String { show("░") }

  /// `─` the line of the run.
  public var timelineLine: String { show("─") }
  /// `├` where the run begins.
  public var timelineStart: String { show("├") }
  /// `┤` where the run ends.
  public var timelineEnd: String { show("┤") }
  /// `●` where the screen is in the run.
  public var timelineHead: String { show("●") }
  /// `└` before a branch.
  public var branch: String { show("└") }
  /// `│` before branches that go on.
  public var branchThrough: String { show("│") }
  /// `├` before a branch that others follow.
  public var branchTee: String { show("├") }
  /// `▔` the thin mark that tells how far something reaches.
  public var reach: String { show("▔") }

  /// A number in low digits behind a word, `a₁₂`; behind a colon where there are none, `a:12`.
  public func low(_ number: UInt64) -> String {
    if isASCII || isConsole { return ":\(number)" }
    let last = Self.lowDigits[Int(number % 10)]
    return number < 10 ? last : low(number / 10) + last
  }

  private static let lowDigits = ["₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉"]

  /// `▅` how much is left of something, in eighths; in tenths by a digit where there is only ASCII.
  public func level(_ part: Int, of whole: Int) -> String {
    if isASCII || isConsole { return "\(min(10 * part / max(whole, 1), 9))" }
    return String(Character(Unicode.Scalar(0x2581 + UInt32(max(min(8 * part / max(whole, 1), 8) - 1, 0))) ?? " "))
  }

  /// `▼` where a message from above arrives.
  public var arrivalFromAbove: String { show("▼") }
  /// `▲` where a message from below arrives.
  public var arrivalFromBelow: String { show("▲") }
  /// `●` how far a message has come.
  public var traveller: String { isASCII ? "o" : "●" }
  /// `■` a message that is held back.
  public var heldTraveller: String { show("■") }
  /// `×` where a message was lost.
  public var lostTraveller: String { show("×") }
  /// `━` the lane of a node that leads.
  public var laneLeading: String { show("━") }
  /// `─` the lane of a node.
  public var lane: String { show("─") }
  /// `╌` the lane of a node that stands for election, or time in which nothing happened.
  public var laneBroken: String { isASCII ? "." : show("╌") }

  /// Text as this set can show it: unchanged in Unicode; in ASCII with stand-ins (`⌈3·5/4⌉` becomes `ceil(3*5/4)`) and `?` where there is none.
  /// Whatever text comes from elsewhere goes through here.
  public func show(_ text: String) -> String {
    var text = spellings.spell(text)
    guard isASCII || isConsole, !text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) else { return text }
    text = Self.withoutLowDigits(text)
    if isConsole { return text.map { Self.missingOnConsoles.contains($0) ? Self.standIns[$0] ?? "?" : String($0) }.joined() }
    let characters = Array(text)
    return characters.indices.map { standIn(for: characters, at: $0) }.joined()
  }

  /// Styled text as this set can show it. Values get their colour here, while their quotation marks can still be told from apostrophes.
  public func show(_ text: StyledText) -> StyledText {
    let text = text.markingValues
    guard isASCII || isConsole || spellings != .none else { return text }
    var result = StyledText()
    for span in text.spans { result.append(show(span.text), span.style) }
    return result
  }

  /// `x₁₂` as `x:12`, as ``low(_:)`` writes it where there are none.
  private static func withoutLowDigits(_ text: String) -> String {
    var (result, wasLow) = ("", false)
    for scalar in text.unicodeScalars {
      let isLow = (0x2080...0x2089).contains(scalar.value)
      result += isLow ? "\(wasLow ? "" : ":")\(scalar.value - 0x2080)" : String(scalar)
      wasLow = isLow
    }
    return result
  }

  /// A dot between two numbers multiplies them; anywhere else it only separates, and would make `3·5` read as three and a half.
  private func standIn(for characters: [Character], at index: Int) -> String {
    let character = characters[index]
    // Control characters are drawn with the sign for what cannot be shown, which is not in ASCII.
    if let byte = character.asciiValue { return byte >= 0x20 && byte < 0x7F ? String(character) : "?" }
    if character == "·" && index > 0 && index + 1 < characters.count && characters[index - 1].isNumber && characters[index + 1].isNumber {
      return "*"
    }
    return Self.standIns[character] ?? String(repeating: "?", count: max(1, character.columns))
  }
}
