/// A sliding window of unacknowledged append messages to a peer, limited by both count and size.
///
/// It is a ring buffer that grows on demand, since most peers never fill their window.
package struct Inflights: Sendable {
  struct Message: Hashable, Sendable {
    var index: LogIndex
    var bytes: UInt64
  }

  /// The maximum number of messages in flight.
  package let messagesMax: Int
  /// The number of in-flight bytes at which the window is full. 0 means no limit.
  package let bytesMax: UInt64
  /// The number of messages in flight.
  package private(set) var count = 0
  /// The number of payload bytes in flight.
  package private(set) var bytes: UInt64 = 0
  private var start = 0
  private var ring: [Message] = []

  /// Creates an empty window with the given limits.
  package init(messagesMax: Int, bytesMax: UInt64 = 0) {
    self.messagesMax = messagesMax
    self.bytesMax = bytesMax
  }

  /// Whether the window has no room for another message.
  package var isFull: Bool { count == messagesMax || (bytesMax != 0 && bytes >= bytesMax) }

  /// Records a sent message, given the index of its last entry and its payload size.
  ///
  /// The window must not be full, and indexes must increase. Complexity: amortized constant.
  package mutating func add(index: LogIndex, bytes: UInt64) {
    precondition(!isFull, "cannot add to a full window")
    if count == ring.count { grow() }
    ring[wrapped(start + count)] = Message(index: index, bytes: bytes)
    count += 1
    self.bytes += bytes
  }

  /// Frees the messages acknowledged up to `index`.
  package mutating func freeTo(_ index: LogIndex) {
    while count > 0 && ring[start].index <= index {
      bytes -= ring[start].bytes
      start = wrapped(start + 1)
      count -= 1
    }
    if count == 0 { start = 0 }
  }

  /// Empties the window.
  package mutating func reset() {
    start = 0
    count = 0
    bytes = 0
  }

  private func wrapped(_ position: Int) -> Int { position >= ring.count ? position - ring.count : position }

  /// Enlarges the ring buffer. The buffer is full, so the messages run from `start` to the end and then wrap around to fill the rest.
  private mutating func grow() {
    let size = Swift.min(messagesMax, Swift.max(1, ring.count * 2))
    var larger: [Message] = []
    larger.reserveCapacity(size)
    larger.append(contentsOf: ring[start...])
    larger.append(contentsOf: ring[..<start])
    larger.append(contentsOf: repeatElement(Message(index: 0, bytes: 0), count: size - ring.count))
    ring = larger
    start = 0
  }

  /// Returns the in-flight message at `offset` from the oldest.
  func message(_ offset: Int) -> Message { ring[wrapped(start + offset)] }
}

extension Inflights: Hashable {
  /// Compares the limits and the in-flight messages, ignoring the layout of the ring buffer.
  package static func == (left: Inflights, right: Inflights) -> Bool {
    left.messagesMax == right.messagesMax && left.bytesMax == right.bytesMax && left.count == right.count
      && (0..<left.count).allSatisfy { left.message($0) == right.message($0) }
  }

  /// Hashes the limits and the in-flight messages, consistent with ``==(_:_:)``.
  package func hash(into hasher: inout Hasher) {
    hasher.combine(messagesMax)
    hasher.combine(bytesMax)
    hasher.combine(count)
    for offset in 0..<count { hasher.combine(message(offset)) }
  }
}

extension Inflights {
  /// Encodes the in-flight messages, oldest first.
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(count)
    for offset in 0..<count {
      encoder.encode(message(offset).index)
      encoder.encode(message(offset).bytes)
    }
  }
}

extension Inflights: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    var messages = (0..<count).map(message)
    archive.serialize(&messages, blank: Message(index: 0, bytes: 0)) {
      $0.serialize(&$1.index)
      $0.serialize(&$1.bytes)
    }
    guard archive.isReading else { return }
    if messages.count > messagesMax { return archive.refuse("\(messages.count) messages are in flight, of at most \(messagesMax)") }
    (ring, start, count) = (messages, 0, messages.count)
    bytes = messages.reduce(0) { $0 &+ $1.bytes }
  }
}
