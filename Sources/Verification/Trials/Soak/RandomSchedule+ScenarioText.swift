import RaftSchedules
import RaftSession
import RaftSimulation

extension RandomSchedule {
  /// Returns the schedule's inputs as the text of a scenario file.
  public func scenarioText(title: String) -> String {
    var run = Run(settings: cluster.settings)
    for input in inputs { run.apply(input) }
    return run.journalText(title: title)
  }
}
