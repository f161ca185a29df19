import Runs
import Simulation
import TextFormats

// A run stops at the number of events that a file may have, so that whatever is saved can be opened.
extension Session {
  /// No key and no tick of the clock adds more events than this, except by ending a job.
  private static let eventsPerStepMax: Int = 2 * InputLimits.count

  /// The simulation, if the next step could pass the limit. Otherwise nil, because keeping the run makes the step copy it.
  func simulationNearLimit(mayEndJob: Bool) -> SimulationState? {
    guard let run, !run.settings.isRecorded else { return nil }
    let isNear = run.eventCount + Self.eventsPerStepMax > preferences.eventCountMax
    return isNear || mayEndJob ? content.simulation : nil
  }

  /// Takes back a step that has passed the limit.
  mutating func stopAtLimit(returningTo before: SimulationState) -> [ScreenAction] {
    let limit = preferences.eventCountMax
    guard let count = run?.eventCount, count > max(limit, before.run.eventCount) else { return [] }
    content.simulation = before
    let text = "Stopped: a run has at most \(limit) events. :given goes on in a new run, from these logs."
    return [.rest, .endAutoplay, .showNewest, .problem(text)]
  }
}
