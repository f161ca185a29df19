import ClusterView
import Raft
import TerminalUI

/// The places of a board's parts. They depend on its size, its nodes and its contents, and not on what happens in the run.
struct BoardLayout {
  let rows: NodeRows
  let nameWidth: Int
  let waves: Rect
  let nodes: Rect
  /// Everything to the right of the nodes.
  let tables: Rect
  private(set) var logs: LogFrame?
  private(set) var stores: Rect = .empty
  private let legendRule: PictureTraits.Legend

  /// A narrower board abbreviates its nodes, and has its logs below if there is room.
  static let fullWidthMin: Int = 70
  /// A lesson's wide logs abbreviate the nodes below this width.
  private static let widthForWideLogs: Int = 100
  private static let tallyRowsBeforeMargin: Int = 4
  private static let nameWidthMax: Int = 12
  /// What a lesson's tables leave to its messages: a request and its replies. Wide logs leave one fan.
  private static let lessonWavesWidth: Int = 24
  /// An audience sees the subject's index and the one before it.
  private static let audienceColumnCount: Int = 2

  init(_ view: ClusterView, _ look: ClusterLook, _ contents: BoardContents, in room: Rect) {
    let hasTitles = contents.hasMessages && look.traits.numbersDelays
    let headerMax = NodeRows.fullHeaderHeight - (hasTitles ? 0 : 1)
    let limits = NodeRows.Limits(headerMax: headerMax, footerMin: 2, stepMax: look.traits.stepMax)
    rows = NodeRows(view, in: room, limits, coveredRows: contents.coveredRows, selected: look.selectedNode)
    legendRule = look.traits.legend
    nameWidth = min(view.nodes.reduce(0) { max($0, $1.name.columns) }, Self.nameWidthMax)

    let isWide = contents.hasMessages && (look.stage?.widensLogs == true || (contents.hasLogs && contents.hasStores))
    let isShort = room.width < (isWide ? Self.widthForWideLogs : Self.fullWidthMin)
    let termWidth = look.showsTerms || look.stage?.keepsRoomForTerms == true ? " t1".count : 0
    let labelWidth = nameWidth + (isShort ? "  STALE" : "  candidate").count + termWidth
    let entries = EntrySize(view, look, contents, boardWidth: room.width)
    let start: Int
    if contents.hasMessages {
      let free = max(room.width - nameWidth - 2 - labelWidth, 0)
      let hasTables = contents.hasLogs || contents.hasStores || look.stage?.sharesWidth == true
      let tablesWidth = hasTables ? Self.tablesWidth(of: free, entries, look, isWide: isWide) : LogFrame.foldWidth
      waves = room.columns(nameWidth + 2, count: free - tablesWidth)
      start = waves.maxX - room.x
    } else {
      waves = .empty
      start = 1
    }
    nodes = room.columns(start, count: labelWidth)
    tables = room.columns(start + labelWidth)
    if contents.hasLogs { logs = LogFrame(entries, in: contents.hasStores ? tables.columns(0, count: tables.width * 3 / 5) : tables) }
    logs?.foldsFirstNoOp = hasTitles
    if contents.hasStores { stores = tables.columns((logs?.area.width ?? 0) + 1) }
  }

  private static func tablesWidth(of free: Int, _ entries: EntrySize, _ look: ClusterLook, isWide: Bool) -> Int {
    func columnCount(in width: Int) -> Int { (width - LogFrame.foldWidth) / entries.pitch }
    if isWide { return max(min(free - (entries.isTermOnly ? "AppendEntries " : "InstallSnapshot ").count, free * 4 / 5), 0) }
    var count = max(columnCount(in: free / 2), LogFrame.countMin)
    if look.traits.fillsRoom { count = min(count, columnCount(in: free - lessonWavesWidth)) }
    if let length = look.stage?.logLength, length > 0 { count = min(count, max(length, audienceColumnCount)) }
    if look.traits.showsFewIndexes { count = max(min(look.stage?.namedIndexCount ?? 0, count), audienceColumnCount) }
    return min(LogFrame.foldWidth + max(count, 1) * entries.pitch, free)
  }

  /// The screen column at which a text that is not about an index must end.
  var textEnd: Int { logs == nil ? tables.maxX : nodes.maxX + LogFrame.foldWidth }

  /// The place for a count of what is not drawn, after the waves' titles. Nil if the header has no line for titles.
  var leftOut: Rect? {
    guard rows.header.height == NodeRows.fullHeaderHeight, !waves.isEmpty, logs != nil else { return nil }
    return Rect(x: nodes.x, y: rows.header.y, width: tables.maxX - nodes.x - 1, height: 1)
  }

  /// The rows of the tallies and the legend.
  private var footer: Rect { rows.footer.rows(rows.hasLineUnderNodes ? 1 : 0).columns(1) }

  private var keepsRowForLegend: Bool { legendRule == .always && rows.hasFullFooter }

  /// A high footer leaves a line empty above the tallies.
  var tallies: Rect {
    let area = footer.rows(0, count: footer.height - (keepsRowForLegend ? 1 : 0))
    return area.rows(area.height > Self.tallyRowsBeforeMargin ? 1 : 0)
  }

  var lineAboveTallies: Rect { rows.footer.rows(0, count: tallies.y - rows.footer.y) }

  /// The usual place, and more for counts that are still open: first the line above it, and then the legend's.
  func tallies(for counts: BoardTallies, mayTakeLineAbove: Bool) -> Rect {
    var area = tallies
    // Without a place in the header, that line has to count what is left out.
    let needsLineForCount = leftOut == nil && counts.leftOutCount(afterRows: rows.footer.height) > 0
    if counts.rows.count > area.height && mayTakeLineAbove && !needsLineForCount {
      area = rows.footer.rows(0, count: area.maxY - rows.footer.y).columns(1)
    }
    if counts.leftOutCount(afterRows: area.height) > 0 { area.height = rows.footer.maxY - area.y }
    return area
  }

  /// Nil if there is no legend, or if the tallies have taken its line.
  func legend(below tallies: Rect) -> Rect? {
    guard legendRule != .never, !footer.isEmpty, tallies.maxY < footer.maxY else { return nil }
    // A lesson's text begins on the next line, and needs a margin.
    let hasMargin = legendRule == .ifRoom && max(tallies.maxY, footer.y) < footer.maxY - 1
    return footer.row(footer.height - (hasMargin ? 2 : 1))
  }

  /// The part of a screen row from the left margin to a screen column.
  func line(_ y: Int, upTo end: Int) -> Rect { Rect(x: rows.header.x + 1, y: y, width: end - rows.header.x - 1, height: 1) }
}
