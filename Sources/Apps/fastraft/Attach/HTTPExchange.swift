import Platform

/// One non-blocking HTTP request with a small body. One thread can poll many of them.
final class HTTPExchange {
  enum Outcome {
    /// A response arrived. `text` is its body without the final newline.
    case answered(status: Int, text: String)
    /// There was no response. The node may still have received the request.
    case failed(String)
  }

  private static let responseByteCountMax: Int = 64 << 20

  /// The response's `ETag`, once it has arrived.
  private(set) var etag: String?
  private var socket: StreamSocket?
  private var places: ArraySlice<HostAddress.Place>
  private var request: [UInt8]?
  private var response: [UInt8] = []
  private let deadline: ContinuousClock.Instant

  init(_ method: String, _ address: HostAddress, _ path: String, body: String = "", headers: [String] = [], timeout: Duration) {
    let head: [String] = ["\(method) \(path) HTTP/1.1", "Host: \(address.text)", "Content-Length: \(body.utf8.count)"] + headers
    request = Array((head + ["", body]).joined(separator: "\r\n").utf8)
    places = address.places[...]
    deadline = .now + timeout
  }

  deinit { socket?.disconnect() }

  func wait() -> Outcome {
    while true {
      if let outcome: Outcome = poll() { return outcome }
      usleep(1000)
    }
  }

  /// The outcome, or nil while the request is pending.
  func poll() -> Outcome? {
    do { try sendRequest() } catch {
      socket?.disconnect()
      socket = nil
      return places.isEmpty ? .failed("\(error)") : nil
    }
    switch request == nil ? socket?.receive(countMax: 1 << 16) : nil {
    case .bytes(let bytes): response += bytes
    case .ended(let reason): return .failed(reason ?? "closed the connection without a response")
    case .nothing, nil: break
    }
    return parse() ?? (ContinuousClock.now > deadline || response.count > Self.responseByteCountMax ? .failed("timed out") : nil)
  }

  private func sendRequest() throws {
    guard let bytes: [UInt8] = request else { return }
    if socket == nil, let place: HostAddress.Place = places.popFirst() { socket = try StreamSocket(to: place) }
    guard let socket, try socket.isConnected else { return }
    socket.send(bytes)
    request = nil
  }

  /// Parses the bytes received so far. Returns nil if the response is still incomplete.
  private func parse() -> Outcome? {
    guard let gap: Range<Int> = response.firstRange(of: Array("\r\n\r\n".utf8)) else { return nil }
    let words: [Substring] = String(decoding: response[..<gap.lowerBound], as: UTF8.self).lowercased().split(whereSeparator: \.isWhitespace)
    func header(_ name: String) -> String? { words.drop { $0 != "\(name):" }.dropFirst().first.map(String.init) }
    guard let status: Int = words.dropFirst().first.flatMap({ Int($0) }), let length: Int = header("content-length").flatMap({ Int($0) })
    else { return .failed("sent an invalid HTTP response") }
    let body: ArraySlice<UInt8> = response[gap.upperBound...]
    if body.count < length { return nil }
    etag = header("etag")
    return .answered(status: status, text: String(decoding: body.dropLast(body.last == UInt8(ascii: "\n") ? 1 : 0), as: UTF8.self))
  }
}
