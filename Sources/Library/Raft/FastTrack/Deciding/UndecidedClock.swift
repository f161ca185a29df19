/// Tracks how long each index has waited for the leader to choose its value, so that the leader can do without a quorum after a timeout
/// (rule L3). An index starts waiting when the leader first has a fast proposal or a vote there or at a higher index.
///
/// An index keeps waiting until it is decided, even if its votes expire, so the highest waiting index never decreases. It is
/// therefore enough to record one range of indexes (a `Step`) for each tick at which the highest waiting index increased. All indexes in a
/// range have waited equally long.
///
/// ```
///   lastLeader        3 ticks           1 tick
/// ──────┤────────────────┤─────────────────┤
///              steps: through 5, 3 ticks; through 9, 1 tick
/// ```
package struct UndecidedClock: Hashable, Sendable {
  /// A range of undecided indexes that have waited equally long. It starts right after the previous range.
  package struct Step: Hashable, Sendable {
    /// The last index in the range.
    package internal(set) var through: LogIndex
    /// The number of ticks for which the indexes in this range have been waiting for a decision.
    package internal(set) var ticks: Int
  }

  /// The index ranges in ascending order, which is also oldest first.
  package internal(set) var steps: [Step] = []

  init() {}

  /// Advances the timers by one tick, drops those up to `last`, the end of the log, and starts one for any new indexes up to `held`, the
  /// highest index that waits for the leader to choose its value.
  ///
  /// Complexity: linear in the length of `steps`, which is bounded by the decision timeout in ticks.
  mutating func tick(held: LogIndex, after last: LogIndex) {
    steps.removeAll { $0.through <= last }
    for position in steps.indices { steps[position].ticks += 1 }
    if held > steps.last?.through ?? last { steps.append(Step(through: held, ticks: 1)) }
  }

  /// Undoes the last tick, so that the timers pause while the leader cannot decide.
  mutating func undoTick() {
    for position in steps.indices { steps[position].ticks -= 1 }
  }

  /// Returns the highest index that has waited at least `ticks` ticks.
  func lastIndex(waitingFor ticks: Int) -> LogIndex? { steps.last { $0.ticks >= ticks }?.through }

  /// Returns the number of ticks that `index` has waited.
  func ticks(at index: LogIndex) -> Int { steps.first { $0.through >= index }?.ticks ?? 0 }
}
