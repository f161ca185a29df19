import ClusterView
import Raft
import TerminalUI

/// The place of everything in the logs pane: the nodes' labels, their entries, and their next and match indexes.
struct LogsLayout {
  let rows: LogRows
  let columns: LogColumns
  let labelWidth: Int
  /// The labels and the entries.
  let table: Rect
  /// The columns for the next and match indexes. Empty if they have none.
  let progressArea: Rect
  /// The header's mark for the indexes that are scrolled out of view on the right, if there are any.
  let laterText: String

  private static let labelWidthMin: Int = 10
  /// The least width beside the labels at which the next and match indexes get columns of their own.
  private static let widthForProgress: Int = 36

  init(_ view: ClusterView, rows: LogRows, labels: [StyledText], highlights: Set<Highlight>, in rect: Rect, glyphs: GlyphSet) {
    self.rows = rows
    labelWidth = labels.reduce(Self.labelWidthMin) { max($0, $1.columns) } + 1
    laterText = Self.laterText(view)
    // Keep a column free for the pointer after a highlighted block.
    let entriesWidth = rect.width - labelWidth - max(laterText.columns, 1)
    let titleWidth = NodeView.Progress.title.count
    let wantsProgress =
      rect.width - labelWidth >= Self.widthForProgress && view.isRepairingLog && view.nodes.contains { $0.progress != nil }
    let showsProgress = wantsProgress && Self.keepsInView(highlights, of: view, width: entriesWidth - titleWidth, glyphs)
    let progressWidth = showsProgress ? titleWidth : 0
    table = rect.columns(0, count: rect.width - progressWidth)
    progressArea = rect.columns(table.width)
    columns = LogColumns(view, .pane(isLarge: rows.blockMargin > 0), width: entriesWidth - progressWidth, glyphs: glyphs)
  }

  var grid: LogGrid { LogGrid(columns.columns, startingAt: labelWidth) }

  /// The lines that a node's blocks fill.
  func blockArea(of row: LogRows.Row) -> Rect { table.rows(row.line - rows.blockMargin, count: 1 + 2 * rows.blockMargin) }

  /// Places a node's next and match index in their columns, or else below its name, or else after its last entry.
  func progress(of node: NodeView, line: Int) -> (text: String, rect: Rect)? {
    guard let progress = node.progress else { return nil }
    if !progressArea.isEmpty { return (progress.tableRow, progressArea.row(line)) }
    let text = " \(progress.phrase) "
    if rows.hasBlankLine(below: line) { return (text, table.row(line + 1)) }
    let lastFilled = columns.columns.lastIndex { node.cells[$0.position].state != .empty } ?? -1
    let logEnd = columns.columns.prefix(lastFilled + 1).reduce(labelWidth) { $0 + $1.width + 1 }
    let start = table.width - text.columns
    return start >= logEnd ? (text, table.row(line).columns(start)) : nil
  }

  private static func keepsInView(_ highlights: Set<Highlight>, of view: ClusterView, width: Int, _ glyphs: GlyphSet) -> Bool {
    guard !highlights.isEmpty else { return true }
    let columns = LogColumns(view, .pane(isLarge: false), width: width, glyphs: glyphs)
    let hidden = view.columns.prefix(columns.columns.first?.position ?? 0)
    return !hidden.contains { column in view.nodes.contains { highlights.contains(.cell($0.id, column.index)) } }
  }

  private static func laterText(_ view: ClusterView) -> String {
    guard let last = view.columns.last?.index, last < view.lastIndex else { return "" }
    return " " + text(of: last + 1...view.lastIndex) + "→"
  }

  static func text(of indexes: ClosedRange<LogIndex>) -> String {
    indexes.lowerBound == indexes.upperBound ? "\(indexes.lowerBound)" : "\(indexes.lowerBound)-\(indexes.upperBound)"
  }
}

extension NodeView.Progress {
  static let title: String = " next match"

  /// The two indexes, aligned under ``title``.
  var tableRow: String { "\(next)".padded(toColumns: " next".count, .right) + "\(match)".padded(toColumns: " match".count, .right) }

  var phrase: String { "next \(next), match \(match)" }
}
