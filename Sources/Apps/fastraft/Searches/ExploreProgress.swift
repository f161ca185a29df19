import Exploration
import Platform
import Runs
import Simulation
import StateSearch
import Trials

/// Reports the progress and the result of a search.
struct ExploreProgress {
  let isQuiet: Bool
  /// Whether the whole search runs in this process's memory. If the search uses a checkpoint directory instead, other processes may have
  /// done part of the work, so speed and coverage are not reported.
  let isWhole: Bool
  private let start = ContinuousClock.now
  private let processorStart = Self.processorNanoseconds

  init(isQuiet: Bool, isWhole: Bool = true) {
    self.isQuiet = isQuiet
    self.isWhole = isWhole
  }

  /// Elapsed wall-clock time.
  var seconds: Double { Double((ContinuousClock.now - start) / .milliseconds(1)) / 1000 }

  /// The CPU time of all threads. Unlike wall-clock time, it is not inflated by other load.
  var processorSeconds: Double { Double(Self.processorNanoseconds - processorStart) / 1e9 }

  private static var processorNanoseconds: Int {
    var time = timespec()
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time)
    return time.tv_sec * 1_000_000_000 + time.tv_nsec
  }

  func perSecond(_ count: Int) -> Int { Int(Double(count) / max(processorSeconds, 0.001)) }

  /// Prints a progress line to standard error.
  func show(_ report: ExplorationReport) {
    show(states: report.states, transitions: report.transitions, depth: report.depth, frontier: report.frontier)
  }

  func show(states: Int, transitions: Int, depth: Int, frontier: Int) {
    if isQuiet { return }
    Output.error(
      "\(Int(seconds)) s: \(states) states (\(perSecond(states))/s), \(transitions) transitions (\(perSecond(transitions))/s), "
        + "depth \(depth), frontier \(frontier)")
  }

  func show(_ all: SearchProgress, _ status: ShardStatus) {
    if isQuiet { return }
    var line = "\(Int(seconds)) s: \(all.text)"
    if case .waiting(let late) = status { line += "; waiting for shard \(late.map(String.init).joined(separator: ", "))" }
    Output.error(line)
  }

  /// Prints the result to standard output.
  func finish(_ report: ExplorationReport, bounds: ExplorationBounds, isFine: Bool) throws {
    try Output.line(bounds.text(isFine: isFine))
    try Output.line("\(report.progress.text), \(Tenths.text(seconds)) s")
    if isWhole { try printCoverage(report) }
    try printVerdict(report)
  }

  private func printCoverage(_ report: ExplorationReport) throws {
    try Output.line(
      "\(Tenths.text(processorSeconds)) s of processor time: \(perSecond(report.states)) states/s and "
        + "\(perSecond(report.transitions)) transitions/s per core")
    try Output.line("\(report.nodeStates) distinct node states")
    let kinds = StepKind.allCases.filter { report.stepsByKind[$0.rawValue] > 0 }
    try Output.line(
      "covered: " + kinds.map { "\($0) \(report.stepsByKind[$0.rawValue])" }.joined(separator: ", ")
        + "; fast commit index ahead of the classic one in \(report.statesFastAhead) states")
  }

  private func printVerdict(_ report: ExplorationReport) throws {
    guard let found = report.counterexample else {
      if report.statesCut > 0 { try Output.line("\(report.statesCut) states at the step limit were not expanded") }
      try Output.line(report.isExhausted ? "exhausted: no violation" : "not exhausted: no violation so far")
      return
    }
    try Output.line("VIOLATION after \(found.schedule.count) steps: \(found.violation)")
    for (number, step) in found.schedule.enumerated() { try Output.line("  \(number + 1). \(step)") }
  }
}

extension SearchProgress {
  var text: String { "\(states) distinct states, \(transitions) transitions, depth \(depth), frontier \(frontier)" }
}

/// Prints the rules that can be switched off.
enum MutantList {
  static func print(_ mutants: [Mutant] = Mutant.all) throws {
    let margin = String(repeating: " ", count: 14)
    for mutant in mutants {
      let number = mutant.number ?? ""
      try Output.line("\(number)\(margin.dropFirst(number.count))\(mutant.fault)")
      try Output.line("\(margin)\(mutant.rule): \(mutant.title)")
      try Output.line("\(margin)n ≥ \(mutant.nodeCountMin), \(mutant.verdict.words): \(mutant.consequence)")
    }
  }
}

extension ExploreProgress {
  /// Prints a progress line to standard error.
  func show(_ report: OnwardReport) {
    show(states: report.states, transitions: report.transitions, depth: report.depth, frontier: report.frontier)
  }

  /// Prints the result to standard output.
  func finish(_ report: OnwardReport, bounds: OnwardBounds, statesMax: Int?) throws {
    try Output.line("\(bounds)" + (statesMax.map { ", states ≤ \($0)" } ?? ""))
    let rate = isWhole ? ": \(perSecond(report.states)) states/s" : ""
    try Output.line("\(report.progress.text), \(Tenths.text(processorSeconds)) s of processor time\(rate)")
    if isWhole { try Output.line("covered: \(report.coverage)") }
    if let found = report.counterexample {
      try Output.line("VIOLATION after \(found.steps.count) steps: \(found.violation)")
    } else {
      try Output.line(report.isExhausted ? "exhausted: no violation" : "not exhausted: no violation so far")
    }
  }
}
