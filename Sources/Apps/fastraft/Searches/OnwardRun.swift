import ArgumentParser
import Exploration
import Runs
import Simulation
import StateSearch

/// Searches for a safety violation, starting from a simulated cluster's state. Prints the result and sets the exit status.
struct OnwardRun {
  let start: Run
  /// Describes where the search starts, such as `event 41 of FILE`.
  let origin: String
  let bounds: OnwardBounds
  let statesMax: Int?
  let options: SearchOptions
  let output: String?

  func run() throws {
    try Output.line("from \(origin)")
    let progress = ExploreProgress(isQuiet: options.quiet, isWhole: options.checkpoints == nil)
    let report = try search(progress)
    try progress.finish(report, bounds: bounds, statesMax: statesMax)
    if let found = report.counterexample {
      try show(found)
      throw ExitCode(1)
    }
    if !report.isExhausted { throw ExitCode(3) }
  }

  private func search(_ progress: ExploreProgress) throws -> OnwardReport {
    var search = OnwardSearch(from: start, bounds: bounds, coreCount: options.coreCount)
    guard let path = options.checkpoints else {
      while !options.isOverdue(progress), search.search(transitions: 20_000, statesMax: statesMax) { progress.show(search.report) }
      return search.report
    }
    let cluster = Run(settings: start.settings).journalText(title: "").split(separator: "\n").filter { !$0.hasPrefix("#") }.joined(
      separator: " ")
    let title = "\(cluster), state \(String(start.stateDigest(), radix: 16)), \(bounds)"
    var shards = try ShardedSearch(in: path, title: title, options: options, shard: search.shard)
    var report = OnwardReport()
    (report.progress, report.counterexample) = try shards.run(statesMax: statesMax, progress)
    return report
  }

  private func show(_ found: OnwardReport.Counterexample) throws {
    for (number, step) in found.stepTexts(behind: start).enumerated() {
      try Output.line("  \(number + 1). \(step.command)\(step.followers)")
    }
    var run = start
    for input in found.inputs { run.apply(input) }
    let text = run.journalText(title: "From \(origin): \(found.violation)") + "expect violation \(found.violation.checker)\n"
    run.seek(to: found.violation.event)
    let find = FoundViolation(run: run, text: text)
    try find.report(output: output)
    if options.open { try find.open() }
  }
}
