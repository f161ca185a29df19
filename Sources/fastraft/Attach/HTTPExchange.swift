import Platform

/// A short request to a node, and its answer. It never makes anybody wait, so that one thread can have many.
final class HTTPExchange {
  /// What has come of it.
  enum Outcome {
    case answered(status: Int, text: String)
    /// There is no answer, for this reason. The node may have got the request all the same.
    case failed(String)
  }

  private static let answerByteCountMax = 64 << 20

  private var socket: StreamSocket?
  private var places: ArraySlice<HostAddress.Place>
  private var request: [UInt8]?
  private var answer: [UInt8] = []
  private let deadline: ContinuousClock.Instant

  init(_ method: String, _ address: HostAddress, _ path: String, body: String = "", token: String? = nil, patience: Duration) {
    let headers = ["Host: \(address.text)", "Content-Length: \(body.utf8.count)"] + (token.map { ["Authorization: Bearer \($0)"] } ?? [])
    request = Array((["\(method) \(path) HTTP/1.1"] + headers + ["", body]).joined(separator: "\r\n").utf8)
    (places, deadline) = (address.places[...], .now + patience)
  }

  deinit { socket?.hangUp() }

  /// Waits for the outcome.
  func wait() -> Outcome {
    while true {
      if let outcome = look() { return outcome }
      usleep(1000)
    }
  }

  /// Looks what there is; nil while it is too early to say.
  func look() -> Outcome? {
    do { try sendRequest() } catch {
      socket?.hangUp()
      socket = nil
      return places.isEmpty ? .failed("\(error)") : nil
    }
    switch request == nil ? socket?.receive(countMax: 1 << 16) : nil {
    case .bytes(let bytes): answer += bytes
    case .ended(let reason): return .failed(reason ?? "hangs up without an answer")
    case .nothing, nil: break
    }
    return whole ?? (ContinuousClock.now > deadline || answer.count > Self.answerByteCountMax ? .failed("does not answer in time") : nil)
  }

  private func sendRequest() throws {
    guard let bytes = request else { return }
    if socket == nil, let place = places.popFirst() { socket = try StreamSocket(to: place) }
    guard let socket, try socket.isConnected else { return }
    socket.send(bytes)
    request = nil
  }

  /// The answer, once all of it has come.
  private var whole: Outcome? {
    guard let gap = answer.firstRange(of: Array("\r\n\r\n".utf8)) else { return nil }
    let words = String(decoding: answer[..<gap.lowerBound], as: UTF8.self).lowercased().split(whereSeparator: \.isWhitespace)
    guard let status = words.dropFirst().first.flatMap({ Int($0) }),
      let length = words.drop(while: { $0 != "content-length:" }).dropFirst().first.flatMap({ Int($0) })
    else { return .failed("does not answer as a node does") }
    let body = answer[gap.upperBound...]
    if body.count < length { return nil }
    return .answered(status: status, text: String(decoding: body.dropLast(body.last == UInt8(ascii: "\n") ? 1 : 0), as: UTF8.self))
  }
}
