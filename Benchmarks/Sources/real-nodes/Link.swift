import Foundation
import Raft
import RaftCoding

/// A non-blocking connection to another node that carries length-prefixed messages. Unsent bytes are buffered.
struct Link {
  let socket: Int32
  private var incoming: [UInt8] = []
  private var outgoing: [UInt8] = []

  init(socket: Int32) {
    self.socket = socket
    _ = fcntl(socket, F_SETFL, O_NONBLOCK)
  }

  /// Whether there are bytes waiting for the socket to become writable.
  var isBlocked: Bool { !outgoing.isEmpty }

  mutating func send(_ message: Message) {
    let bytes = message.encoded()
    let count = UInt32(bytes.count)
    for shift in stride(from: 0, to: 32, by: 8) { outgoing.append(UInt8(truncatingIfNeeded: count >> shift)) }
    outgoing += bytes
  }

  /// Writes as much as the socket accepts.
  mutating func flush() {
    while !outgoing.isEmpty {
      let count = write(socket, outgoing, outgoing.count)
      if count <= 0 { return }
      outgoing.removeFirst(count)
    }
  }

  /// Returns the complete messages received so far.
  mutating func receive() throws -> [Message] {
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = read(socket, &buffer, buffer.count)
      if count <= 0 { break }
      incoming += buffer[..<count]
    }
    var messages: [Message] = []
    var start = 0
    while incoming.count - start >= 4 {
      let count = (0..<4).reduce(0) { $0 | Int(incoming[start + $1]) << ($1 * 8) }
      guard incoming.count - start - 4 >= count else { break }
      messages.append(try Message(decoding: Array(incoming[start + 4..<start + 4 + count])))
      start += 4 + count
    }
    incoming.removeFirst(start)
    return messages
  }
}
