/// Where to load a run from.
package enum RunSource: Hashable, Sendable {
  /// The name of a lesson in the course.
  case lesson(String)
  /// The name of a scenario in the course, or the path of a scenario file.
  case scenario(String)
}
