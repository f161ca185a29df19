import Platform
import RaftSimulation
import RaftVerification

/// Tells how a search gets on, and what came of it.
struct ExploreProgress {
  let isQuiet: Bool
  /// Whether this process does all of the search, so that it knows the rates and what was covered.
  let isWhole: Bool
  private let start = ContinuousClock.now
  private let processorStart = Self.processorNanoseconds

  init(isQuiet: Bool, isWhole: Bool = true) {
    self.isQuiet = isQuiet
    self.isWhole = isWhole
  }

  /// How long it has taken.
  var seconds: Double { Double((ContinuousClock.now - start) / .milliseconds(1)) / 1000 }

  /// How long the program's threads were at work, together. On a machine with other work, this is what a core alone would have needed.
  var processorSeconds: Double { Double(Self.processorNanoseconds - processorStart) / 1e9 }

  private static var processorNanoseconds: Int {
    var time = timespec()
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time)
    return time.tv_sec * 1_000_000_000 + time.tv_nsec
  }

  func perSecond(_ count: Int) -> Int { Int(Double(count) / max(processorSeconds, 0.001)) }

  /// One line, on standard error.
  func show(_ report: ExplorationReport) {
    show(states: report.states, transitions: report.transitions, depth: report.depth, frontier: report.frontier)
  }

  /// One line, on standard error.
  func show(states: Int, transitions: Int, depth: Int, frontier: Int) {
    if isQuiet { return }
    Output.error(
      "\(Int(seconds)) s: \(states) states (\(perSecond(states))/s), \(transitions) transitions (\(perSecond(transitions))/s), "
        + "depth \(depth), frontier \(frontier)")
  }

  /// One line on a shared search, on standard error.
  func show(_ all: SearchProgress, _ status: ShardStatus) {
    if isQuiet { return }
    var line = "\(Int(seconds)) s: \(all.text)"
    if case .waiting(let late) = status { line += "; waiting for shard \(late.map(String.init).joined(separator: ", "))" }
    Output.error(line)
  }

  /// The result, on standard output.
  func finish(_ report: ExplorationReport, bounds: ExplorationBounds, isFine: Bool) throws {
    try Output.line(bounds.text(isFine: isFine))
    try Output.line("\(report.progress.text), \(Tenths.text(seconds)) s")
    if isWhole { try tellCoverage(report) }
    try tellVerdict(report)
  }

  private func tellCoverage(_ report: ExplorationReport) throws {
    try Output.line(
      "\(Tenths.text(processorSeconds)) s of processor time: \(perSecond(report.states)) states/s and "
        + "\(perSecond(report.transitions)) transitions/s a core")
    try Output.line("\(report.nodeStates) different states of single nodes")
    let kinds = StepKind.allCases.filter { report.stepsByKind[$0.rawValue] > 0 }
    try Output.line(
      "covered: " + kinds.map { "\($0) \(report.stepsByKind[$0.rawValue])" }.joined(separator: ", ")
        + "; fast frontier ahead in \(report.statesFastAhead) states")
  }

  private func tellVerdict(_ report: ExplorationReport) throws {
    guard let found = report.counterexample else {
      if report.statesCut > 0 { try Output.line("\(report.statesCut) states are at the last step and were not looked into") }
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

/// The list of rules that can be switched off.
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
