/// The result of applying an entry.
package enum Effect: Hashable, Sendable {
  /// The entry carries no application payload.
  case none
  /// The entry carried an opaque value, which was recorded without changing any key.
  case recorded(String)
  /// The entry stored this value under its key.
  case stored(KeyValue)
  /// The request had already been applied, so this duplicate was ignored.
  case duplicate(RequestID)
  /// The payload is not a command of this application.
  case foreign
}
