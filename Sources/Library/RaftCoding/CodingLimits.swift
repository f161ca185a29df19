/// Limits for decoding untrusted input. Each is checked before allocating, so that a small input cannot trigger a large allocation.
public struct CodingLimits: Hashable, Sendable {
  /// The maximum size in bytes of an entry's payload, a snapshot's data or a message context.
  public var payloadBytesMax = 1 << 30
  /// The maximum number of entries in one decoded value. The same limit applies to the number of changes to self-approved entries.
  public var entriesMax = 1 << 20
  /// The maximum number of nodes in each list of a configuration.
  public var membersMax = 1 << 16
  /// The maximum number of responses in a message.
  public var responsesMax = 1 << 16
  /// The maximum nesting depth of messages within responses. Nodes produce only one level.
  public var responseDepthMax = 2

  /// Creates the default limits.
  public init() {}
}
