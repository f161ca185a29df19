import ArgumentParser
import Exploration
import Simulation
import StateSearch
import Trials

/// Prints the result of a search as a Markdown table row.
struct ExploreTable {
  enum Extent: String, ExpressibleByArgument, CaseIterable {
    case row
    /// Print the table header as well as the row.
    case table
  }

  private static let columns = [
    "nodes", "user indexes", "log", "terms", "values", "crashes", "compactions", "steps", "distinct states", "transitions", "depth",
    "seconds", "states/s", "transitions/s", "result",
  ]

  let bounds: ExplorationBounds
  /// Whether the search ran with `--fine`, in which each step is a single message delivery or node action.
  let isFine: Bool

  /// Prints the result of a search that took `seconds` of CPU time.
  func print(_ report: ExplorationReport, seconds: Double, extent: Extent) throws {
    if extent == .table {
      try Self.printRow(Self.columns)
      try Self.printRow(Self.columns.map { _ in "---" })
    }
    try Self.printRow(cells(report, seconds))
  }

  private func cells(_ report: ExplorationReport, _ seconds: Double) -> [String] {
    let limits = [bounds.userIndexMax, bounds.indexMax, bounds.termMax].map { "≤ \($0)" }
    let budgetUsed = [bounds.crashesMax, bounds.compactionsMax].map { "≤ \($0)" }
    let rates = [report.states, report.transitions].map { Int(Double($0) / max(seconds, 0.001)) }
    return [bounds.votersText] + limits + ["\(bounds.valuesPerIndex)"] + budgetUsed + [
      (bounds.stepsMax.map { "≤ \($0)" } ?? "any") + (isFine ? ", single messages" : "") + bounds.modeText, Grouped.text(report.states),
      Grouped.text(report.transitions), "\(report.depth)",
      Tenths.text(seconds), Grouped.text(rates[0]), Grouped.text(rates[1]), Self.result(report),
    ]
  }

  private static func result(_ report: ExplorationReport) -> String {
    if let found = report.counterexample { return "\(found.violation.property.rawValue) broken after \(found.schedule.count) steps" }
    return report.isExhausted ? "exhausted, no violation" : "not exhausted, no violation so far"
  }

  static func printRow(_ cells: [String]) throws { try Output.line("| " + cells.joined(separator: " | ") + " |") }
}

extension ExplorationBounds {
  func text(isFine: Bool) -> String {
    (isFine ? "single messages, " : "")
      + "nodes \(nodeCount), user indexes ≤ \(userIndexMax), log ≤ \(indexMax), terms ≤ \(termMax), "
      + "values \(valuesPerIndex), crashes ≤ \(crashesMax), compactions ≤ \(compactionsMax)"
      + (stepsMax.map { ", steps ≤ \($0)" } ?? "") + (change.map { ", \($0.words)" } ?? "") + modeText
  }

  /// The non-default modes, such as `, classic, slow disks`.
  var modeText: String {
    var modes: [(isOn: Bool, name: String)] = [(isClassic, "classic"), (options.isTuned, "tuned")]
    modes += options.namedSeparately.map { (true, $0.declaration.label) }
    modes += [
      (hasReads, "reads"), (hasSlowDisks, "slow disks"), (hasSlowApplication, "slow application"), (repeatsRequests, "repeated requests"),
    ]
    return modes.filter(\.isOn).map { ", \($0.name)" }.joined()
  }
}

enum Grouped {
  /// Formats a number with thousands separators, such as `17,700,053`.
  static func text(_ number: Int) -> String {
    let digits = Array("\(number)")
    return digits.indices.map { ($0 > 0 && (digits.count - $0) % 3 == 0 ? "," : "") + String(digits[$0]) }.joined()
  }
}
