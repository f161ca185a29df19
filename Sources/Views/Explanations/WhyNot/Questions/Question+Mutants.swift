import Raft
import Runs
import Simulation

extension Question {
  /// Whether an injected bug has changed the run so far, or would change what the answer advises or predicts.
  func matters(_ mutant: Mutant, to findings: Findings, in run: Run) -> Bool {
    // Without advice, the bug may be the reason why nothing helps.
    guard let advice = WhyNot.Advice(findings.search, goal: findings.goal, in: run) else {
      return findings.status == .pending || run.isAffected(by: mutant, through: run.cursor)
    }
    // The answer may predict a campaign, but advise a safer way.
    var openings: [[Input]] = [findings.search.opening]
    for case .after(let inputs, _) in findings.stateClaims where !openings.contains(inputs) { openings.append(inputs) }
    var futures: [[Input]] = [advice.inputs]
    for opening in openings {
      var inOrder = Rehearsal(cluster)
      for input in opening { inOrder.take(input) }
      _ = inOrder.deliverEverything()
      if findings.search.ways.isEmpty { inOrder.wait(ticks: 2 * cluster.settings.electionTicks) }
      futures.append(inOrder.inputs)
    }
    return futures.contains { run.isAffected(by: mutant, through: run.cursor, then: $0) }
  }
}
