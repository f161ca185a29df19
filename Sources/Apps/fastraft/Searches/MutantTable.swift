import Exploration
import Platform
import Runs
import Simulation
import StateSearch
import Trials

/// Runs a search for each mutant, and prints a Markdown table.
struct MutantTable {
  let statesMax: Int?
  let secondsMax: Int?
  /// The directory in which to save counterexamples, or nil not to save them.
  let directory: String?
  /// The mutants to test. If empty, all mutants are tested.
  let mutants: [Mutant]
  let coreCount: Int

  private static let columns = [
    "mutant", "rule", "n", "indexes, log, terms, crashes, compactions", "result", "steps (shortest known)", "property", "distinct states",
    "seconds",
  ]

  /// Prints each row as soon as its search ends.
  func print(_ extent: ExploreTable.Extent) throws {
    if extent == .table {
      try ExploreTable.printRow(Self.columns)
      try ExploreTable.printRow(Self.columns.map { _ in "---" })
    }
    var written: Set<String> = []
    for search in MutantSearch.all where mutants.isEmpty || mutants.contains(search.mutant) {
      let (report, seconds) = explore(search)
      try ExploreTable.printRow(cells(search, report, seconds))
      guard let directory, let found = report.counterexample, written.insert(search.scenarioName).inserted else { continue }
      try write(found, search, directory)
    }
  }

  private func explore(_ search: MutantSearch) -> (ExplorationReport, Double) {
    var explorer = Explorer(bounds: search.bounds, mutants: [search.mutant], prefix: search.prefix, coreCount: coreCount)
    let progress = ExploreProgress(isQuiet: true)
    while explorer.explore(states: 20_000, statesMax: statesMax) {
      if let statesMax, explorer.report.states >= statesMax { break }
      if let secondsMax, progress.processorSeconds >= Double(secondsMax) { break }
    }
    return (explorer.report, progress.processorSeconds)
  }

  private func cells(_ search: MutantSearch, _ report: ExplorationReport, _ seconds: Double) -> [String] {
    let bounds = search.bounds
    let found = report.counterexample
    let result = found != nil ? "broken" : report.isExhausted ? "safe, exhausted" : "not exhausted"
    let known = search.stepsKnown.map { " (\($0))" } ?? ""
    let steps =
      (found.map { "\($0.schedule.count)" } ?? "–") + known
      + (search.prefix.isEmpty ? "" : ", after the first \(search.prefix.count)")
    let limits = [bounds.userIndexMax, bounds.indexMax, bounds.termMax, bounds.crashesMax, bounds.compactionsMax]
    return [
      search.mutant.name, search.mutant.rule,
      bounds.votersText + bounds.modeText,
      limits.map(String.init).joined(separator: ", "), result, steps,
      found?.violation.property.rawValue ?? "–", Grouped.text(report.states), Tenths.text(seconds),
    ]
  }

  private func write(_ found: ExplorationReport.Counterexample, _ search: MutantSearch, _ directory: String) throws {
    let mutant = search.mutant
    let title = "\(mutant.name), \(mutant.rule) switched off: \(mutant.title); \(mutant.consequence)"
    let scenario = found.scenario(
      bounds: search.bounds, mutants: [mutant], title: title, searchingStates: 3_000_000, behind: search.prefix)
    guard let scenario else {
      Output.error("\(search.scenarioName): the simulation cannot reproduce this schedule")
      return
    }
    _ = try TextFile.writeSearchResult("\(directory)/\(search.scenarioName).fastraft", scenario.text)
  }
}

enum Tenths {
  /// Formats a number truncated to one decimal place.
  static func text(_ number: Double) -> String {
    let tenths = Int(number * 10)
    return "\(tenths / 10).\(tenths % 10)"
  }
}
