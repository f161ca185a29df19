import TerminalUI

/// A line of a dialog, before the terminal wraps it or the web page makes HTML of it.
struct DialogLine: Sendable {
  indirect enum Kind: Sendable {
    case paragraph
    /// A paragraph with a cell and a link for each topic.
    case tabs(selected: Int)
    /// A line that is cut rather than wrapped.
    case row
    /// A row with a title, and then a cell and a link for each option.
    case options(labels: [String], chosen: Int)
    /// The lines of a table. Their cells are padded to the widths of the columns.
    case tableHeader, tableRow
    /// A blank line that is left out unless everything fits.
    case spacer
    case hints([KeyHintSpec])
    /// A text field after the line's text.
    case input(LineEditor, suggestion: String)
  }

  /// A part of the line that takes clicks or has the selection.
  struct Link: Sendable {
    let column: Int
    let width: Int
    var target: HitArea.Target?
    var isSelected: Bool = false
  }

  var kind: Kind = .paragraph
  var cells: [StyledText] = []
  var target: HitArea.Target?
  var links: [Link] = []
  var isSelected: Bool = false
  /// The columns that stay free on each side.
  var margin: Int = 0
  /// The indent of a wrapped paragraph's later rows.
  var hangingIndent: Int = 0
  /// The parts of a list's row, for a renderer that arranges them itself.
  var entry: HostedDialog.Entry?
  /// What to say instead where buttons stand in for the keys.
  var textBesideButtons: StyledText?

  static var blank: DialogLine { paragraph(StyledText()) }

  static func paragraph(_ text: StyledText, hangingIndent: Int = 0) -> DialogLine {
    DialogLine(cells: [text], hangingIndent: hangingIndent)
  }

  static func row(_ text: StyledText, target: HitArea.Target? = nil) -> DialogLine {
    DialogLine(kind: .row, cells: [text], target: target)
  }

  var text: StyledText { cells.count == 1 ? cells[0] : cells.reduce(StyledText(), +) }
  var isSpacer: Bool { if case .spacer = kind { true } else { false } }

  /// The line as a row of a list.
  func choosing(_ row: Int, selected: Int?) -> DialogLine {
    var line = self
    line.target = .choice(row)
    line.isSelected = row == selected
    return line
  }

  mutating func append(link: StyledText, to target: HitArea.Target?, isSelected: Bool = false) {
    links.append(Link(column: text.columns, width: link.columns, target: target, isSelected: isSelected))
    cells.append(link)
  }

  func wrapped(toColumns width: Int, _ glyphs: GlyphSet) -> [DialogLine] {
    switch kind {
    case .paragraph, .tabs: break
    default: return [self]
    }
    let texts = glyphs.show(text).wrapped(toColumns: max(width - 2 * margin, 1), hangingIndent: hangingIndent)
    var rows = texts.map { DialogLine(cells: [$0], target: target, isSelected: isSelected, margin: margin) }
    rows[0].links = links
    return rows
  }
}
