import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Lays out a forecast: a line for each group of elections, with the voters' reports at one index or with what the winner overwrites.
struct ForecastTable {
  struct Line {
    let text: StyledText
    /// The position of the group that the line belongs to. Nil for a heading.
    var group: Int?
  }

  /// The columns that are kept free for the reason.
  private static let reasonWidthMin: Int = 18
  private static let gap: Int = 2
  private static let winnerWidth: Int = 8
  private static let keptWidthMin: Int = 7

  private(set) var header: [StyledText] = []
  private(set) var lines: [Line] = []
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
    if let position { addReports(at: position, view: context.cluster) } else { addWinners() }
  }

  /// The election that stands for a group.
  private func example(of group: ElectionForecast.Group) -> ElectionOutcome {
    forecast.rows[group.rows.first { $0 == selected } ?? group.rows[0]].outcome
  }

  private func voters(of group: ElectionForecast.Group) -> StyledText {
    let isSelected = group.rows.contains { $0 == selected }
    let names = example(of: group).voters.map { "\($0)" }.joined(separator: " ")
    return StyledText((isSelected ? glyphs.pointer : " ") + names, .text, isSelected ? [.bold, .reverse] : [])
      + StyledText(group.quorumCount > 1 ? " +\(group.quorumCount - 1)" : "", .dim)
  }

  private var votersWidth: Int { groups.reduce(" voters".columns) { max($0, voters(of: $1).columns) } + Self.gap }

  private mutating func add(_ texts: [StyledText], for number: Int) {
    let startsRepairs = groups[number].needsRepair && (number == 0 || !groups[number - 1].needsRepair)
    if startsRepairs { lines.append(Line(text: StyledText(" " + forecast.repairCondition, .heading))) }
    lines += texts.map { Line(text: $0, group: number) }
  }

  private mutating func addReports(at position: Int, view: ClusterView) {
    let open = forecast.indexes[position]
    let votersWidth = votersWidth
    let cells = HoldingCells(
      open, nodes: forecast.nodeIDs, width: width - votersWidth - Self.keptWidthMin - Self.reasonWidthMin, view: view)
    let keptWidth = max(cells.labelWidth + 1, Self.keptWidthMin)
    let reasonWidth = width - votersWidth - cells.width - keptWidth
    let holdings = StyledText(" holds".padded(toColumns: votersWidth), .dim) + cells.holdings(of: forecast.nodeIDs)
    header = [
      StyledText(" voters".padded(toColumns: votersWidth), .dim) + cells.names + StyledText("keeps", .dim),
      // The underline parts what the nodes hold from what each quorum reports.
      (holdings + StyledText("· is no entry", .dim)).padded(toColumns: width).restyled { Style($0.role, .underline) },
    ]
    for (number, group) in groups.enumerated() {
      let outcome = example(of: group)
      let choice = outcome.choices[position]
      let kept = choice.kept.map(cells.label) ?? StyledText("none", .warning, .bold)
      let reasons = outcome.brief(choice, at: open)
      let reason = StyledText(reasons.first { $0.columns <= reasonWidth } ?? reasons[reasons.count - 1])
      let reports = cells.reports(of: outcome.voters, in: choice)
      add([voters(of: group).padded(toColumns: votersWidth) + reports + kept.padded(toColumns: keptWidth) + reason], for: number)
    }
  }

  private mutating func addWinners() {
    let votersWidth = votersWidth
    let indent = votersWidth + Self.winnerWidth
    header = [StyledText(" voters".padded(toColumns: votersWidth) + "winner".padded(toColumns: Self.winnerWidth) + "would overwrite", .dim)]
    for (number, group) in groups.enumerated() {
      let outcome = example(of: group)
      let start = voters(of: group).padded(toColumns: votersWidth) + StyledText(nodeName(outcome.winner), .leader, .bold)
      let losses = glyphs.show(StyledText(outcome.overwrites(forecast.indexes))).wrapped(toColumns: max(width - indent, 1))
      add(losses.enumerated().map { ($0.offset == 0 ? start : StyledText()).padded(toColumns: indent) + $0.element }, for: number)
    }
  }
}
