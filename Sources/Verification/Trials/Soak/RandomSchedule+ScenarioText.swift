import RandomSchedules
import Runs
import Simulation

extension RandomSchedule {
  /// Returns the schedule's inputs as the text of a scenario file.
  package func scenarioText(title: String) -> String {
    var run = Run(settings: cluster.settings)
    for input in inputs { run.apply(input) }
    return run.journalText(title: title)
  }
}
