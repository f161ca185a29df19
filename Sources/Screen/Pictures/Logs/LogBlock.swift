import ClusterView
import Raft
import TerminalUI

/// Formats one entry. Its brackets or its shape tell the same as its colour, so nothing is lost in monochrome.
struct LogBlock {
  let cell: LogCell
  let size: EntrySize
  let glyphs: GlyphSet
  let isTile: Bool

  /// Whether the tile is only an outline, because the entry is tentative.
  var isOutline: Bool { isTile && (cell.isSelfApproved || !cell.isDurable) && !cell.isViolation && !size.isTermOnly }

  private var sign: String {
    if cell.isViolation { return cell.state == .committed ? glyphs.tick + "!!" : "!!" }
    if cell.state == .conflict { return "≠" }
    return cell.state == .committed ? glyphs.tick : ""
  }

  private var brackets: (open: String, close: String) {
    if isOutline { return cell.isDurable ? ("│", "│") : ("┆", "┆") }
    if isTile && !cell.isSelfApproved { return ("", "") }
    if cell.isSelfApproved { return (cell.isDurable ? "(" : "{", ")") }
    if size.isTermOnly { return ("", "") }
    if !cell.isDurable { return ("{", "}") }
    return cell.state == .committed ? ("", "") : ("[", "]")
  }

  /// Whether the term fits in every state of the entry, so that it does not come and go.
  func hasRoom(for term: String, after label: String) -> Bool { "[\(label) \(term)]".columns <= size.width }

  /// - Parameter term: Empty if the term is not wanted.
  func text(label: String, term: String) -> String {
    let brackets = brackets
    let room = size.width - 2 * brackets.open.count
    let name = term.isEmpty ? label : label + " " + term
    let sign = glyphs.show(sign)
    let forms = sign.isEmpty ? [name] : [name + " " + sign, name + sign]
    if let form = forms.first(where: { $0.columns <= room }) {
      // The space stands for the bracket, so that the value stays in its place.
      let margin = brackets.open.isEmpty && form.columns < room && !size.isTermOnly ? " " : ""
      return brackets.open + (margin + form).padded(toColumns: room, .center) + brackets.close
    }
    // The sign is worth more than the closing bracket.
    return (brackets.open + name + sign).cut(toColumns: size.width, ellipsis: "")
  }

  /// What a leader has approved is solid. A commit goes quiet after its step, and so does an entry that is doomed.
  func style(isRunning: Bool, coloursByTerm: Bool, stepStart: Int) -> Style {
    func quiet(_ role: StyleRole, on surface: StyleRole) -> Style { Style(role, on: glyphs.isShaded && !isOutline ? surface : nil) }
    if cell.isViolation { return Style(.error, [.bold, .reverse]) }
    if !isRunning { return cell.isSelfApproved ? Style(.crashed) : quiet(.crashed, on: .card) }
    // Brackets alone are too thin for the back of a room.
    if cell.isSelfApproved { return Style.selfApprovedEntry(colourNumber: cell.colourNumber).on(glyphs.isShaded && !isTile ? .card : nil) }
    let termRole = coloursByTerm ? cell.term?.role : nil
    let role = cell.state == .committed ? .committedFast : termRole ?? .leaderApproved
    if isOutline { return Style(role, .bold) }
    let solid = Style(role, isTile ? [.bold, .reverse] : .reverse)
    if cell.state == .committed && cell.committedIn <= stepStart { return .settled(glyphs) }
    if cell.state == .committed { return isTile ? solid : .block(role) }
    // Among terms, the colours are what shows a conflict.
    let isDoomed = cell.state == .conflict && glyphs.isShaded && !coloursByTerm
    return isDoomed ? quiet(role, on: .card) : solid
  }

  /// The text in its style. The sign of a conflict has its own colour, where a solid background does not swallow it.
  func styled(_ text: String, _ style: Style) -> StyledText {
    guard glyphs.isShaded, !style.attributes.contains(.reverse), let sign = text.lastIndex(of: "≠") else { return StyledText(text, style) }
    let after = String(text[text.index(after: sign)...])
    return StyledText(String(text[..<sign]), style) + StyledText("≠", Style(.conflict, .bold, on: style.surface)) + StyledText(after, style)
  }
}

extension Style {
  /// What was committed before the last step.
  static func settled(_ glyphs: GlyphSet) -> Style { glyphs.isShaded ? Style(.settled, on: .settled) : Style(.committedFast) }
}

extension LogCell {
  var isSelfApproved: Bool { hasEntry && term == nil && isKnown }
  var isNoOp: Bool { value == "no-op" }

  /// The term of an entry that was given by its term alone, so that its value is made up from its index and term.
  func bareTerm(at index: LogIndex) -> Term? {
    guard let term, value.utf8.contains(UInt8(ascii: ".")), value == "\(index).\(term)" else { return nil }
    return term
  }
}
