import Raft

/// Writes trace events as JSON lines, in the log format that etcd/raft's tests use.
package struct StateTraceWriter: Hashable, Sendable {
  /// The base timestamp, in units of 100 ns. It is chosen so that the seconds always have ten digits.
  private static let epoch: UInt64 = 1_000_000_000 * ticksPerSecond
  /// The prefix of every line.
  static let lineStart = #"{"level":"debug","ts":"#
  private static let ticksPerSecond: UInt64 = 10_000_000

  private var lastTimestamp: UInt64 = 0

  package init() {}

  /// Returns the newline-terminated line for an event.
  ///
  /// Validation sorts lines by timestamp as text, so timestamps have a fixed width and strictly increase. Simultaneous events are spaced
  /// 100 ns apart to preserve their order.
  package mutating func line(_ event: TraceEvent, timeMicroseconds: UInt64) -> String {
    lastTimestamp = max(lastTimestamp + 1, Self.epoch + timeMicroseconds * 10)
    let fraction = String(lastTimestamp % Self.ticksPerSecond)
    let seconds = "\(lastTimestamp / Self.ticksPerSecond).\(String(repeating: "0", count: 7 - fraction.count))\(fraction)"
    return #"\#(Self.lineStart)\#(seconds),"caller":"\#(#fileID):\#(#line)","msg":"trace","tag":"trace","event":\#(event.json)}"# + "\n"
  }
}
