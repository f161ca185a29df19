import Raft

/// Tracks the messages in flight between recorded nodes.
struct InFlightMessages: Sendable {
  /// The result of matching a received message against the sent messages.
  enum Arrival {
    /// The message was recorded as sent and was still in flight.
    case sent
    /// The message is a duplicate of one already received.
    case again
    /// There is no record of the message being sent.
    case unknown
  }

  /// Whether payloads are compared when matching messages. False if some recordings store payload hashes and others store the payloads.
  let comparesPayloads: Bool
  /// Whether to bound memory use, as live streams require. If so, very old sends are forgotten, and a duplicate delivery is reported as
  /// `Arrival.unknown`.
  private let isBounded: Bool
  private var sentCounts: [UInt64: UInt32] = [:]
  /// The previous generation of `sentCounts`, used only when memory is bounded. It is discarded the next time `sentCounts` fills up.
  private var older: [UInt64: UInt32] = [:]
  private var arrived: Set<UInt64> = []

  private static let generationSize: Int = 1 << 16

  init(comparesPayloads: Bool, isBounded: Bool) { (self.comparesPayloads, self.isBounded) = (comparesPayloads, isBounded) }

  /// Returns a fingerprint that identifies the message, also in the recording of an older node, which drops the fields it does not know.
  func key(of message: Message) -> UInt64 {
    let message: Message = message.withoutNewerFields
    var encoder = StateEncoder()
    encoder.encode(comparesPayloads ? message : Self.withoutPayloads(message))
    return encoder.fingerprint.high
  }

  /// Zeroes entry payloads but keeps their lengths, which are present in every recording.
  private static func withoutPayloads(_ message: Message) -> Message {
    var message = message
    for position in message.entries.indices { message.entries[position].data = message.entries[position].data.map { _ in 0 } }
    for position in message.entries.indices { message.entries[position].payloadDigest = 0 }
    message.snapshot?.data = []
    return message
  }

  /// Registers a sent message.
  mutating func send(_ message: Message) {
    if isBounded && sentCounts.count >= Self.generationSize { (older, sentCounts) = (sentCounts, [:]) }
    sentCounts[key(of: message), default: 0] += 1
  }

  /// Returns whether a message with this key is in flight.
  func holds(_ key: UInt64) -> Bool { sentCounts[key] != nil || older[key] != nil }

  /// Registers a received message and matches it to a send.
  mutating func take(_ key: UInt64) -> Arrival {
    if let count: UInt32 = older[key] {
      older[key] = count == 1 ? nil : count - 1
      return .sent
    }
    guard let count = sentCounts[key] else { return arrived.contains(key) ? .again : .unknown }
    sentCounts[key] = count == 1 ? nil : count - 1
    if !isBounded { arrived.insert(key) }
    return .sent
  }
}
