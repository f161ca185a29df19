import Simulation

extension Violation {
  private static let plainNames: [String: String] = [
    "one-leader": "two leaders in one term", "one-vote": "two votes in one term", "log-matching": "logs that do not match",
    "leader-append-only": "a leader rewrote its log", "leader-completeness": "a committed entry is lost",
    "one-value": "two values at one index", "one-index": "one value at two indexes", "content-identity": "two values with one ID",
    "frontiers": "a commit was taken back", "applied-bounds": "applied before its commit",
    "applied-agree": "nodes applied different entries",
    "exactly-once": "a request took effect twice", "durable-promises": "sent before it was on disk",
    "durable-applies": "applied before it was on disk", "no-halt": "a node halted", "linearizable": "a read got a wrong value",
  ]

  /// What the screen calls it. Only scenarios and exported data use the name of its checker.
  package var plainName: String { Self.plainName(ofChecker: checker) }

  static func plainName(ofChecker checker: String) -> String { plainNames[checker] ?? checker }
}
