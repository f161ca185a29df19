import Raft
import Runs
import Simulation

/// Finds the faults that stall a goal by experiment: a fault is a cause if the goal happens without it, but not with it, or much later.
struct CauseSearch {
  /// With more suspects than this, such as the links of a large partition, they are not told apart.
  private static let shrinkCountMax: Int = 12

  private let goal: Goal
  private let cluster: Cluster
  /// When the goal happens with every fault in place, if it does.
  let usualTicks: Int?

  init(_ goal: Goal, in cluster: Cluster) {
    self.goal = goal
    self.cluster = cluster
    usualTicks = goal.ticks(in: cluster, without: [])
  }

  func helpsToRemove(_ faults: [Fault]) -> Bool {
    // A smaller gain than an election timeout may be the luck of the timers.
    let ticksMax = (usualTicks ?? Rehearsal(cluster).tickCountMax) - cluster.settings.electionTicks
    guard ticksMax >= 0, !faults.isEmpty, let ticks = goal.ticks(in: cluster, without: faults) else { return false }
    return ticks <= ticksMax
  }

  /// Returns sets of faults that the answer has not named yet. Removing any one set lets the goal happen.
  func causes(among suspects: [Fault], besides named: [Fault]) -> [[Fault]] {
    // One command often makes several faults of a kind, none of which matters alone.
    let unnamedKinds = suspects.byKind.filter { !$0.contains(where: named.contains) }
    let sufficient = unnamedKinds.filter(helpsToRemove)
    if !sufficient.isEmpty { return sufficient.map(shrunk) }
    guard !helpsToRemove(named), helpsToRemove(suspects) else { return [] }
    return [shrunk(suspects.filter(named.contains) + suspects.filter { !named.contains($0) })]
  }

  /// Leaves out every fault that can stay in place, trying the last one first. The two directions of a link stay together.
  private func shrunk(_ faults: [Fault]) -> [Fault] {
    var needed = faults
    for fault in faults.reversed().prefix(Self.shrinkCountMax) where needed.contains(fault) {
      let rest = needed.filter { $0 != fault && $0 != fault.reversed }
      if helpsToRemove(rest) { needed = rest }
    }
    return needed
  }
}

extension [Fault] {
  var byKind: [[Fault]] {
    var kinds: [[Fault]] = []
    for fault in self {
      if let position = kinds.firstIndex(where: { $0[0].isAlike(fault) }) { kinds[position].append(fault) } else { kinds.append([fault]) }
    }
    return kinds
  }
}

extension Fault {
  fileprivate func isAlike(_ other: Fault) -> Bool {
    switch (self, other) {
    case (.blocked(_, let kind), .blocked(_, let otherKind)): kind == otherKind
    case (.down, .down), (.stalledDisk, .stalledDisk), (.clock, .clock): true
    case (.cut, .cut), (.lossy, .lossy), (.slow, .slow), (.held, .held), (.delayed, .delayed): true
    default: self == other
    }
  }
}
