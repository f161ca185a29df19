import Raft
import Simulation

extension FaultExperiment {
  /// With more suspects than this, such as the links of a large partition, they are not told apart.
  private static let shrinkCountMax: Int = 12

  /// Whether the goal happens soon with every fault in place.
  mutating func reaches(_ goal: Goal) -> Bool {
    let start = cluster
    return firstTick(after: []) { goal.hasHappened(in: $0, since: start) } != nil
  }

  /// Whether the goal happens without the faults, but not with them, or much later.
  mutating func isStalled(_ goal: Goal, by faults: [Fault]) -> Bool {
    if faults.isEmpty { return false }
    let start = cluster
    // A smaller gain than an election timeout may be the luck of the timers.
    return helpsToRemove(faults, margin: start.settings.electionTicks, until: { goal.hasHappened(in: $0, since: start) })
  }

  /// Returns sets of faults that the answer has not named yet. Removing any one set lets the goal happen.
  mutating func causes(stalling goal: Goal, among suspects: [Fault], besides named: [Fault]) -> [[Fault]] {
    // One command often makes several faults of a kind, none of which matters alone.
    let unnamedKinds = suspects.byKind.filter { !$0.contains(where: named.contains) }
    let sufficient = unnamedKinds.filter { isStalled(goal, by: $0) }
    if !sufficient.isEmpty { return sufficient.map { shrunk($0, stalling: goal) } }
    guard !isStalled(goal, by: named), isStalled(goal, by: suspects) else { return [] }
    return [shrunk(suspects.filter(named.contains) + suspects.filter { !named.contains($0) }, stalling: goal)]
  }

  /// Leaves out every fault that can stay in place, trying the last one first. The two directions of a link stay together.
  private mutating func shrunk(_ faults: [Fault], stalling goal: Goal) -> [Fault] {
    var needed = faults
    for fault in faults.reversed().prefix(Self.shrinkCountMax) where needed.contains(fault) {
      let rest = needed.filter { $0 != fault && $0 != fault.reversed }
      if isStalled(goal, by: rest) { needed = rest }
    }
    return needed
  }
}

extension Goal {
  /// For the fast track, only a fast commit shows that it works.
  fileprivate func hasHappened(in state: Cluster, since start: Cluster) -> Bool {
    guard subject == .fastTrack else { return isDecided(in: state) }
    return state.commits.records[start.commits.records.count...].contains { $0.track == .fast }
  }
}
