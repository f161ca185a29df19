/// An error indicating that a ``Config`` is invalid.
public struct ConfigError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The name of the invalid field.
  public var field: String
  /// The requirement that the field violates.
  public var expectation: String

  /// The field name followed by the requirement.
  public var description: String { "\(field) \(expectation)" }
}
