/// An argument of a directive: `key`, `key=value` or `key=(value, value)`.
public struct DirectiveArgument: Hashable, Sendable {
  public var key: String
  /// The values after the `=`, or nil if there is no `=`.
  public var values: [String]?

  public init(key: String, values: [String]? = nil) {
    self.key = key
    self.values = values
  }
}
