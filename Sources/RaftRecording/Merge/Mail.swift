import Raft

/// The messages between recorded nodes: which were sent and have not arrived.
struct Mail: Sendable {
  /// What an arrival has to do with what was sent.
  enum Arrival {
    /// It was sent before, and had not arrived.
    case sent
    /// It had arrived before.
    case again
    /// Nobody knows of its sending.
    case unknown
  }

  /// Whether payloads tell messages apart. Where some recordings have payloads and others have not, they cannot.
  let comparesPayloads: Bool
  private var underway: [UInt64: UInt32] = [:]
  private var arrived: Set<UInt64> = []

  init(comparesPayloads: Bool) { self.comparesPayloads = comparesPayloads }

  /// What tells a message from others.
  func key(of message: Message) -> UInt64 {
    var encoder = StateEncoder()
    encoder.encode(comparesPayloads ? message : Self.withoutPayloads(message))
    return encoder.fingerprint.high
  }

  /// Of an entry's payload every recording has the length.
  private static func withoutPayloads(_ message: Message) -> Message {
    var message = message
    for position in message.entries.indices { message.entries[position].data = message.entries[position].data.map { _ in 0 } }
    message.snapshot?.data = []
    return message
  }

  /// Notes that a message has left its sender.
  mutating func send(_ message: Message) { underway[key(of: message), default: 0] += 1 }

  /// Whether such a message is on its way.
  func holds(_ key: UInt64) -> Bool { underway[key] != nil }

  /// Notes that a message has arrived.
  mutating func take(_ key: UInt64) -> Arrival {
    guard let count = underway[key] else { return arrived.contains(key) ? .again : .unknown }
    underway[key] = count == 1 ? nil : count - 1
    arrived.insert(key)
    return .sent
  }
}
