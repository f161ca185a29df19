import Raft
import TextFormats

/// Rewrites node IDs in a message from the Raft core as display names: `node 3` becomes `S3`.
package func withNodeNames(_ reason: String) -> String {
  ScalarScanner.replacing(in: reason) { $0.take("node ") ? $0.takeDigits().map { "S\($0)" } : nil }
}

/// Formats a range of log indexes as `6–8`, or as `6` if it has only one index.
package func indexes(_ first: LogIndex, _ last: LogIndex) -> String { first >= last ? "\(first)" : "\(first)–\(last)" }

/// Formats a duration: `25 ms`, `2.5 ms`.
package func milliseconds(_ microseconds: UInt64) -> String {
  let rest = microseconds % 1000
  if rest == 0 { return "\(microseconds / 1000) ms" }
  let digits = String(1000 + rest).dropFirst()
  return "\(microseconds / 1000).\(digits.prefix(digits.count - digits.reversed().prefix { $0 == "0" }.count)) ms"
}
