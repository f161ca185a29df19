import Raft
import RaftSimulation

/// Tries sets of steps on copies of a cluster, the smallest first: those that reach a goal, and of which no part does.
struct MinimalSets {
  let start: Cluster
  let steps: [WhyNot.Step]
  let goal: (Cluster) -> Bool
  /// What it may cost: a plain step counts for one, a step with what follows from it for as many events as that takes.
  let costMax: Int

  /// The sets that were found, as positions among the steps.
  private var found: [[Int]] = []
  private var cost = 0

  /// Whether it gave up before all sets were tried.
  var hasGivenUp: Bool { cost >= costMax }

  init(from start: Cluster, steps: [WhyNot.Step], costMax: Int, goal: @escaping (Cluster) -> Bool) {
    (self.start, self.steps, self.costMax, self.goal) = (start, steps, costMax, goal)
  }

  /// The sets of these sizes. Sets of one size are all tried before larger ones, so that what is found is minimal. Sets of the size at which it gave
  /// up are still minimal: all smaller ones were tried.
  mutating func find(sizes: ClosedRange<Int>) -> [[WhyNot.Step]] {
    for size in sizes where size <= steps.count && !hasGivenUp { extend([], start, size: size) }
    return found.map { set in set.map { steps[$0] } }
  }

  private mutating func extend(_ chosen: [Int], _ state: Cluster, size: Int) {
    for position in positions(after: chosen, size: size) {
      let set = chosen + [position]
      // Fewer writes of a node are a part of more, and one order to a disk is enough.
      if chosen.contains(where: { steps[$0].isWrite(beside: steps[position]) }) { continue }
      if found.contains(where: { known in known.allSatisfy { isPart($0, of: set) } }) { continue }
      if hasGivenUp { return }
      var next = state
      let isPossible = next.complete(steps[position])
      cost += steps[position].isFollowed ? max(1, next.eventCount - state.eventCount) : 1
      guard isPossible else { continue }
      if set.count < size {
        extend(set, next, size: size)
      } else if goal(next) {
        found.append(set)
      }
    }
  }

  /// The steps that may come next. Steps go in the order in which they are on their way, but for two with what follows from each: the later may first have
  /// to depose a leader, say.
  private func positions(after chosen: [Int], size: Int) -> [Int] {
    if size == 2 && steps[0].isFollowed { return steps.indices.filter { !chosen.contains($0) } }
    let (first, last) = ((chosen.last ?? -1) + 1, steps.count - (size - chosen.count))
    return first <= last ? Array(first...last) : []
  }

  private func isPart(_ position: Int, of set: [Int]) -> Bool {
    set.contains { $0 == position || steps[$0].isWrite(beside: steps[position]) && steps[position].writeCount < steps[$0].writeCount }
  }
}
