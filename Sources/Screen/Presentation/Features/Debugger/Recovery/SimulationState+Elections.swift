import Raft
import Runs
import Simulation

extension SimulationState {
  /// Runs commands as one action, and opens the verdict if a candidate wins.
  mutating func performStaged(_ commands: [String]) -> [ScreenAction] {
    let start = run.cursor
    let actions = perform(commands.joined(separator: "  :")) { run throws(CommandFailure) in
      // If a command fails, the earlier ones must not have happened either.
      var staged = run
      var result = PerformResult()
      for command in commands { result = try staged.perform(line: command) }
      if staged.branch != run.branch { result.note = (result.note ?? "") + "; on a new branch" }
      run = staged
      return result
    }
    return [.pause] + actions + Self.openingVerdict(in: run, ifWonAfter: start)
  }

  static func openingVerdict(in run: Run, ifWonAfter start: Int) -> [ScreenAction] {
    let isWon = run.cluster.elections.elections.contains { election in
      if case .won(let event) = election.outcome { event > start } else { false }
    }
    return isWon ? [.pause, .open(RecoveryOverlay(latestIn: run))] : []
  }
}
