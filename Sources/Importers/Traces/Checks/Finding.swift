/// A step that violates a rule, or may violate one.
package struct Finding: Hashable, Sendable {
  package enum Certainty: String, Hashable, Sendable {
    case violation
    /// The step departs from Raft but did no harm in this run, or the trace lacks what is needed to be sure.
    case warning
    /// A correct implementation can also behave this way, so the finding is reported only if a violation follows it.
    case suspicion
    /// A likely reason why the cluster makes no progress. No rule is broken.
    case hint
  }

  package let rule: TraceRule
  package let certainty: Certainty
  /// The 1-based number of the offending event in the run.
  package let step: Int
  /// A sentence that describes what the node did wrong.
  package let text: String
  let node: Node?
  /// The log index that the finding concerns, if any.
  package let index: Int?
}

/// Collects findings, keeping only the earliest for each combination of rule and certainty. Later findings are usually consequences of the
/// earliest one.
struct Findings {
  /// How much a step set the cluster back, if it departs from Figure 2 without endangering safety by itself.
  enum Setback {
    /// The cluster never got past the step at this position.
    case lasting(from: Int32)
    /// The cluster got past it.
    case temporary
    /// Some correct programs take such a step on purpose.
    case excusable
  }

  /// A step that breaks a rule, before it is put into words.
  struct Step {
    let rule: TraceRule
    let position: Int32
    let node: Node?
    /// The log indexes that the step affects.
    let entries: ClosedRange<Int>?
  }

  private var earliest: [Finding] = []
  private var isIncluded: ((Step) -> Bool)?
  private let result: TestResult
  /// Whether a test ran, so that its verdict is missing if the result is unknown.
  private let isTest: Bool
  private let interruption: Interruption?
  private let isComplete: Bool
  /// Whether the checks of safety have found a violation.
  var isUnsafe: Bool = false

  init(_ replay: Replay) {
    result = replay.events.result
    isTest = replay.events.title != nil
    interruption = Interruption(replay)
    isComplete = replay.isComplete
  }

  /// Returns a copy with only the hints, which ignores the steps that are not included.
  func hintsOnly(accepting isIncluded: @escaping (Step) -> Bool) -> Findings {
    var copy = self
    copy.earliest.removeAll { $0.certainty != .hint }
    copy.isIncluded = isIncluded
    return copy
  }

  /// Many programs that pass their tests have setbacks. So one is a violation only if it may be why the run went wrong.
  func certainty(of setback: Setback) -> Finding.Certainty {
    guard isComplete, result != .passed else { return .warning }
    switch setback {
    case .lasting(let position): return interruption?.endsStall(from: position) == false ? .warning : .violation
    case .temporary: return result == .unknown && !isTest && !isUnsafe ? .violation : .warning
    case .excusable: return .warning
    }
  }

  /// - Parameter entries: The log indexes that the step affects, if they are more than `index`.
  mutating func add(
    _ rule: TraceRule, _ certainty: Finding.Certainty = .violation, at position: Int32, node: Node?, index: Int? = nil,
    entries: ClosedRange<Int>? = nil, text: () -> String
  ) {
    let known: Int? = earliest.firstIndex { $0.rule == rule && $0.certainty == certainty }
    if let known, earliest[known].step <= position + 1 { return }
    let step = Step(rule: rule, position: position, node: node, entries: entries ?? index.map { $0...$0 })
    if isIncluded?(step) == false { return }
    if let known { earliest.remove(at: known) }
    earliest.append(Finding(rule: rule, certainty: certainty, step: Int(position) + 1, text: text(), node: node, index: index))
  }

  var hasViolation: Bool { earliest.contains { $0.certainty == .violation } }

  func has(_ rule: TraceRule) -> Bool { earliest.contains { $0.rule == rule } }

  var hasHint: Bool { earliest.contains { $0.certainty == .hint } }

  var sorted: [Finding] { sorted(including: nil) }

  /// The findings in trace order. For the same event, a broken Raft rule comes before the safety violation that it causes.
  ///
  /// - Parameter main: A finding that is listed even if it is not the earliest for its rule.
  func sorted(including main: Finding?) -> [Finding] {
    let violations: [Finding] = earliest.filter { $0.certainty == .violation }
    let first: Int = violations.map { $0.step }.min() ?? 0
    func rank(_ finding: Finding) -> (Int, Int, String) {
      (finding.step, TraceRule.allCases.firstIndex(of: finding.rule) ?? 0, finding.certainty.rawValue)
    }
    var listed = earliest.filter { (finding: Finding) -> Bool in
      if finding.certainty == .warning { return !violations.contains { $0.rule == finding.rule } }
      return finding.certainty != .suspicion || finding.step < first
    }
    if let main, !listed.contains(main) { listed.append(main) }
    return listed.sorted { rank($0) < rank($1) }
  }
}
