import ClusterView
import Raft
import TerminalUI

/// Divides a board's width between the waves, the nodes, the logs and the stores.
struct BoardLayout {
  let rows: NodeRows
  let nodes: NodeColumn
  private(set) var logs: BoardLogs?
  private(set) var stores: StoresTable?
  private(set) var wavesArea: Rect = .empty
  private(set) var nodesArea: Rect = .empty
  private(set) var logsArea: Rect = .empty
  private(set) var storesArea: Rect = .empty
  /// The footer's rows for the tallies, from the first tally to the right edge.
  private(set) var tallyArea: Rect = .empty

  /// A narrower board abbreviates its nodes, and has its logs below if there is room.
  static let fullWidthMin: Int = 70
  /// A lesson's wide logs abbreviate the nodes below this width.
  private static let widthForWideLogs: Int = 100
  /// Percentages of the width that the nodes leave.
  private static let usualLogsShare: Int = 33
  private static let lessonTableShare: Int = 46
  private static let openLogsShare: Int = 52
  private static let wideLogsShare: Int = 72
  /// From this height on, the footer leaves its first row to the last node's badges.
  static let roomyFooterHeight: Int = 4

  init(_ source: NodeBadges, in room: Rect) {
    let contents = source.contents
    let headerMax = NodeRows.fullHeaderHeight - (contents.hasMessages ? 0 : 1)
    let footerMin = contents.hasLogs && contents.hasTallies ? 2 : 1
    rows = NodeRows(source.view, in: room, headerMax: headerMax, footerMin: footerMin, selected: source.look.selectedNode)
    let widensLogs = source.look.stage?.widensLogs == true && contents.hasMessages
    let fullWidth = widensLogs ? Self.widthForWideLogs : Self.fullWidthMin
    nodes = NodeColumn(source, rows, isShort: room.width < fullWidth)

    // A column stays free on each side of the nodes and the logs, for a lesson's pointers.
    let wavesStart = contents.hasMessages ? nodes.nameWidth + 2 : 1
    let free = max(room.width - wavesStart - nodes.width - 2, 0)
    let tablesWidth = fitTables(source, free: free)
    if contents.hasMessages { wavesArea = room.columns(wavesStart, count: free - tablesWidth) }
    nodesArea = room.columns(wavesStart + wavesArea.width, count: nodes.width)
    logsArea = room.columns(nodesArea.maxX + 1 - room.x)
    storesArea = logsArea.columns(logs.map { $0.width + 2 } ?? 0)
    if let logs, let offset = logs.tallyOffset {
      let start = rows.footer.height >= Self.roomyFooterHeight ? 1 : 0
      tallyArea = logsArea.columns(offset).intersection(rows.footer.rows(start, count: logs.tallyHeight))
    }
  }

  /// Returns the width that the logs and the stores take from the waves.
  private mutating func fitTables(_ source: NodeBadges, free: Int) -> Int {
    let contents = source.contents
    let look = source.look
    var widths = Self.tableWidths(source, free: free)
    let reserved = widths.lowerBound
    if contents.hasStores, let view = source.view.stores {
      let table = StoresTable(
        view, hidingAnswersUpTo: look.stage?.lastHiddenReadEvent ?? 0, width: contents.hasLogs ? reserved / 2 : reserved,
        glyphs: source.glyphs)
      stores = table
      let rest = max(reserved - table.totalWidth - 2, 0)
      widths = rest...rest
    }
    guard contents.hasLogs else {
      return stores != nil || look.stage?.keepsSecondPlace == true ? reserved : 0
    }
    let isFlexible = contents.hasMessages && !look.isOnStage
    let fitted = BoardLogs(
      source.view, look, hasTallies: contents.hasTallies, widths: widths, foldsEarly: isFlexible, glyphs: source.glyphs)
    logs = fitted
    guard isFlexible else { return reserved }
    // The first election needs the room more than a log with one entry does.
    let least = source.view.lastIndex > 1 ? reserved : reserved / 2
    return min(max(fitted.width, least), widths.upperBound)
  }

  private static func tableWidths(_ source: NodeBadges, free: Int) -> ClosedRange<Int> {
    guard source.contents.hasMessages else { return free...free }
    guard source.look.isOnStage else { return free * usualLogsShare / 100...free * openLogsShare / 100 }
    let hasBoth = source.contents.hasLogs && source.contents.hasStores
    let isWide = hasBoth || source.look.stage?.widensLogs == true
    let width = free * (isWide ? wideLogsShare : lessonTableShare) / 100
    return width...width
  }

  /// The parts of the footer that neither the last node's badges nor the tallies use.
  var noteLines: [Rect] {
    let footer = rows.footer.inset(columns: 1, rows: 0)
    // A blank line keeps the legend apart from the last lifeline.
    let first = footer.height > 2 ? 1 : 0
    return (first..<footer.height).map { row in
      let line = footer.row(row)
      let hasBadges = row == 0 && rows.step > 1
      return line.columns(0, count: (hasBadges ? nodesArea.x - 1 : end(ofLine: line.y)) - line.x)
    }
  }

  /// What the last node's badges and the tallies leave of the footer's first line.
  var lineUnderLogs: Rect {
    guard rows.step > 1, tallyArea.isEmpty else { return .empty }
    let start = max(logsArea.x, nodesArea.x + nodes.lastBadgesWidth + 2)
    return rows.footer.row(0).columns(start - rows.footer.x)
  }

  /// The screen column at which a text between or below the nodes must end.
  func end(ofLine y: Int) -> Int {
    if y >= rows.footer.maxY { return 0 }
    let hasTally = (tallyArea.y..<tallyArea.maxY).contains(y)
    return hasTally ? tallyArea.x - 1 : rows.footer.maxX
  }
}
