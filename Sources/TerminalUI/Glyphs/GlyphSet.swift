/// The symbols used to draw the UI. Falls back from Unicode to ASCII when the terminal or locale requires it.
public struct GlyphSet: Hashable, Sendable {
  public let isASCII: Bool

  /// Whether output goes to a Linux console, whose fonts have at most 512 glyphs.
  public let isConsole: Bool

  /// Word substitutions applied to displayed text.
  public var spellings = Spellings.none

  private init(isASCII: Bool, isConsole: Bool = false) {
    self.isASCII = isASCII
    self.isConsole = isConsole
  }

  public static let unicode = GlyphSet(isASCII: false)
  /// The subset of Unicode that Linux console fonts support.
  public static let console = GlyphSet(isASCII: false, isConsole: true)
  public static let ascii = GlyphSet(isASCII: true)

  /// Whether half-block characters are available for drawing large letters.
  public var hasHalfBlocks: Bool { !isASCII && !isConsole }

  public var border: BorderGlyphs { isASCII ? .ascii : .rounded }

  /// `→`, between the sender and receiver of a message.
  public var arrowRight: String { show("→") }
  /// `←`
  public var arrowLeft: String { show("←") }
  /// `↑`
  public var arrowUp: String { show("↑") }
  /// `↓`
  public var arrowDown: String { show("↓") }
  /// `▸`, which marks the selected row.
  public var pointer: String { show("▸") }
  /// `✓`, for a condition that holds.
  public var check: String { show("✓") }
  /// `✗`, for a condition that doesn't hold.
  public var crossMark: String { show("✗") }
  /// `…`, which marks truncated text.
  public var ellipsis: String { show("…") }
  /// `·`, used as a separator.
  public var middleDot: String { show("·") }

  /// `█`, a received vote.
  public var barFull: String { show("█") }
  /// `▒`, a vote in flight.
  public var barHalf: String { show("▒") }
  /// `░`, a missing vote.
  public var barEmpty: String { show("░") }

  /// `─`, the timeline's axis.
  public var timelineLine: String { show("─") }
  /// `├`, the start of the timeline.
  public var timelineStart: String { show("├") }
  /// `┤`, the end of the timeline.
  public var timelineEnd: String { show("┤") }
  /// `●`, the current position on the timeline.
  public var timelineHead: String { show("●") }
  /// `└`, the last branch in a tree.
  public var branch: String { show("└") }
  /// `│`, the vertical line leading to later branches.
  public var branchThrough: String { show("│") }
  /// `├`, a branch that is followed by siblings.
  public var branchTee: String { show("├") }
  /// `▔`, a thin line that marks the extent of a range.
  public var reach: String { show("▔") }

  /// Formats a number as a subscript (`a₁₂`), or after a colon (`a:12`) if subscript digits are unavailable.
  public func low(_ number: UInt64) -> String {
    if isASCII || isConsole { return ":\(number)" }
    let last = Self.lowDigits[Int(number % 10)]
    return number < 10 ? last : low(number / 10) + last
  }

  private static let lowDigits = ["₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉"]

  /// Shows `part / whole` as a block such as `▅`, in eighths. The ASCII and console sets show tenths as a digit instead.
  public func level(_ part: Int, of whole: Int) -> String {
    if isASCII || isConsole { return "\(min(10 * part / max(whole, 1), 9))" }
    return String(Character(Unicode.Scalar(0x2581 + UInt32(max(min(8 * part / max(whole, 1), 8) - 1, 0))) ?? " "))
  }

  /// `▼`, the arrowhead of a message arriving from above.
  public var arrivalFromAbove: String { show("▼") }
  /// `▲`, the arrowhead of a message arriving from below.
  public var arrivalFromBelow: String { show("▲") }
  /// `●`, the current position of a message in flight.
  public var traveller: String { isASCII ? "o" : "●" }
  /// `■`, a held message.
  public var heldTraveller: String { show("■") }
  /// `×`, the point where a message was dropped.
  public var lostTraveller: String { show("×") }
  /// `━`, a leader's lane.
  public var laneLeading: String { show("━") }
  /// `─`, an ordinary node's lane.
  public var lane: String { show("─") }
  /// `╌`, a candidate's lane, or an idle period.
  public var laneBroken: String { isASCII ? "." : show("╌") }

  /// Converts text to characters in this set. Unicode keeps every character. ASCII uses replacements (`⌈3·5/4⌉` becomes `ceil(3*5/4)`), or
  /// `?` if there is none. All externally supplied text must go through this method.
  public func show(_ text: String) -> String {
    var text = spellings.spell(text)
    guard isASCII || isConsole, !text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) else { return text }
    text = Self.withoutLowDigits(text)
    if isConsole { return text.map { Self.missingOnConsoles.contains($0) ? Self.standIns[$0] ?? "?" : String($0) }.joined() }
    let characters = Array(text)
    return characters.indices.map { standIn(for: characters, at: $0) }.joined()
  }

  /// Converts styled text to characters in this set. Quoted values are highlighted first, while their quotation marks are still
  /// distinguishable from apostrophes.
  public func show(_ text: StyledText) -> StyledText {
    let text = text.markingValues
    guard isASCII || isConsole || spellings != .none else { return text }
    var result = StyledText()
    for span in text.spans { result.append(show(span.text), span.style) }
    return result
  }

  /// Rewrites `x₁₂` as `x:12`, matching the fallback in ``low(_:)``.
  private static func withoutLowDigits(_ text: String) -> String {
    var (result, wasLow) = ("", false)
    for scalar in text.unicodeScalars {
      let isLow = (0x2080...0x2089).contains(scalar.value)
      result += isLow ? "\(wasLow ? "" : ":")\(scalar.value - 0x2080)" : String(scalar)
      wasLow = isLow
    }
    return result
  }

  /// A `·` between digits means multiplication and becomes `*`. The usual replacement, `.`, would turn `3·5` into 3.5.
  private func standIn(for characters: [Character], at index: Int) -> String {
    let character = characters[index]
    // Control characters would otherwise be drawn as U+FFFD, which isn't ASCII.
    if let byte = character.asciiValue { return byte >= 0x20 && byte < 0x7F ? String(character) : "?" }
    if character == "·" && index > 0 && index + 1 < characters.count && characters[index - 1].isNumber && characters[index + 1].isNumber {
      return "*"
    }
    return Self.standIns[character] ?? String(repeating: "?", count: max(1, character.columns))
  }
}
