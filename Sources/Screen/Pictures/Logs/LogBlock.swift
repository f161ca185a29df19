import ClusterView
import Raft
import TerminalUI

/// Formats one entry. Its brackets tell the same as its colour, so nothing is lost in monochrome.
struct LogBlock {
  let cell: LogCell
  let size: EntrySize
  let glyphs: GlyphSet

  private var sign: String {
    if cell.isViolation { return cell.state == .committed ? glyphs.tick + "!!" : "!!" }
    if cell.state == .conflict { return "≠" }
    return cell.state == .committed ? glyphs.tick : ""
  }

  private var brackets: (open: String, close: String) {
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

  /// What is undecided or has just committed is a filled block.
  func style(isRunning: Bool, coloursByTerm: Bool, stepStart: Int) -> Style {
    if cell.isViolation { return Style(.error, [.bold, .reverse]) }
    if !isRunning { return Style(.crashed) }
    if cell.isSelfApproved { return .selfApprovedBlock(colourNumber: cell.colourNumber) }
    if cell.state == .committed { return cell.committedIn > stepStart ? .block(.committedFast) : Style(.committedFast) }
    let termRole = coloursByTerm ? cell.term?.role : nil
    return .block(termRole ?? .leaderApproved)
  }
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
