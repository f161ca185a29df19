/// How long each undecided index has had a slot or a vote at or above it (rule L3).
///
/// What a leader holds above its log it holds until the log covers it, so the highest index that it holds only rises. How high that was at
/// which tick tells the age of every index, and one step for each tick at which it rose is all that has to be kept.
///
/// ```
///   lastLeader        3 ticks           1 tick
/// ──────┤────────────────┤─────────────────┤
///              steps: through 5, 3 ticks; through 9, 1 tick
/// ```
package struct UndecidedClock: Hashable, Sendable {
  /// The indexes above those of the step before.
  package struct Step: Hashable, Sendable {
    /// The highest of them.
    package fileprivate(set) var through: LogIndex
    /// For how many ticks they have waited.
    package fileprivate(set) var ticks: Int
  }

  /// The steps, ascending by index, and so descending by ticks.
  package private(set) var steps: [Step] = []

  init() {}

  /// Lets a unit of time pass at a leader that holds slots and votes up to `held`, and whose log ends at `last`. Complexity: linear in the
  /// number of steps, which is at most that of the ticks that an index may wait.
  mutating func tick(held: LogIndex, after last: LogIndex) {
    steps.removeAll { $0.through <= last }
    for position in steps.indices { steps[position].ticks += 1 }
    if held > steps.last?.through ?? last { steps.append(Step(through: held, ticks: 1)) }
  }

  /// Takes the last tick back, where deciding was forbidden.
  mutating func stand() {
    for position in steps.indices { steps[position].ticks -= 1 }
  }

  /// The highest index that has waited for so many ticks.
  func lastIndex(waitingFor ticks: Int) -> LogIndex? { steps.last { $0.ticks >= ticks }?.through }

  /// For how many ticks an index has waited.
  func ticks(at index: LogIndex) -> Int { steps.first { $0.through >= index }?.ticks ?? 0 }
}

extension UndecidedClock: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(steps)
  }
}

extension UndecidedClock.Step: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(through)
    encoder.encode(ticks)
  }
}

extension UndecidedClock: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&steps, blank: Step(through: 0, ticks: 0))
  }
}

extension UndecidedClock.Step: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(counter: &through)
    archive.pass(natural: &ticks)
  }
}
