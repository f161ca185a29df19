/// What another run is opened from.
enum RunSource: Sendable {
  /// A lesson that comes with the program, by its name.
  case lesson(String)
  /// A scenario, by its name or its file.
  case scenario(String)
}
