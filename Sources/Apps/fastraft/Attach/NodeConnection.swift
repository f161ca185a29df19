import Platform
import RaftRecording

/// The connection to an observed node, which is reopened whenever it closes.
struct NodeConnection {
  /// What has happened since the last poll.
  enum Event {
    case nothing
    /// The handshake was sent. The node may need a while to send its state.
    case connected
    case bytes([UInt8])
    case ended(String)
  }

  private enum State {
    case waiting(until: UInt64)
    case connecting(StreamSocket)
    /// The handshake was sent, and nothing has arrived yet.
    case awaitingReply(StreamSocket)
    case streaming(StreamSocket)
  }

  /// The delay before reconnecting, in microseconds.
  private static let pause: UInt64 = 300_000
  /// The maximum number of bytes to read per poll. The rest stays in the socket buffer or, once that is full, is queued at the node.
  private static let byteCountMax = 1 << 20

  let address: HostAddress
  /// The path and options of the helper program that relays the connection over TLS, or nil if the node does not use TLS.
  private let relay: (program: String, options: [String])?
  private var state = State.waiting(until: 0)
  private var attemptCount = 0

  init(to address: HostAddress, through relay: (program: String, options: [String])?) {
    self.address = address
    self.relay = relay
  }

  mutating func poll(at now: UInt64) -> Event {
    switch state {
    case .waiting(let time):
      if now < time { return .nothing }
      defer { attemptCount += 1 }
      do { state = .connecting(try open()) } catch {
        return end(because: "\(error)", at: now)
      }
      return .nothing
    case .connecting(let socket):
      do {
        guard try socket.isConnected else { return .nothing }
        socket.send(ObserverHandshake.line)
        state = .awaitingReply(socket)
        return .connected
      } catch { return end(because: "\(error)", at: now) }
    case .awaitingReply(let socket): return take(from: socket, isFirst: true, at: now)
    case .streaming(let socket): return take(from: socket, isFirst: false, at: now)
    }
  }

  private func open() throws -> StreamSocket {
    if let relay { return try StreamSocket(through: relay.program, ["--observe", address.text] + relay.options) }
    return try StreamSocket(to: address.places[attemptCount % address.places.count])
  }

  /// Closes the connection, and reconnects after a delay.
  mutating func restart(at now: UInt64) { _ = end(because: "", at: now) }

  private mutating func take(from socket: StreamSocket, isFirst: Bool, at now: UInt64) -> Event {
    switch socket.receive(countMax: Self.byteCountMax) {
    case .nothing: return .nothing
    case .bytes(let bytes):
      if isFirst && bytes[0] != RecordingFormat.magic[0] { return end(because: Self.refusal(bytes), at: now) }
      state = .streaming(socket)
      return .bytes(bytes)
    case .ended(let reason):
      let silence = "closed the connection without a reply; expected an observer port, as printed by fastraft serve"
      return end(because: reason ?? (isFirst ? silence : "the connection was closed"), at: now)
    }
  }

  /// Returns the error message for a reply that lacks a recording's header, which means that the address is not a node's observer port.
  private static func refusal(_ bytes: [UInt8]) -> String {
    let line = String(decoding: bytes.prefix { $0 != 10 && $0 != 13 }.prefix(200), as: UTF8.self)
    return line.hasPrefix("refused: ") ? line : "not an observer port; it replied \"\(line)\""
  }

  private mutating func end(because reason: String, at now: UInt64) -> Event {
    switch state {
    case .connecting(let socket), .awaitingReply(let socket), .streaming(let socket): socket.disconnect()
    case .waiting: break
    }
    state = .waiting(until: now + Self.pause)
    return .ended(reason)
  }
}
