/// An unrecognized value for `--color`.
public struct ColorChoiceError: Error, Hashable, Sendable, CustomStringConvertible {
  public var value: String

  public var description: String {
    "--color '\(value)' is unknown; expected one of \(ColorChoice.allCases.map { $0.rawValue }.joined(separator: ", "))"
  }
}
