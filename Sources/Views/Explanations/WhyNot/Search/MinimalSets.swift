import Raft
import Simulation

/// Finds the minimal sets of steps that reach a goal, smallest first, by trying them on copies of a cluster.
struct MinimalSets {
  let start: Cluster
  let steps: [WhyNot.Step]
  let goal: (Cluster) -> Bool
  /// The search budget. A single delivery or write costs 1. A step that also delivers all the resulting messages costs 1 per event.
  let costMax: Int

  /// The minimal sets found so far. Each set is a list of indexes into `steps`.
  private var found: [[Int]] = []
  private var cost = 0

  var hasGivenUp: Bool { cost >= costMax }

  init(from start: Cluster, steps: [WhyNot.Step], costMax: Int, goal: @escaping (Cluster) -> Bool) {
    self.start = start
    self.steps = steps
    self.costMax = costMax
    self.goal = goal
  }

  /// All sets of one size are tried before any larger one, so every result is minimal even if the budget runs out.
  mutating func find(sizes: ClosedRange<Int>) -> [[WhyNot.Step]] {
    for size in sizes where size <= steps.count && !hasGivenUp { extend([], start, size: size) }
    return found.map { set in set.map { steps[$0] } }
  }

  private mutating func extend(_ chosen: [Int], _ state: Cluster, size: Int) {
    for position in positions(after: chosen, size: size) {
      let set = chosen + [position]
      // Each write step completes a prefix of a node's write queue, so a set needs at most one such step per node.
      if chosen.contains(where: { steps[$0].isWrite(onSameDiskAs: steps[position]) }) { continue }
      if found.contains(where: { known in known.allSatisfy { isPart($0, of: set) } }) { continue }
      if hasGivenUp { return }
      var next = state
      let isPossible = next.complete(steps[position])
      cost += steps[position].includesCascade ? max(1, next.eventCount - state.eventCount) : 1
      guard isPossible else { continue }
      if set.count < size {
        extend(set, next, size: size)
      } else if goal(next) {
        found.append(set)
      }
    }
  }

  /// Returns the positions of the steps that may be added to the set next. Steps are normally tried in delivery order. The exception is a
  /// set of two cascading steps (`includesCascade`), each of which delivers a message and every message that results from it. Both orders
  /// are then tried, because the earlier message may help only after the later message has deposed a leader.
  private func positions(after chosen: [Int], size: Int) -> [Int] {
    if size == 2 && steps[0].includesCascade { return steps.indices.filter { !chosen.contains($0) } }
    let first = (chosen.last ?? -1) + 1
    let last = steps.count - (size - chosen.count)
    return first <= last ? Array(first...last) : []
  }

  private func isPart(_ position: Int, of set: [Int]) -> Bool {
    set.contains { $0 == position || steps[$0].isWrite(onSameDiskAs: steps[position]) && steps[position].writeCount < steps[$0].writeCount }
  }
}
