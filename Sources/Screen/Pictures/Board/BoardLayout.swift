import ClusterView
import Raft
import TerminalUI

/// The places of a board's panels. They depend on its size, its nodes and its contents, and not on what happens in the run.
struct BoardLayout {
  let rows: NodeRows
  let nameWidth: Int
  /// Whether the board is wide enough for margins, and for a legend in each panel.
  let isRoomy: Bool
  /// Whether the two upper panels have a row for their titles.
  let hasTitleRow: Bool
  /// The nodes, with their logs and stores.
  let logsPanel: Rect
  let messagesPanel: Rect
  /// Empty if the tallies have too few rows for a panel.
  let votesPanel: Rect
  let nodes: Rect
  /// The rest of the panel that has the nodes.
  let tables: Rect
  /// The nodes' names at the start of their lanes.
  let laneNames: Rect
  let waves: Rect
  private(set) var logs: LogFrame?
  private(set) var stores: Rect = .empty
  /// The legend's row, if it is between the nodes and the tallies.
  private let upperLegend: Rect?
  private let legendRule: PictureTraits.Legend

  /// A narrower board abbreviates its nodes, and has its logs below if there is room.
  static let fullWidthMin: Int = 70
  static let roomyWidth: Int = LogFrame.roomyBoardWidth
  /// The line under the last node, and the legend.
  private static let panelFooterHeight: Int = 2
  /// A gap, a title and a tall meter.
  private static let votesHeightMin: Int = 5
  /// A lesson's wide logs abbreviate the nodes below this width.
  private static let widthForWideLogs: Int = 100
  /// A card and three entries.
  private static let leftWidthMin: Int = 56
  /// From this width on, half of the board holds a fourth entry.
  private static let widthForEqualHalves: Int = 134
  private static let leftOutWidthMin: Int = " not drawn: 2 tallies".count
  private static let nameWidthMax: Int = 12
  /// What a lesson's tables leave to its messages: a request and its replies. Wide logs leave one fan.
  private static let lessonWavesWidth: Int = 24
  /// An audience sees the subject's index and the one before it.
  private static let audienceColumnCount: Int = 2

  /// The width of the left panels of a roomy board in free play.
  static func leftWidth(of width: Int) -> Int { width < widthForEqualHalves ? leftWidthMin : width / 2 }

  init(_ view: ClusterView, _ look: ClusterLook, _ contents: BoardContents, in room: Rect, isShaded: Bool) {
    isRoomy = room.width >= Self.roomyWidth
    legendRule = look.traits.legend
    nameWidth = min(view.nodes.reduce(0) { max($0, $1.name.columns) }, Self.nameWidthMax)

    let sharesBottom = contents.resultRows > 0
    let upper = room.rows(0, count: room.height - (sharesBottom ? contents.resultRows + 1 : 0))
    let limits = Self.limits(look, contents, isShaded: isShaded)
    func nodeRows(in area: Rect) -> NodeRows {
      NodeRows(view, in: area, limits, coveredRows: contents.coveredRows, selected: look.selectedNode)
    }
    // The titles get a row only if nothing else has to give way.
    let (untitled, titled) = (nodeRows(in: upper), nodeRows(in: upper.rows(1)))
    let keepsSpacing = titled.step >= min(untitled.step, NodeRows.stepForTiles) && titled.step > 1
    hasTitleRow = contents.hasTitles && keepsSpacing && titled.footer.height + contents.coveredRows >= limits.footerUsual
    rows = hasTitleRow ? titled : untitled

    let belowLegend = rows.footer.rows(Self.panelFooterHeight)
    let hasVotesPanel = belowLegend.height >= Self.votesHeightMin
    let hasUpperLegend = sharesBottom || rows.hasFullFooter
    upperLegend = hasUpperLegend ? rows.footer.row(sharesBottom ? rows.footer.height - 1 : 1) : nil
    if sharesBottom {
      votesPanel = room.rows(upper.height + 1).columns(0, count: Self.leftWidth(of: room.width))
    } else {
      // Where there is no row for a gap, the legend is the gap.
      votesPanel = hasVotesPanel ? belowLegend.rows(isRoomy ? 1 : 0) : .empty
    }
    let underNodes = rows.footer.y + (rows.hasLineUnderNodes ? 1 : 0)
    let hasLegendsInside = isRoomy && !votesPanel.isEmpty
    let panels = room.rows(0, count: (hasLegendsInside ? upperLegend?.maxY ?? underNodes : underNodes) - room.y)

    let margin = isRoomy ? 1 : 0
    let isWide = contents.hasMessages && (look.widensLogs || (contents.hasLogs && contents.hasStores))
    let isShort = room.width < (isWide ? Self.widthForWideLogs : Self.fullWidthMin)
    let termWidth = look.showsTerms || look.stage?.keepsRoomForTerms == true ? " t1".count : 0
    nodes = room.columns(margin, count: nameWidth + (isShort ? "  STALE" : "  candidate").count + termWidth)
    let tablesStart = nodes.maxX + margin - room.x
    let lanesOffset = 1 + margin + nameWidth + 1
    let entries = EntrySize(view, look, contents, boardWidth: room.width)
    let free = max(room.width - tablesStart - lanesOffset, 0)
    var tablesWidth = room.width - tablesStart
    if contents.hasMessages {
      let hasTables = contents.hasLogs || contents.hasStores
      tablesWidth = hasTables ? Self.tablesWidth(of: free, entries, look, isWide: isWide) : LogFrame.narrowFoldWidth
      // The panels above each other have one edge.
      if sharesBottom && !isWide { tablesWidth = max(votesPanel.width - tablesStart, entries.foldWidth + entries.pitch) }
    }
    tables = room.columns(tablesStart, count: max(tablesWidth, 0))
    logsPanel = panels.columns(0, count: tables.maxX - room.x)
    messagesPanel = contents.hasMessages ? panels.columns(logsPanel.width + 1) : .empty
    laneNames = messagesPanel.columns(margin, count: nameWidth)
    waves = contents.hasMessages ? room.columns(logsPanel.width + lanesOffset) : .empty
    if contents.hasLogs { logs = LogFrame(entries, in: contents.hasStores ? tables.columns(0, count: tables.width * 3 / 5) : tables) }
    logs?.foldsFirstNoOp = contents.hasMessages && look.traits.numbersDelays && !look.widensLogs
    if contents.hasStores { stores = tables.columns((logs?.area.width ?? 0) + 1) }
  }

  private static func limits(_ look: ClusterLook, _ contents: BoardContents, isShaded: Bool) -> NodeRows.Limits {
    let numbersDelays = contents.hasMessages && look.traits.numbersDelays
    let headerMax = NodeRows.fullHeaderHeight - (numbersDelays ? 0 : 1)
    var limits = NodeRows.Limits(headerMax: headerMax, footerMin: panelFooterHeight, stepMax: look.traits.stepMax)
    limits.allowsTiles = isShaded
    if contents.resultRows > 0 {
      limits.footerUsual = panelFooterHeight
      limits.footerWanted = panelFooterHeight
    } else if contents.hasTallies {
      limits.footerWanted = panelFooterHeight + votesHeightMin
    }
    return limits
  }

  private static func tablesWidth(of free: Int, _ entries: EntrySize, _ look: ClusterLook, isWide: Bool) -> Int {
    func columnCount(in width: Int) -> Int { (width - entries.foldWidth) / entries.pitch }
    if isWide { return max(min(free - (entries.isTermOnly ? "AppendEntries " : "InstallSnapshot ").count, free * 4 / 5), 0) }
    var count = max(columnCount(in: free * 9 / 20), LogFrame.countMin)
    if look.traits.fillsRoom { count = min(max(columnCount(in: free / 2), count), columnCount(in: free - lessonWavesWidth)) }
    if let length = look.stage?.logLength, length > 0 { count = min(count, max(length, audienceColumnCount)) }
    if look.traits.showsFewIndexes { count = max(min(look.stage?.namedIndexCount ?? 0, count), audienceColumnCount) }
    return min(entries.foldWidth + max(count, 1) * entries.pitch, free)
  }

  /// A node's card on a screen row.
  func card(y: Int) -> Rect { Rect(x: nodes.x, y: y, width: tables.x - nodes.x, height: 1) }

  /// The screen column at which a text under a node must end.
  var textEnd: Int { logs?.fold.maxX ?? (stores.isEmpty ? tables.maxX : tables.x + LogFrame.narrowFoldWidth) }

  /// The place for a count of what is not drawn. Nil if the board has no line for it.
  var leftOut: Rect? {
    guard !waves.isEmpty, logs != nil else { return nil }
    let besideLogs = logsPanel.row(0).inset(columns: 1, rows: 0).columns("Logs ".count)
    guard hasTitleRow else { return rows.header.height == NodeRows.fullHeaderHeight && !rows.hasTiles ? besideLogs : nil }
    let besideMessages = messagesPanel.row(0).inset(columns: 1, rows: 0).columns(" Messages ".count)
    return besideMessages.width >= Self.leftOutWidthMin ? besideMessages : besideLogs
  }

  /// The rows under the line that belongs to the last node.
  private var footer: Rect { rows.footer.rows(rows.hasLineUnderNodes ? 1 : 0).columns(1) }

  var lineUnderNodes: Rect { rows.footer.rows(0, count: footer.y - rows.footer.y) }

  /// The usual place and, on a low board, one more row for counts that do not fit.
  ///
  /// - Parameter mayGrow: Whether the line under the nodes is free.
  func tallies(for counts: BoardTallies, mayGrow: Bool) -> Rect {
    if !votesPanel.isEmpty { return votesPanel.rows(1).inset(columns: 1, rows: 0) }
    let area = footer.rows(upperLegend == nil ? 0 : 1)
    guard counts.rows.count > area.height, mayGrow, rows.hasLineUnderNodes else { return area }
    let larger = Rect(x: area.x, y: area.y - 1, width: area.width, height: area.height + 1)
    // Without a place in the header, that line has to count what is left out.
    return leftOut == nil && counts.fitting(larger.height).leftOutCount > 0 ? area : larger
  }

  /// The legend moves up if the tallies have grown. On a very low board, it follows them, and is nil if they leave no line.
  func legend(beside tallies: TalliesDrawing) -> Rect? {
    if let upperLegend { return (tallies.area.y > upperLegend.y ? upperLegend : lineUnderNodes).columns(1) }
    guard !footer.isEmpty, tallies.drawnArea.maxY < footer.maxY else { return nil }
    // A lesson's text begins on the next line, and needs a margin.
    let hasMargin = legendRule == .ifRoom && max(tallies.drawnArea.maxY, footer.y) < footer.maxY - 1
    return footer.row(footer.height - (hasMargin ? 2 : 1))
  }

  /// The background of the tallies. Empty if nothing would separate it from the panels above.
  func votesBackground(of tallies: TalliesDrawing) -> Rect {
    guard votesPanel.isEmpty, upperLegend != nil else { return votesPanel }
    return rows.footer.rows(tallies.area.y - rows.footer.y)
  }
}
