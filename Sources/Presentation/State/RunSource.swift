/// Where to load a run from.
enum RunSource: Sendable {
  /// The name of a built-in lesson.
  case lesson(String)
  /// The name of a built-in scenario, or the path of a scenario file.
  case scenario(String)
}
