import Platform
import RaftRecording

/// The way to a node that is observed: a connection, which is opened anew whenever it ends.
struct NodeConnection {
  /// What has come of it since the last look.
  enum News {
    case nothing
    case bytes([UInt8])
    case ended(String)
  }

  private enum State {
    case waiting(until: UInt64)
    case connecting(StreamSocket)
    /// The node has said nothing yet.
    case greeted(StreamSocket)
    case streaming(StreamSocket)
  }

  /// How long a connection that has ended is left alone, in microseconds.
  private static let pause: UInt64 = 300_000
  /// How much is taken at a time: what is more than that waits in the system, and then at the node.
  private static let byteCountMax = 1 << 20

  let address: HostAddress
  /// The program that makes the connection where certificates are asked for.
  private let relay: (program: String, options: [String])?
  private var state = State.waiting(until: 0)
  private var attemptCount = 0

  init(to address: HostAddress, through relay: (program: String, options: [String])?) { (self.address, self.relay) = (address, relay) }

  /// Looks what there is.
  mutating func look(at now: UInt64) -> News {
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
        socket.send(ObserverGreeting.line)
        state = .greeted(socket)
        return .nothing
      } catch { return end(because: "\(error)", at: now) }
    case .greeted(let socket): return take(from: socket, isFirst: true, at: now)
    case .streaming(let socket): return take(from: socket, isFirst: false, at: now)
    }
  }

  private func open() throws -> StreamSocket {
    if let relay { return try StreamSocket(through: relay.program, ["--observe", address.text] + relay.options) }
    return try StreamSocket(to: address.places[attemptCount % address.places.count])
  }

  /// Hangs up, and tries again after a while.
  mutating func restart(at now: UInt64) { _ = end(because: "", at: now) }

  private mutating func take(from socket: StreamSocket, isFirst: Bool, at now: UInt64) -> News {
    switch socket.receive(countMax: Self.byteCountMax) {
    case .nothing: return .nothing
    case .bytes(let bytes):
      if isFirst && bytes[0] != RecordingFormat.magic[0] { return end(because: Self.refusal(bytes), at: now) }
      state = .streaming(socket)
      return .bytes(bytes)
    case .ended(let reason):
      let silence = "hangs up without a word; expected a port for observers, as fastraft serve names them"
      return end(because: reason ?? (isFirst ? silence : "the connection to it has ended"), at: now)
    }
  }

  /// What somebody says who is no node, or refuses.
  private static func refusal(_ bytes: [UInt8]) -> String {
    let line = String(decoding: bytes.prefix { $0 != 10 && $0 != 13 }.prefix(200), as: UTF8.self)
    return line.hasPrefix("refused: ") ? line : "is no port for observers: it says \"\(line)\""
  }

  private mutating func end(because reason: String, at now: UInt64) -> News {
    switch state {
    case .connecting(let socket), .greeted(let socket), .streaming(let socket): socket.hangUp()
    case .waiting: break
    }
    state = .waiting(until: now + Self.pause)
    return .ended(reason)
  }
}
