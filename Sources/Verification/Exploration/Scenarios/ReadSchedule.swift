import Simulation

/// The result of converting a scenario to macro steps.
package enum ReadSchedule: Hashable, Sendable {
  /// The equivalent steps. The last one may violate a safety property.
  case steps([ScheduleStep])
  /// The scenario cannot be converted to macro steps, but it already violates a safety property at `line`, so no search is needed.
  case breaks(line: Int, Violation)
}
