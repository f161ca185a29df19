/// How far a proposal has come in one lane of a race.
public struct RaceProgress: Hashable, Sendable {
  /// Whether it is committed.
  public var isCommitted: Bool
  /// How many message delays its commit took, or how many have passed; nil when no single path of messages led to the commit.
  public var delays: Int?
  /// How long its commit took, or how long it has been on its way.
  public var microseconds: UInt64
}

/// What one lane of a race has cost.
public struct RaceTraffic: Hashable, Sendable {
  /// How many messages were sent, heartbeats aside.
  public var messageCount: Int
  /// How many bytes these have.
  public var byteCount: Int
  /// How many messages the network has lost.
  public var lostCount: Int

  /// All of it in words: `41 messages, 2.1 KB, 3 lost`.
  public var text: String {
    let kilobytes = (byteCount + 50) / 100
    let size = byteCount < 1000 ? "\(byteCount) bytes" : "\(kilobytes / 10).\(kilobytes % 10) KB"
    return "\(messageCount) messages, \(size)" + (lostCount > 0 ? ", \(lostCount) lost" : "")
  }
}
