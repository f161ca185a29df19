import ClusterView
import Raft
import TerminalUI

/// Fits the logs into the right of a board, with a tally under each open index. The indexes before
/// those that fit are folded into one column.
struct BoardLogs {
  /// The view without the folded indexes.
  private let shown: ClusterView
  private let view: ClusterView
  private let look: ClusterLook
  private let meters: [LogIndex: TallyMeter]
  let columns: [LogColumns.Column]
  /// The title of the folded column. Empty if there is none.
  private let foldTitle: String

  /// What an entry needs beside its value: brackets, a term, and the gap to the next one.
  private static let entryMargin: Int = "[ t1 ] ".count
  private static let tightEntryMargin: Int = "[] ".count
  private static let columnWidthMin: Int = "classic ".count
  private static let valueWidthMax: Int = 12

  /// - Parameters:
  ///   - widths: The logs grow beyond the lower bound only for indexes that are open or differ.
  ///   - foldsEarly: Whether settled indexes are folded rather than abbreviated.
  init(_ view: ClusterView, _ look: ClusterLook, hasTallies: Bool, widths: ClosedRange<Int>, foldsEarly: Bool, glyphs: GlyphSet) {
    self.view = view
    self.look = look
    meters = hasTallies ? Self.meters(of: view, glyphs) : [:]
    var needs = LogNeeds(look)
    if foldsEarly { needs.termRule = .nowhere }
    needs.leastWidths = meters.mapValues { meter in
      meter.optionLines.reduce(meter.verdict?.columns ?? 0) { max($0, $1.columns) }
    }
    let choice = foldsEarly ? Self.fold(view, needs, widths: widths) : (count: 0, width: widths.upperBound)
    let shown = view.droppingColumns(choice.count)
    self.shown = shown

    func title(before columns: [LogColumns.Column]) -> String {
      columns.first.map { Self.foldTitle(before: shown.columns[$0.position].index) } ?? ""
    }
    var foldWidth = Self.width(ofFold: shown.columns.first.map { Self.foldTitle(before: $0.index) } ?? "")
    var fitted = LogColumns(shown, needs, width: choice.width - foldWidth, glyphs: glyphs).columns
    while Self.width(ofFold: title(before: fitted)) > foldWidth {
      foldWidth = Self.width(ofFold: title(before: fitted))
      fitted = LogColumns(shown, needs, width: choice.width - foldWidth, glyphs: glyphs).columns
    }
    columns = fitted
    foldTitle = title(before: fitted)
  }

  var width: Int { max(grid.end, 0) }

  /// The tallies that are drawn, from left to right.
  var shownMeters: [TallyMeter] { columns.compactMap(meter) }

  /// The offset of the first tally, if there is one.
  var tallyOffset: Int? { zip(columns, grid.offsets).first { meter(of: $0.0) != nil }?.1 }

  var tallyHeight: Int {
    shownMeters.reduce(0) { max($0, $1.tally.options.count + ($1.verdict == nil ? 0 : 1)) }
  }

  private var grid: LogGrid { LogGrid(columns, startingAt: Self.width(ofFold: foldTitle)) }

  private func meter(of column: LogColumns.Column) -> TallyMeter? { meters[shown.columns[column.position].index] }

  /// An index keeps its tally until every node knows of its commit and, if it has a value, until the next commit.
  private static func meters(of view: ClusterView, _ glyphs: GlyphSet) -> [LogIndex: TallyMeter] {
    let lastCommitted = view.columns.lastIndex { $0.track != nil }
    var meters: [LogIndex: TallyMeter] = [:]
    for (position, column) in view.columns.enumerated() {
      guard let tally = column.tally else { continue }
      let isLatestValue = position == lastCommitted && view.nodes.contains { $0.cells[position].hasEntry && !$0.cells[position].isNoOp }
      let isKnownToAll = view.nodes.allSatisfy { !$0.isRunning || $0.cells[position].state == .committed }
      let isRecent = position + 1 >= lastCommitted ?? 0
      guard isLatestValue || (isRecent && !isKnownToAll) else { continue }
      meters[column.index] = TallyMeter(tally: tally, glyphs: glyphs)
    }
    return meters
  }

  /// How many columns to fold, and the width for the rest.
  private static func fold(_ view: ClusterView, _ needs: LogNeeds, widths: ClosedRange<Int>) -> (count: Int, width: Int) {
    let firstOpen = view.columns.indices.first { position in
      let index = view.columns[position].index
      return view.isOpen(at: position) || view.nodes.contains { needs.highlights.contains(.cell($0.id, index)) }
    }
    var used = 0
    var width = widths.lowerBound
    for position in view.columns.indices.reversed() {
      let index = view.columns[position].index
      let valueWidth = min(view.nodes.reduce(0) { max($0, $1.cells[position].value.columns) }, valueWidthMax)
      let isNeeded = position >= firstOpen ?? view.columns.count - 1
      let margin = isNeeded && !view.hasSeveralTerms(at: position) ? tightEntryMargin : entryMargin
      used += max(valueWidth + margin, (needs.leastWidths[index] ?? 0) + 1, columnWidthMin)
      let total = used - 1 + Self.width(ofFold: foldTitle(before: index))
      if isNeeded {
        width = min(max(width, total), widths.upperBound)
      } else if total > width {
        return (position + 1, width)
      }
    }
    return (0, width)
  }

  private static func foldTitle(before index: LogIndex) -> String {
    if index <= 1 { return "" }
    return index == 2 ? "1" : "1-\(index - 1)"
  }

  /// The fold also has to hold `ok`, which stands for the check mark in ASCII.
  private static func width(ofFold title: String) -> Int { title.isEmpty ? 0 : max(title.count, "ok".count) + 1 }
}

// MARK: Drawing

extension BoardLogs {
  /// - Parameter isFlashing: Whether the entries that the last event wrote light up.
  func draw(_ rows: NodeRows, in area: Rect, tallyArea: Rect, isFlashing: Bool, on canvas: inout PictureCanvas) {
    var grid = grid
    grid.isFlashing = isFlashing
    let header = area.intersection(rows.header)
    let indexRow = header.row(header.height - 1)
    let colouring: LogColouring = view.hasBareTerms ? .termUntilCommitted : .state
    canvas.write(StyledText(foldTitle, .dim), row: 0, in: indexRow)
    for (position, y) in zip(rows.positions, rows.lines) {
      let row = area.row(y - area.y)
      drawFold(of: view.nodes[position], in: row, on: &canvas)
      grid.drawLog(at: position, of: shown, highlights: look.highlights, colouring: colouring, in: row, on: &canvas)
    }
    for (column, x) in zip(columns, grid.offsets) {
      let place = area.columns(x, count: column.width)
      let tallyPlace = place.intersection(tallyArea)
      drawTitle(of: column, in: place.intersection(header), tallyHeight: tallyPlace.height, on: &canvas)
      if let meter = meter(of: column) { draw(meter, in: tallyPlace, on: &canvas) }
    }
    if let last = columns.last, shown.columns[last.position].index < view.lastIndex {
      canvas.put("→", Style(.warning), column: grid.end, in: indexRow)
    }
  }

  private func drawFold(of node: NodeView, in row: Rect, on canvas: inout PictureCanvas) {
    guard !foldTitle.isEmpty, let first = columns.first else { return }
    // A node that has committed an index has committed all before it.
    let position = max(view.columns.count - shown.columns.count + first.position - 1, 0)
    let isCommitted = [.committed, .compacted].contains(node.cells[position].state)
    let mark = isCommitted ? StyledText(canvas.glyphs.tick, node.isRunning ? .committedFast : .crashed) : StyledText("…", .dim)
    canvas.write(mark, row: 0, column: (foldTitle.count - 1) / 2, in: row)
  }

  private func drawTitle(of column: LogColumns.Column, in place: Rect, tallyHeight: Int, on canvas: inout PictureCanvas) {
    var number = StyledText("\(shown.columns[column.position].index)", .text, .bold)
    var word = shown.track(at: column.position).map { StyledText($0.word, $0.role) }
    if word == nil, let meter = meter(of: column), shown.columns[column.position].track == nil {
      let hasLineForVerdict = meter.tally.options.count < tallyHeight
      word = hasLineForVerdict ? StyledText(meter.unit, .dim) : meter.verdict
    }
    if let word, word.columns <= place.width {
      if place.height > 1 {
        canvas.buffer.write(word, row: place.height - 2, aligned: .center, in: place)
      } else if number.columns + word.columns < place.width {
        number += " " + word
      }
    }
    canvas.buffer.write(number, row: place.height - 1, aligned: .center, in: place)
  }

  private func draw(_ meter: TallyMeter, in place: Rect, on canvas: inout PictureCanvas) {
    var lines = meter.optionLines
    if lines.count > place.height, let leading = meter.tally.options.firstIndex(where: { $0 == meter.tally.frontRunner }) {
      lines.insert(lines.remove(at: leading), at: 0)
      let shownCount = max(place.height - 1, 1)
      lines.insert(StyledText("+\(lines.count - shownCount) rivals", .warning), at: shownCount)
    }
    if let verdict = meter.verdict { lines.append(verdict) }
    for (row, line) in lines.enumerated() { canvas.buffer.write(line, row: row, aligned: .center, in: place) }
  }
}
