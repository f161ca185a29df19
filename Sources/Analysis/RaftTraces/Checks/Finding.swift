/// A step that violates a rule, or may violate one.
public struct Finding: Hashable, Sendable {
  public enum Certainty: String, Hashable, Sendable {
    case violation
    /// The step departs from Raft but did no harm in this run, or the trace lacks what is needed to be sure.
    case warning
    /// A correct implementation can also behave this way, so the finding is reported only if a violation follows it.
    case suspicion
    /// A likely reason why the cluster makes no progress. No rule is broken.
    case hint
  }

  public let rule: TraceRule
  public let certainty: Certainty
  /// The 1-based number of the offending event in the run.
  public let step: Int
  /// A sentence that describes what the node did wrong.
  public let text: String
  let node: Node?
  /// The log index that the finding concerns, if any.
  public let index: Int?
}

/// Collects findings, keeping only the earliest for each combination of rule and certainty. Later findings are usually consequences of the
/// earliest one.
struct Findings {
  /// How much a step set the cluster back, if it departs from Figure 2 without endangering safety by itself.
  enum Setback {
    /// The cluster never got past it.
    case lasting
    /// The cluster got past it.
    case temporary
    /// Some correct programs take such a step on purpose.
    case excusable
  }

  private var earliest: [Finding] = []
  private let result: TestResult
  private let isComplete: Bool
  /// Whether the checks of safety have found a violation.
  var isUnsafe: Bool = false

  init(_ replay: Replay) {
    result = replay.events.result
    isComplete = replay.isComplete
  }

  /// Many programs that pass their tests have setbacks. So one is a violation only if it may be why the run went wrong.
  func certainty(of setback: Setback) -> Finding.Certainty {
    guard isComplete, result != .passed else { return .warning }
    switch setback {
    case .lasting: return .violation
    case .temporary: return result == .unknown && !isUnsafe ? .violation : .warning
    case .excusable: return .warning
    }
  }

  mutating func add(
    _ rule: TraceRule, _ certainty: Finding.Certainty = .violation, at position: Int32, node: Node?, index: Int? = nil, text: () -> String
  ) {
    let known: Int? = earliest.firstIndex { $0.rule == rule && $0.certainty == certainty }
    if let known {
      guard earliest[known].step > position + 1 else { return }
      earliest.remove(at: known)
    }
    earliest.append(Finding(rule: rule, certainty: certainty, step: Int(position) + 1, text: text(), node: node, index: index))
  }

  var hasViolation: Bool { earliest.contains { $0.certainty == .violation } }

  func has(_ rule: TraceRule) -> Bool { earliest.contains { $0.rule == rule } }

  var hasHint: Bool { earliest.contains { $0.certainty == .hint } }

  /// The findings in trace order. For the same event, a broken Raft rule comes before the safety violation that it causes.
  var sorted: [Finding] {
    let violations: [Finding] = earliest.filter { $0.certainty == .violation }
    let first: Int = violations.map { $0.step }.min() ?? 0
    func rank(_ finding: Finding) -> (Int, Int, String) {
      (finding.step, TraceRule.allCases.firstIndex(of: finding.rule) ?? 0, finding.certainty.rawValue)
    }
    return earliest.filter { (finding: Finding) -> Bool in
      if finding.certainty == .warning { return !violations.contains { $0.rule == finding.rule } }
      return finding.certainty != .suspicion || finding.step < first
    }.sorted { rank($0) < rank($1) }
  }
}
