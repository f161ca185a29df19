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
    if comparesPayloads {
      encoder.encode(message)
      return encoder.fingerprint.high
    }
    for number in [
      UInt64(message.kind.rawValue), message.from.value, message.to.value, message.term.value, message.logTerm.value, message.index,
      message.commit,
      message.fastCommit, message.rejectHint, message.snapshot?.index ?? 0, message.slotSequence, UInt64(message.hintPart),
    ] { encoder.encode(number) }
    encoder.encode(message.reject)
    encoder.encode(message.context)
    for entry in message.entries {
      for number in [entry.term.value, entry.index, UInt64(entry.data.count)] { encoder.encode(number) }
      encoder.encode(entry.content)
    }
    return encoder.fingerprint.high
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
