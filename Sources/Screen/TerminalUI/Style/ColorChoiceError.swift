/// An unrecognized value for `--color`.
package struct ColorChoiceError: Error, Hashable, Sendable, CustomStringConvertible {
  package var value: String

  package var description: String {
    "--color '\(value)' is unknown; expected one of \(ColorChoice.allCases.map { $0.rawValue }.joined(separator: ", "))"
  }
}
