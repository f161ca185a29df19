/// An error for a scenario line that cannot be converted to macro steps.
public struct ScheduleReadingError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file name, as given by the caller.
  public var file: String
  /// The 1-based line number.
  public var line: Int
  /// What is wrong and what was expected.
  public var problem: String

  /// A one-line message of the form `FILE:7: …; expected …`.
  public var description: String { "\(file):\(line): \(problem)" }
}
