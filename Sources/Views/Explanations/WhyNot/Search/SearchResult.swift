import Raft
import Runs
import Simulation

/// The result of searching for ways to reach a goal on copies of the cluster.
struct SearchResult {
  var opening: [Input] = []
  var ways: [WhyNot.Solution] = []
  var wait: WhyNot.Wait?
  /// Set if waiting reaches the goal too, although ``ways`` has a quicker solution.
  private(set) var sufficientWait: WhyNot.Wait?
  var remedy: Remedy?
  var isComplete: Bool = true
  /// Whether the search tried delivering all messages in order and still did not reach the goal. False if there is nothing to deliver.
  var isDeliveryInsufficient: Bool = false

  /// The data loss risked by the safest of `ways`: 0 for none, 1 for uncommitted entries and 2 for committed entries.
  var severity: Int { ways.map { $0.result.severity }.min() ?? 0 }

  /// True if neither delivering messages nor waiting reaches the goal.
  var isStuck: Bool { ways.isEmpty && wait?.isEnough != true }

  /// Finds out whether waiting would do as well as the solutions.
  mutating func tryWaiting(for goal: Goal, in cluster: Cluster) {
    // The copy delivers every message within a tick, which a slow link does not.
    guard !ways.isEmpty, cluster.unusualTimings.isEmpty, let wait = goal.wait(in: cluster) else { return }
    if wait.isEnough && wait.result.severity <= severity { sufficientWait = wait }
  }

  func claims(about goal: Goal) -> [Claim] {
    if !ways.isEmpty {
      let waiting: [Claim] = sufficientWait.map { [.wait(goal: goal, wait: $0)] } ?? []
      return ways.map { .enough(goal: goal, opening: opening, way: $0) } + waiting
    }
    return [
      isDeliveryInsufficient && wait?.ticks != 0 ? .notEnough(goal: goal, opening: opening) : nil, wait.map { .wait(goal: goal, wait: $0) },
      remedy.map { .remedy(goal: goal, remedy: $0) },
    ].compactMap { $0 }
  }
}

extension Goal {
  /// Finds the minimal sets of steps that reach the goal once the `opening` inputs have been applied.
  ///
  /// - Parameters:
  ///   - isBroad: whether to also try other in-flight messages and queued writes if the candidate steps do not reach the goal.
  ///   - candidates: returns the steps that could reach the goal directly, given the cluster after the `opening` inputs.
  func ways(in cluster: Cluster, after opening: [Input] = [], isBroad: Bool = true, candidates: (Cluster) -> [WhyNot.Step] = { _ in [] })
    -> SearchResult
  {
    let start: Cluster = cluster.applying(opening)
    var search = DeliverySearch(start: start, steps: candidates(start), goal: self, isBroad: isBroad)
    let sets: [[WhyNot.Step]] = isReached(in: start) ? [[]] : search.run()
    let ways: [WhyNot.Solution] = sets.compactMap { steps in
      var end: Cluster = start
      var steps: [WhyNot.Step] = steps
      for position in steps.indices {
        end.complete(steps[position])
        steps[position].isSent = steps[position].message ?? 0 <= cluster.network.sentCount
      }
      return outcome(from: cluster, to: end).map { WhyNot.Solution(steps: steps, result: $0) }
    }
    return SearchResult(opening: opening, ways: ways, isComplete: search.isComplete, isDeliveryInsufficient: search.isDeliveryInsufficient)
  }

  /// Finds the minimal sets of steps that reach the goal. If there are none, checks whether waiting reaches it.
  func search(in cluster: Cluster, candidates: (Cluster) -> [WhyNot.Step] = { _ in [] }) -> SearchResult {
    var result: SearchResult = ways(in: cluster, candidates: candidates)
    if result.ways.isEmpty { result.wait = wait(in: cluster) }
    return result
  }

  func wait(in cluster: Cluster) -> WhyNot.Wait? {
    var future = Rehearsal(cluster)
    if cluster.isTooBusyToSearch { return nil }
    // Nodes without a quorum may yet learn of a configuration in which they have one.
    let mayGainQuorum: Bool = cluster.actingLeader == nil && cluster.nodes.contains { $0.uncommittedChange != nil }
    let idleTicksMax: Int = mayGainQuorum ? .max : 2 * cluster.settings.electionTicks
    guard future.wait(idleTicksMax: idleTicksMax, until: isDecided) == .reached else { return nil }
    return outcome(from: cluster, to: future.state).map { WhyNot.Wait(ticks: future.tickCount, result: $0) }
  }
}
