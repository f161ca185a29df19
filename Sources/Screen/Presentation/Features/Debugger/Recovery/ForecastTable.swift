import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Lays out a forecast: a line for each group of elections, with the voters' reports at one index or with what the winner overwrites.
/// If the answer depends on a message or a write, both cases stand side by side.
struct ForecastTable {
  /// The columns that are kept free for the reason.
  private static let reasonWidthMin: Int = 18
  private static let gap: Int = 2
  private static let winnerWidth: Int = 8
  private static let keptWidthMin: Int = 7
  /// Each of two cases needs this many columns. The reports give way if there are fewer.
  private static let caseWidthMin: Int = 17
  private static let undecidedLabel: String = "open"

  private(set) var header: [DialogLine] = []
  private(set) var lines: [DialogLine] = []
  private let forecast: ElectionForecast
  private let groups: [ElectionForecast.Group]
  private let selected: Int?
  private let glyphs: GlyphSet
  private let width: Int

  /// - Parameters:
  ///   - position: The open index to show. Nil shows the winners.
  ///   - selected: A position in the forecast's rows.
  init(
    _ forecast: ElectionForecast, groups: [ElectionForecast.Group], at position: Int?, selected: Int?, width: Int, _ context: RenderContext
  ) {
    self.forecast = forecast
    self.groups = groups
    self.selected = selected
    self.width = width
    glyphs = context.ui.glyphs
    if groups.isEmpty { return }
    guard let position else {
      addWinners()
      return
    }
    if let other = forecast.comparedTable(at: position) {
      addComparison(with: other, at: position, view: context.cluster)
    } else {
      addReports(at: position, view: context.cluster)
    }
  }

  /// The election that stands for a group.
  private func example(of group: ElectionForecast.Group) -> ElectionOutcome {
    forecast.rows[group.rows.first { $0 == selected } ?? group.rows[0]].outcome
  }

  private func voters(of group: ElectionForecast.Group) -> StyledText {
    let isSelected = group.rows.contains { $0 == selected }
    let example = example(of: group).voters.map { "\($0)" }.joined(separator: " ")
    let names = group.quorumCount > 1 ? counted(group.quorumCount, "quorum") : example
    return StyledText((isSelected ? glyphs.pointer : " ") + names, .text, isSelected ? [.bold, .reverse] : [])
  }

  private var votersWidth: Int { groups.reduce(" voters".columns) { max($0, voters(of: $1).columns) } + Self.gap }

  private mutating func add(_ rows: [[StyledText]], for number: Int) {
    let startsRepairs = groups[number].needsRepair && (number == 0 || !groups[number - 1].needsRepair)
    if startsRepairs { lines.append(DialogLine(kind: .tableRow, cells: [StyledText(" " + forecast.repairCondition, .heading)])) }
    let isSelected = groups[number].rows.contains { $0 == selected }
    lines += rows.map { DialogLine(kind: .tableRow, cells: $0, target: .choice(number), isSelected: isSelected) }
  }

  private mutating func addReports(at position: Int, view: ClusterView) {
    let open = forecast.indexes[position]
    let votersWidth = votersWidth
    let cells = HoldingCells(
      open, nodes: forecast.nodeIDs, width: width - votersWidth - Self.keptWidthMin - Self.reasonWidthMin, view: view)
    let keptWidth = max(cells.labelWidth + 1, Self.keptWidthMin)
    let condition = forecast.condition(ofTable: 0, at: position).map { ", " + $0 } ?? ""
    addHeader([StyledText("keeps" + condition, .dim)], cells: cells)
    for (number, group) in groups.enumerated() {
      let outcome = example(of: group)
      let reports = cells.reports(of: outcome.voters, in: outcome.choices[position])
      let kept = result(of: outcome, at: position, cells: cells, keptWidth: keptWidth, width: width - votersWidth - cells.width)
      add([[voters(of: group).padded(toColumns: votersWidth)] + reports + [kept]], for: number)
    }
  }

  /// Puts the first table on the left and the other one on the right. The reports are those of the table that is shown.
  private mutating func addComparison(with other: Int, at position: Int, view: ClusterView) {
    let votersWidth = votersWidth
    let room = width - votersWidth
    let cells = HoldingCells(forecast.indexes[position], nodes: forecast.nodeIDs, width: room - 2 * Self.caseWidthMin, view: view)
    let hasReports = room - cells.width >= 2 * Self.caseWidthMin
    let caseWidth = max((hasReports ? room - cells.width : room) / 2, 1)
    let hasEmptyRow = [0, other].contains { table in forecast.tables[table].rows.contains { $0.outcome.choices[position].kept == nil } }
    let keptWidth = max(cells.labelWidth, hasEmptyRow ? Self.undecidedLabel.columns : 0) + 1
    var headings: [StyledText] = []
    for table in [0, other] {
      let condition = forecast.condition(ofTable: table, at: position) ?? ""
      let heading = table == forecast.shown ? StyledText(condition, .text, .bold) : StyledText(condition, .dim)
      headings.append(heading.padded(toColumns: caseWidth))
    }
    addHeader(headings, cells: hasReports ? cells : nil)
    for (number, group) in groups.enumerated() {
      let outcome = example(of: group)
      var line = [voters(of: group).padded(toColumns: votersWidth)]
      if hasReports { line += cells.reports(of: outcome.voters, in: outcome.choices[position]) }
      for table in [0, other] {
        let alike = forecast.tables[table].row(like: outcome)?.outcome
        let kept = alike.map { result(of: $0, at: position, cells: cells, keptWidth: keptWidth, width: caseWidth - 1) }
        line.append((kept ?? StyledText("nobody wins", .dim)).padded(toColumns: caseWidth))
      }
      add([line], for: number)
    }
  }

  private mutating func addHeader(_ headings: [StyledText], cells: HoldingCells?) {
    let votersWidth = votersWidth
    let voters = StyledText(" voters".padded(toColumns: votersWidth), .dim)
    header = [DialogLine(kind: .tableHeader, cells: [voters] + (cells?.names ?? []) + headings)]
    guard let cells else { return }
    let holdings = [StyledText(" holds".padded(toColumns: votersWidth), .dim)] + cells.holdings(of: forecast.nodeIDs)
    let key = StyledText("· is no entry", .dim).padded(toColumns: max(width - votersWidth - cells.width, 0))
    // The underline parts what the nodes hold from what each quorum reports.
    header.append(DialogLine(kind: .tableHeader, cells: (holdings + [key]).map { cell in cell.restyled { Style($0.role, .underline) } }))
  }

  /// What the winner keeps, and the longest reason that fits.
  private func result(of outcome: ElectionOutcome, at position: Int, cells: HoldingCells, keptWidth: Int, width: Int) -> StyledText {
    let choice = outcome.choices[position]
    let kept = choice.kept.map(cells.label) ?? StyledText(choice.isUndecided ? Self.undecidedLabel : "none", .warning, .bold)
    let reason = outcome.brief(choice, at: forecast.indexes[position]).first { $0.columns <= width - keptWidth }
    return kept.padded(toColumns: keptWidth) + StyledText(reason ?? "")
  }

  private mutating func addWinners() {
    let votersWidth = votersWidth
    let indent = votersWidth + Self.winnerWidth
    let losses = "would overwrite" + (forecast.condition(ofTable: forecast.shown, at: nil).map { ", " + $0 } ?? "")
    let headings = [" voters".padded(toColumns: votersWidth), "winner".padded(toColumns: Self.winnerWidth), losses]
    header = [DialogLine(kind: .tableHeader, cells: headings.map { StyledText($0, .dim) })]
    for (number, group) in groups.enumerated() {
      let outcome = example(of: group)
      let winner = StyledText(nodeName(outcome.winner), .leader, .bold)
      let start = [voters(of: group).padded(toColumns: votersWidth), winner.padded(toColumns: Self.winnerWidth)]
      let margin = [votersWidth, Self.winnerWidth].map { StyledText().padded(toColumns: $0) }
      let violation = StyledText(outcome.lostCommit(among: forecast.indexes) == nil ? "" : " (a safety violation)", .error, .bold)
      let texts = glyphs.show(StyledText(outcome.overwrites(forecast.indexes)) + violation).wrapped(toColumns: max(width - indent, 1))
      add(texts.enumerated().map { ($0.offset == 0 ? start : margin) + [$0.element] }, for: number)
    }
  }
}
