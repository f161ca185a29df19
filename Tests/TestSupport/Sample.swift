import Foundation

/// Slow tests take a small, fixed sample of their cases, unless `FASTRAFT_FULL=1` is set, as it is in `.ci/full`.
package enum Sample {
  package static let isFull: Bool = ProcessInfo.processInfo.environment["FASTRAFT_FULL"] == "1"

  package static func size(_ sample: Int, full: Int) -> Int { isFull ? full : sample }

  /// Returns `count` evenly spaced cases, or all of them in a full run.
  package static func take<Case>(_ count: Int, of cases: [Case]) -> [Case] {
    guard !isFull, count < cases.count else { return cases }
    return (0..<count).map { cases[$0 * cases.count / count] }
  }

  /// Returns the last `count` cases, or all of them in a full run.
  package static func last<Case>(_ count: Int, of cases: [Case]) -> [Case] { isFull ? cases : cases.suffix(count) }
}
