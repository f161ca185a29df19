import Simulation

/// How finely a race shows times. Whole milliseconds would hide the result within one region.
package enum RacePrecision: UInt64, Hashable, Sendable {
  // The raw value is the number of microseconds in the last digit.
  case milliseconds = 1000
  case hundredths = 10

  private static let shortLatencyMicroseconds: UInt64 = 5000

  package init(_ settings: ClusterSettings) {
    let longest = settings.latencyMatrix.joined().max() ?? settings.latencyMicroseconds
    self = longest + settings.jitterMicroseconds < Self.shortLatencyMicroseconds ? .hundredths : .milliseconds
  }

  func roundedDown(_ microseconds: UInt64) -> Int64 { Int64(microseconds - microseconds % rawValue) }

  /// Formats a time as `12 ms` or `1.25 ms`.
  package func text(_ microseconds: UInt64) -> String {
    let fraction = self == .hundredths ? ".\(microseconds / 100 % 10)\(microseconds / 10 % 10)" : ""
    return "\(microseconds / 1000)\(fraction) ms"
  }
}
