/// An error for a scenario line that cannot be converted to macro steps.
package struct ScheduleReadingError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file name, as given by the caller.
  package var file: String
  /// The 1-based line number.
  package var line: Int
  /// What is wrong and what was expected.
  package var problem: String

  /// A one-line message of the form `FILE:7: …; expected …`.
  package var description: String { "\(file):\(line): \(problem)" }
}
