import Foundation
import Testing

/// An HTTP client on a plain socket, which sends paths and headers exactly as given.
enum RawHTTP {
  struct Reply {
    var status: Int
    var headers: [String: String]
    var body: [UInt8]

    var text: String { String(decoding: body, as: UTF8.self) }

    /// Returns nil until `bytes` holds a whole response.
    init?(_ bytes: [UInt8]) {
      guard let gap = bytes.firstRange(of: Array("\r\n\r\n".utf8)) else { return nil }
      let lines = String(decoding: bytes[..<gap.lowerBound], as: UTF8.self).components(separatedBy: "\r\n")
      status = lines[0].split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0
      headers = Dictionary(lines.dropFirst().map { $0.split(separator: ": ", maxSplits: 1) }.map { ($0[0].lowercased(), String($0[1])) }) {
        $1
      }
      body = Array(bytes[gap.upperBound...])
      if body.count < headers["content-length"].flatMap({ Int($0) }) ?? 0 { return nil }
    }
  }

  /// Returns nil if there is no response.
  static func request(_ method: String, port: Int, _ path: String, body: String = "", headers: [String] = []) async -> Reply? {
    let head = ["\(method) \(path) HTTP/1.1", "Host: 127.0.0.1:\(port)", "Content-Length: \(body.utf8.count)"] + headers
    return await onThread {
      guard let client = HostilePeer(port: port, timeoutSeconds: 20) else { return nil }
      defer { client.hangUp() }
      client.send(Array((head + ["", body]).joined(separator: "\r\n").utf8))
      return Reply(client.read { Reply($0) != nil }.bytes)
    }
  }
}

/// Runs blocking code without occupying a thread that other tests need.
func onThread<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
  await withCheckedContinuation { waiter in Thread.detachNewThread { waiter.resume(returning: body()) } }
}

/// Polls until a condition holds, and gives up after about half a minute.
func eventually(_ what: Comment, sourceLocation: SourceLocation = #_sourceLocation, _ holds: () async throws -> Bool) async throws {
  for _ in 0..<600 {
    if try await holds() { return }
    try await Task.sleep(for: .milliseconds(50))
  }
  try #require(Bool(false), what, sourceLocation: sourceLocation)
}
