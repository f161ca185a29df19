import Runs
import Simulation

extension OnwardReport.Counterexample {
  /// A step written as a scenario command.
  package struct StepText: Hashable, Sendable {
    /// The scenario command for the step. It identifies messages by pattern rather than by number, so it stays valid if earlier events
    /// are edited.
    package var command: String
    /// The number of messages delivered immediately after the command.
    package var immediateDeliveryCount: Int

    /// Text to print after the command, such as ` and 2 immediate deliveries`. Empty if no messages were delivered.
    package var followers: String {
      switch immediateDeliveryCount {
      case 0: ""
      case 1: "   and 1 immediate delivery"
      default: "   and \(immediateDeliveryCount) immediate deliveries"
      }
    }
  }

  /// Returns the steps as scenario commands.
  ///
  /// - Parameter run: The run that the search started from. Its cursor must not have moved since.
  package func stepTexts(behind run: Run) -> [StepText] {
    var replay = run
    return steps.map { step in
      let command = step.first.map { "\(replay.stableCommand(for: $0))" } ?? ""
      for input in step { replay.apply(input) }
      return StepText(command: command, immediateDeliveryCount: step.count - 1)
    }
  }
}
