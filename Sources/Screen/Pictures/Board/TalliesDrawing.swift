import ClusterView
import Raft
import TerminalUI

/// Draws the tallies as a sentence, `S1 needs 4 votes, has x ●●○`, and each node's mark beside its entry.
struct TalliesDrawing {
  private let logs: LogsDrawing
  private let layout: BoardLayout
  private let tallies: ClusterView.IndexTallies?
  /// The screen row of what is needed. On a low board it is above the indexes.
  private let demandLine: Int?
  private let valueLines: Range<Int>
  /// The row above the indexes, if it is left for verdicts.
  private let spareLine: Int?

  private static let overhangMax: Int = 2

  /// - Parameter preferred: The nodes whose tallies to show if several count. Nil hides the counts.
  init(_ logs: LogsDrawing, _ layout: BoardLayout, preferring preferred: [NodeID]?) {
    self.logs = logs
    self.layout = layout
    let rows = layout.rows
    let hasLineUnderNodes = rows.step > 1 || rows.hasFullFooter
    let below = rows.footer.rows(hasLineUnderNodes ? 1 : 0)
    let above = rows.header.height > 1 ? rows.header.maxY - 2 : nil
    let isAllBelow = below.height >= NodeRows.fullFooterHeight - 1 || (above == nil && below.height > 1)
    demandLine = isAllBelow ? below.y : above
    spareLine = isAllBelow ? above : nil
    valueLines = below.y + (isAllBelow ? 1 : 0)..<below.maxY
    let wanted = logs.frame.entries.isTermOnly ? nil : preferred
    tallies = wanted.flatMap {
      logs.view.indexTallies(of: logs.indexes, since: logs.look.stepStart, preferring: $0, keepsChoices: logs.look.keepsChoices)
    }
  }

  var hasLateMarks: Bool { tallies?.byIndex.values.contains { $0.has(.late) } == true }
  var isInHeader: Bool { tallies != nil && demandLine ?? .max < layout.rows.header.maxY }

  /// The oldest open count of each leader whose tally is not drawn: one of two leaders, or one whose choice is still shown.
  var undrawnCounts: [NodeID: [StyledText]] {
    guard let tallies, logs.look.traits.choosesDetails else { return [:] }
    let showsChoice = tallies.byIndex.values.contains { $0.isSpent }
    var counts: [NodeID: [StyledText]] = [:]
    for node in logs.view.nodes where node.role == .leader || node.role == .staleLeader {
      if node.id != tallies.counter || showsChoice { counts[node.id] = oldestCount(of: node) }
    }
    return counts
  }

  private func oldestCount(of leader: NodeView) -> [StyledText]? {
    let open = logs.view.indexTallies(of: logs.indexes, since: .max, preferring: [leader.id], keepsChoices: false)
    guard let open, open.counter == leader.id else { return nil }
    guard let index = open.byIndex.keys.min(), let tally = open.byIndex[index] else { return nil }
    let entry = logs.cell(of: leader, at: index).value
    let forms = TallyMeter(tally: tally).summaries { logs.values[tally.purpose == .replication ? entry : $0.label] }
    return forms.map { StyledText($0, .leader) }
  }

  /// - Parameter legendEnd: The screen column after the legend.
  func draw(after legendEnd: Int, on canvas: inout PictureCanvas) {
    drawOpening(after: legendEnd, on: &canvas)
    for (column, index) in logs.indexes.enumerated() {
      var usedCount = 0
      var verdicts = track(at: index)
      if let tally = tallies?.byIndex[index] {
        usedCount = draw(tally, column: column, on: &canvas)
        let hasMarksOnBothSides = column > 0 && tallies?.byIndex[index - 1] != nil
        if hasMarksOnBothSides { logs.repeatPointer(atTitleOf: column, on: &canvas) }
        // The index may be committed without the knowledge of the node that counts.
        if tally.outcome == .open || tally.purpose == .election {
          verdicts = TallyMeter(tally: tally).verdicts(isAboveDemand: usedCount >= valueLines.count && !isInHeader)
        }
        if verdicts.isEmpty { verdicts = origin(at: index) }
      }
      let verdictLine = valueLines.dropFirst(max(usedCount, 1)).first ?? freeLineUnderNodes(column: column, on: canvas) ?? spareLine
      if let verdictLine { write(verdicts, column: column, y: verdictLine, on: &canvas) }
      let isSpareLineFree = verdicts.isEmpty || verdictLine != spareLine
      if let spareLine, isSpareLineFree { write(logs.unplacedTrace(at: index), column: column, y: spareLine, on: &canvas) }
    }
  }

  /// Why acks are counted for a value that came on the fast track.
  private func origin(at index: LogIndex) -> [StyledText] {
    let spent = logs.view.tallies.first { $0.isSpent && $0.counter == tallies?.counter && $0.indexes == index...index }
    guard let spent else { return [] }
    if spent.purpose == .election {
      return spent.decidedIn <= logs.look.stepStart ? [] : TallyMeter(tally: spent).verdicts(isAboveDemand: false)
    }
    return TallyMeter.noFastQuorum.map { StyledText($0, .warning) }
  }

  private func freeLineUnderNodes(column: Int, on canvas: PictureCanvas) -> Int? {
    let y = layout.rows.footer.y
    return !layout.rows.footer.isEmpty && canvas.isFree(logs.frame.place(column, y: y)) ? y : nil
  }

  private func track(at index: LogIndex) -> [StyledText] {
    guard let track = logs.view.position(of: index).flatMap(logs.view.track) else { return [] }
    return [StyledText(track.word, track.role, tallies?.byIndex[index] == nil ? [] : [.bold, .reverse])]
  }

  private func drawOpening(after legendEnd: Int, on canvas: inout PictureCanvas) {
    guard let tallies else { return }
    let name = logs.view.name(of: tallies.counter)
    func open(_ y: Int?, with forms: [String]) {
      guard let y else { return }
      let start = y < layout.rows.header.maxY ? layout.nodes.x : legendEnd + 1
      let place = Rect(x: start, y: y, width: layout.textEnd - 1 - start, height: 1)
      canvas.write(firstOf: forms.map { StyledText($0, .dim) }, aligned: .right, in: place)
    }
    let openings = logs.indexes.compactMap { tallies.byIndex[$0] }.map { TallyMeter(tally: $0).openings(of: name) }
    guard let first = openings.first else { return }
    open(demandLine, with: openings.allSatisfy { $0 == first } ? first : [name + " needs"])
    open(valueLines.first, with: [isInHeader || demandLine == nil ? name + " has" : "has"])
  }

  /// Returns the number of values.
  private func draw(_ tally: VoteTally, column: Int, on canvas: inout PictureCanvas) -> Int {
    let rows = TallyRow.rows(of: tally, at: logs.indexes[column], logs)
    if let demandLine { drawDemand(of: tally, column: column, y: demandLine, on: &canvas) }
    for (position, y) in zip(rows.indices, valueLines) {
      let isCrowded = y == valueLines.last && position < rows.count - 1
      write(
        isCrowded ? forms(sharingLine: rows[position...]) : rows[position].forms(hasRivals: rows.count > 1), column: column, y: y,
        on: &canvas)
    }
    for row in rows { drawMarks(of: row, column: column, on: &canvas) }
    return rows.count
  }

  /// "2 reports" is a little wider than a narrow column. It holds for every index, so it is written once and may overhang.
  private func drawDemand(of tally: VoteTally, column: Int, y: Int, on canvas: inout PictureCanvas) {
    let meter = TallyMeter(tally: tally)
    if meter.collectsReports && logs.indexes[column] != tallies?.byIndex.keys.min() { return }
    let demands = meter.demands.map { StyledText($0) }
    var wide = logs.frame.place(column, y: y)
    let overhang = demands[0].columns - wide.width
    wide.width += overhang
    wide.x = min(wide.x, logs.frame.area.maxX - wide.width)
    let isAlone = tallies?.byIndex.count == 1 || meter.collectsReports
    guard isAlone && (1...Self.overhangMax).contains(overhang) else { return write(demands, column: column, y: y, on: &canvas) }
    canvas.write(firstOf: demands, in: wide)
  }

  private func forms(sharingLine rows: ArraySlice<TallyRow>) -> [StyledText] {
    let joined = [rows.map { $0.forms(hasRivals: true)[0] }, rows.map { $0.tight }, rows.map { $0.briefest }].map { parts in
      parts.dropFirst().reduce(parts[0]) { $0 + " " + $1 }
    }
    return joined + [rows.reduce(StyledText()) { $0 + $1.tight }, StyledText("\(rows.count) more", .warning)]
  }

  private func drawMarks(of row: TallyRow, column: Int, on canvas: inout PictureCanvas) {
    for (node, mark) in row.marks {
      guard let y = layout.rows.line(of: node) else { continue }
      let place = Rect(x: logs.frame.place(column, y: y).maxX, y: y, width: 1, height: 1)
      // Beside a block of its own colour, a mark would be hard to see.
      let entry = logs.view.nodes.first { $0.id == node }.map { logs.cell(of: $0, at: logs.indexes[column]).value } ?? ""
      let role = logs.values[entry] == row.name ? StyleRole.text : row.role
      canvas.write(firstOf: [StyledText(mark.symbol, mark.role(whenCast: role))], in: place.intersection(logs.frame.area))
    }
  }

  /// The last index may also use the empty columns after it.
  private func write(_ forms: [StyledText], column: Int, y: Int, on canvas: inout PictureCanvas) {
    var place = logs.frame.place(column, y: y)
    let isLast = logs.indexes[column] >= logs.view.lastIndex || column == logs.indexes.count - 1
    if isLast { place.width = logs.frame.area.maxX - place.x }
    canvas.write(firstOf: forms, in: place)
  }
}
