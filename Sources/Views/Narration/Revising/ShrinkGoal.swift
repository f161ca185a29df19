import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation

/// What a shrunk run must still lead to.
struct ShrinkGoal: Sendable {
  let condition: Expectation
  /// Such as `a value is recovered`.
  private(set) var clause: String
  /// What the condition cannot express, such as that a classic commit was a fall-back.
  private(set) var isMet: @Sendable (Run) -> Bool = { _ in true }

  init(_ condition: Expectation) {
    self.condition = condition
    clause = condition.clause
  }

  /// The branch's violation, or else the outcome of the request that an event made.
  static func implied(by run: Run, followedEvent: Int?) throws(CommandFailure) -> ShrinkGoal {
    let end = run.cluster(after: run.eventCount)
    if let violation = end.violations.first ?? end.unpromised.first { return ShrinkGoal(.violation(violation.checker)) }
    guard let request = end.requestHistory.records.first(where: { $0.event == followedEvent }) else {
      throw CommandFailure(.syntax, "Say what to keep, as in shrink \((run.happenings.first ?? .recovered).rawValue).")
    }
    let value = request.value
    func goal(_ kind: Happening.Kind) -> ShrinkGoal { ShrinkGoal(.happened(Happening(kind, tag: value.tag))) }
    if request.secondIndex != 0 { return goal(.duplicated) }
    let outcome = request.outcome(in: end.commits)
    switch outcome {
    case .waiting: throw CommandFailure(.impossible, "\(value.newsName) has no outcome yet. Play on, or say what to keep.")
    case .lost: return goal(.lost)
    case .retried: return goal(.retried)
    case .moved: return goal(.moved)
    case .recovered: return goal(.recovered)
    case .read: return ShrinkGoal(.read(.id(request.node), key: value.tag, value: request.readValue))
    case .fast, .direct, .classic, .fellBack, .delayed:
      var commit = ShrinkGoal(.committed(CommitExpectation(index: nil, tag: value.tag, track: end.commits.track(of: request.index))))
      commit.clause = "\(value.newsName) \(outcome.predicates.singular)"
      commit.isMet = { trial in
        trial.cluster.requestHistory.records.contains { $0.value == value && $0.outcome(in: trial.cluster.commits) == outcome }
      }
      return commit
    }
  }
}
