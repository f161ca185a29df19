/// The result of applying an entry.
public enum Effect: Hashable, Sendable {
  /// The entry carries no application payload.
  case none
  /// An opaque value was recorded.
  case recorded(String)
  /// A key was written.
  case stored(KeyValue)
  /// The request had already been applied, so this duplicate was ignored.
  case duplicate(RequestID)
  /// The payload is not a command of this application.
  case foreign
}
