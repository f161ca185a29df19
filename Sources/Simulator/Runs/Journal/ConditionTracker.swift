import Simulation

/// Tells, event by event, whether a condition comes about: a happening happens, or a state holds that did not hold before.
package struct ConditionTracker: Sendable {
  package let condition: Expectation
  private var skippedCommitCount: Int = 0
  private var heldBefore: Bool = false
  /// What else must be true of a state.
  private let isWanted: @Sendable (Run) -> Bool

  /// Begins at the run's cursor.
  package init(_ condition: Expectation, in run: Run, where isWanted: @escaping @Sendable (Run) -> Bool = { _ in true }) {
    self.condition = condition
    self.isWanted = isWanted
    if case .happened = condition { return }
    heldBefore = holdingText(in: run) != nil
  }

  /// Says what has come about in the next event, or returns nil.
  ///
  /// - Parameter run: The run just after the event. Most events do not need it.
  package mutating func news(of record: EventRecord, in run: @autoclosure () -> Run) -> String? {
    switch condition {
    case .happened(let happening): return record.developments.isEmpty ? nil : run().clause(about: happening, in: record)
    case .committed(let commit) where commit.node == nil:
      if record.developments.isEmpty && record.answeredRequests.isEmpty { return nil }
    case .violation(nil): return record.violations.first.map { Expectation.violation($0.checker).clause }
    // What has happened stays so.
    case .not(.happened): return nil
    default: break
    }
    let text = holdingText(in: run())
    defer { heldBefore = text != nil }
    return heldBefore ? nil : text
  }

  private mutating func holdingText(in run: Run) -> String? {
    guard run.holds(condition, skippedCommitCount: &skippedCommitCount), isWanted(run) else { return nil }
    return condition.clause
  }
}
