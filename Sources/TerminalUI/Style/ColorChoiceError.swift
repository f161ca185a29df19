/// An unrecognized value for `--color`.
public struct ColorChoiceError: Error, Hashable, Sendable, CustomStringConvertible {
  public var value: String

  public var description: String {
    "--color '\(value)' is unknown; accepted are \(ColorChoice.allCases.map(\.rawValue).joined(separator: ", "))"
  }
}
