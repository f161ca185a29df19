import Platform

/// A non-blocking TCP socket.
struct StreamSocket {
  enum Outcome {
    /// No data has arrived yet.
    case nothing
    case bytes([UInt8])
    /// The connection was closed, with the system's reason if there is one.
    case ended(String?)
  }

  #if canImport(Darwin)
    static let kind = SOCK_STREAM
    private static let flags: Int32 = 0

    private static func suppressSIGPIPE(_ descriptor: Int32) {
      var isOn: Int32 = 1
      setsockopt(descriptor, SOL_SOCKET, SO_NOSIGPIPE, &isOn, socklen_t(MemoryLayout<Int32>.size))
    }
  #else
    #if canImport(Glibc)
      static let kind = Int32(SOCK_STREAM.rawValue)
    #else
      static let kind = Int32(SOCK_STREAM)
    #endif
    private static let flags = Int32(MSG_NOSIGNAL)

    /// Does nothing: on this platform, sending with `MSG_NOSIGNAL` suppresses SIGPIPE.
    private static func suppressSIGPIPE(_ descriptor: Int32) {}
  #endif

  private let descriptor: Int32
  /// The child process that relays a TLS connection, or nil for a direct connection.
  private let relay: Subprogram?

  /// Starts connecting.
  ///
  /// - Throws: ``Failure`` with the system's reason.
  init(to place: HostAddress.Place) throws {
    relay = nil
    descriptor = socket(place.family, Self.kind, 0)
    guard descriptor >= 0 else { throw Failure.unusable(Self.reason(errno)) }
    _ = fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK)
    _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
    Self.suppressSIGPIPE(descriptor)
    let descriptor = descriptor
    let status = place.bytes.withUnsafeBytes { bytes in
      connect(descriptor, bytes.assumingMemoryBound(to: sockaddr.self).baseAddress, socklen_t(bytes.count))
    }
    if status != 0 && errno != EINPROGRESS {
      let reason = Self.reason(errno)
      close(descriptor)
      throw Failure.unusable(reason)
    }
  }

  /// Starts connecting through a relay process.
  ///
  /// - Throws: ``Failure`` with the system's reason.
  init(through program: String, _ options: [String]) throws {
    var ends: [Int32] = [0, 0]
    guard socketpair(AF_UNIX, Self.kind, 0, &ends) == 0 else { throw Failure.unusable(Self.reason(errno)) }
    // Discard the relay's standard error, which would corrupt the screen.
    let nowhere = Platform.open("/dev/null", O_WRONLY)
    defer { for file in [ends[1], nowhere] { close(file) } }
    for file in ends + [nowhere] { _ = fcntl(file, F_SETFD, FD_CLOEXEC) }
    _ = fcntl(ends[0], F_SETFL, O_NONBLOCK)
    Self.suppressSIGPIPE(ends[0])
    descriptor = ends[0]
    relay = try Subprogram(program, options, files: [ends[1], ends[1], nowhere])
  }

  /// Whether the connection is established.
  ///
  /// - Throws: ``Failure`` if connecting has failed.
  var isConnected: Bool {
    get throws {
      var state = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
      guard poll(&state, 1, 0) > 0 else { return false }
      var error = Int32(0)
      var size = socklen_t(MemoryLayout<Int32>.size)
      getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &size)
      if error != 0 { throw Failure.unusable(Self.reason(error)) }
      return true
    }
  }

  /// Sends a few bytes, which must fit in the socket's buffer.
  func send(_ bytes: [UInt8]) { _ = Platform.send(descriptor, bytes, bytes.count, Self.flags) }

  /// Reads up to `countMax` available bytes.
  func receive(countMax: Int) -> Outcome {
    var count = 0
    var error = Int32(0)
    let descriptor = descriptor
    let bytes = [UInt8](unsafeUninitializedCapacity: countMax) { buffer, filled in
      count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
      error = errno
      filled = max(count, 0)
    }
    if count > 0 { return .bytes(bytes) }
    if count == 0 { return .ended(nil) }
    return [EAGAIN, EWOULDBLOCK, EINTR].contains(error) ? .nothing : .ended(Self.reason(error))
  }

  func disconnect() {
    close(descriptor)
    relay?.terminate()
  }

  private static func reason(_ error: Int32) -> String { String(cString: strerror(error)) }
}
