import Foundation

/// A blocking client that sends arbitrary bytes to a loopback port.
struct HostilePeer {
  private let socket = LoopbackSocket()

  /// - Returns: nil if the connection is refused.
  init?(port: Int, timeoutSeconds: Int = 3) {
    guard socket.connects(to: port) else {
      socket.hangUp()
      return nil
    }
    var timeout = timeval(tv_sec: timeoutSeconds, tv_usec: 0)
    setsockopt(socket.descriptor, SOL_SOCKET, SO_RCVTIMEO, &timeout, socklen_t(MemoryLayout<timeval>.size))
  }

  /// - Returns: false once the other side has reset the connection.
  @discardableResult func send(_ bytes: [UInt8]) -> Bool {
    #if canImport(Darwin)
      Foundation.send(socket.descriptor, bytes, bytes.count, 0) >= 0
    #else
      Foundation.send(socket.descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL)) >= 0
    #endif
  }

  /// Sends bytes with a length prefix.
  func sendFrame(_ bytes: [UInt8]) { send(Self.frame(bytes)) }

  static func frame(_ bytes: [UInt8]) -> [UInt8] { (0..<4).map { UInt8(truncatingIfNeeded: bytes.count >> (24 - 8 * $0)) } + bytes }

  /// Reads until `isComplete` holds, the connection closes, or the timeout passes.
  func read(until isComplete: ([UInt8]) -> Bool = { _ in false }) -> (bytes: [UInt8], isClosed: Bool) {
    var (bytes, buffer): ([UInt8], [UInt8]) = ([], [UInt8](repeating: 0, count: 1 << 16))
    while !isComplete(bytes) {
      let count = recv(socket.descriptor, &buffer, buffer.count, 0)
      if count < 0 && errno == EINTR { continue }
      if count <= 0 { return (bytes, count == 0 || errno == ECONNRESET) }
      bytes += buffer[..<count]
    }
    return (bytes, false)
  }

  /// Returns the frame that the node sends before it closes the connection, or nil if the connection stays open.
  func closingReason() -> String? {
    let (bytes, isClosed) = read()
    return isClosed ? String(decoding: bytes.dropFirst(4), as: UTF8.self) : nil
  }

  func closeOutput() { shutdown(socket.descriptor, Int32(SHUT_WR)) }

  func hangUp() { socket.hangUp() }
}
