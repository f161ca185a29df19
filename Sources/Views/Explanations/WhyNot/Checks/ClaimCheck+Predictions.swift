import Raft
import Runs
import Simulation

extension ClaimCheck {
  func wouldWin(_ candidates: [NodeID], _ winner: NodeID?) -> Bool {
    let playout = Playout(cluster)
    return playout.isComplete && playout.winner(among: candidates) == winner
  }

  func enough(_ goal: Goal, _ opening: [Input], _ way: WhyNot.Solution) -> Bool {
    var end: Cluster = cluster.applying(opening)
    return way.steps.allSatisfy { end.complete($0) } && goal.isReached(in: end) && goal.outcome(from: cluster, to: end) == way.result
  }

  func notEnough(_ goal: Goal, _ opening: [Input]) -> Bool {
    var end: Cluster = cluster.applying(opening)
    end.deliverEverything()
    return !goal.isReached(in: end)
  }

  func wait(_ goal: Goal, _ wait: WhyNot.Wait) -> Bool {
    var future = Rehearsal(cluster)
    future.wait(ticks: wait.ticks)
    return goal.outcome(from: cluster, to: future.state) == wait.result
  }

  func cause(_ goal: Goal, _ faults: [Fault], _ isOnlyDelayed: Bool, _ proposer: NodeID?) -> Bool {
    var experiment = FaultExperiment(cluster, toward: goal)
    return experiment.isStalled(goal, by: faults) && isOnlyDelayed == experiment.reaches(goal)
      && proposer == cluster.latestProposingFollower
  }
}
