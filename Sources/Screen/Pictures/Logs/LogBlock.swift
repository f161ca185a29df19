import ClusterView
import Raft
import TerminalUI

/// Formats one log cell. The brackets convey the same state as the colour, so nothing is lost in monochrome.
struct LogBlock {
  let cell: LogCell
  /// The entry's value, abbreviated to fit the column.
  let label: String
  let isPadded: Bool
  let showsTerm: Bool
  let glyphs: GlyphSet
  /// False if there is room for the label only. Its style alone then shows the state.
  var showsMarks: Bool = true

  static let unmarkedConflictStyle = Style(.conflict, [.bold, .underline, .reverse])

  private var core: String {
    let gap: String = isPadded || glyphs.tick.count > 1 ? " " : ""
    let violation: String = cell.isViolation ? " !!" : ""
    if !cell.hasEntry && cell.isViolation { return "missing !!" }
    guard cell.hasEntry else { return cell.isKnown ? "" : "?" }
    var text: String = label
    if showsTerm, let term = cell.term { text += " t\(term)" }
    if showsTerm && !cell.isKnown && label != "?" { text += " t?" }
    if cell.state == .committed { text += gap + glyphs.tick }
    if cell.state == .conflict { text += gap + "≠" }
    return glyphs.show(text + violation)
  }

  private var brackets: (open: String, close: String) {
    guard cell.hasEntry, cell.state != .committed || !cell.isDurable else { return ("", "") }
    if cell.term == nil && cell.isKnown { return (cell.isDurable ? "(" : "{", ")") }
    return cell.isDurable ? ("[", "]") : ("{", "}")
  }

  /// Returns a width that also fits the entry once it is leader-approved and committed, so that columns don't shift as its state changes.
  func width(latestTerm: Term) -> Int {
    guard showsMarks else { return label.columns }
    let term: Int = showsTerm ? " t\(cell.term ?? latestTerm)".utf8.count : 0
    let stable: Int = cell.hasEntry ? label.columns + term + 2 : 0
    return max(core.columns + 2 * brackets.open.count, stable) + (isPadded ? 2 : 0)
  }

  func text(width: Int, isRunning: Bool, coloursByTerm: Bool) -> StyledText {
    var style: Style = style(isRunning: isRunning, coloursByTerm: coloursByTerm)
    guard showsMarks else {
      if cell.state == .conflict { style = Self.unmarkedConflictStyle }
      return StyledText(label.padded(toColumns: width, .center), style.attributes.contains(.reverse) ? style : style.on(.statusBar))
    }
    let (open, close): (String, String) = brackets
    if cell.isNew { style.attributes.insert(.underline) }
    return StyledText(open + core.padded(toColumns: width - 2 * open.count, .center) + close, style)
  }

  private func style(isRunning: Bool, coloursByTerm: Bool) -> Style {
    if cell.isViolation { return Style(.error, [.bold, .reverse]) }
    if !isRunning { return Style(.crashed) }
    let termRole: StyleRole? = coloursByTerm ? cell.term?.role : nil
    return switch cell.state {
    case .empty, .compacted: Style(.missing)
    case .selfApproved: Style(MessageView.Purpose.fastTrack.role(rivalRank: cell.rivalRank), .bold, on: .slot)
    case .leaderApproved: termRole.map { Style($0, .bold) } ?? .leaderApprovedBlock
    case .committed: Style(termRole ?? .committedFast, [.bold, .reverse])
    case .conflict: Style(.conflict, .reverse)
    }
  }
}

extension LogCell {
  var isNoOp: Bool { value == "no-op" }

  /// The term of an entry that was given by its term alone, so that its value is made up from its index and term.
  func bareTerm(at index: LogIndex) -> Term? {
    guard let term, value.utf8.contains(UInt8(ascii: ".")), value == "\(index).\(term)" else { return nil }
    return term
  }
}
