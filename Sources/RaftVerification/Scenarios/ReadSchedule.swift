import RaftSimulation

/// The result of converting a scenario to macro steps.
public enum ReadSchedule: Hashable, Sendable {
  /// The equivalent steps. The last one may violate a safety property.
  case steps([ScheduleStep])
  /// The scenario already violates a safety property at this line, in a way that macro steps cannot express. No search is needed.
  case breaks(line: Int, Violation)
}
