import Raft

/// A decision as a structured event, with a name and named values. Enable `Config.recordsDecisions` to make a node record decisions.
///
/// ```
/// committed fast: index 5, content 1.1.3, holders [1, 2, 3], quorum 3, voters 4
/// ```
public struct DecisionEvent: Hashable, Sendable, CustomStringConvertible {
  /// One of a decision's associated values.
  public struct Value: Hashable, Sendable {
    /// The value's label, such as `quorum`.
    public var name: String
    /// The value, formatted as text.
    public var text: String
  }

  /// The name of the `Decision` case.
  public let name: String
  /// The decision's inputs and results.
  public let values: [Value]

  /// Creates an event from a decision.
  public init(_ decision: Decision) {
    // Reflection exposes an enum case as a label and a payload, which is a tuple if there are several associated values.
    let payload = Mirror(reflecting: decision).children.first
    name = payload?.label ?? "\(decision)"
    values = payload.map { Self.values(of: $0.value) } ?? []
  }

  private static func values(of payload: Any) -> [Value] {
    let parts = Mirror(reflecting: payload)
    guard parts.displayStyle == .tuple else { return [Value(name: "value", text: "\(payload)")] }
    return parts.children.map { Value(name: $0.label ?? "value", text: "\($0.value)") }
  }

  /// The name and values on one line.
  public var description: String {
    let words = name.reduce(into: "") { $0 += $1.isUppercase ? " \($1.lowercased())" : "\($1)" }
    return values.isEmpty ? words : "\(words): " + values.map { "\($0.name) \($0.text)" }.joined(separator: ", ")
  }
}
