/// Clients that increment one counter by compare-and-swap, which checks conditional writes and idempotency keys.
///
/// Each write is retried until its outcome is known. A successful write is then sent once more, to test that the cluster deduplicates it.
/// The counter must end up equal to the number of successful writes.
struct ChaosCounter {
  private struct Write {
    let value: Int
    let headers: [String]
    var hasSucceeded: Bool = false
  }

  private struct Client {
    var write: Write?
    var exchange: HTTPExchange?
    var resumesAt: ContinuousClock.Instant = .now
  }

  static let key: String = "counter"
  private static let pause: Duration = .milliseconds(100)

  private(set) var successCount: Int = 0
  private(set) var conflictCount: Int = 0
  private let nodes: [HostAddress]
  private var clients: [Client] = [Client(), Client(), Client()]
  private var requestCount: Int = 0

  init(nodes: [HostAddress]) { self.nodes = nodes }

  var isIdle: Bool { clients.allSatisfy { $0.write == nil } }

  /// Advances every client. If `startsWrites` is false, clients only finish the writes that they have begun.
  ///
  /// - Throws: ``Failure`` if a repeated write is not deduplicated.
  mutating func poll(startsWrites: Bool) throws {
    for position in clients.indices {
      var client: Client = clients[position]
      if let exchange: HTTPExchange = client.exchange {
        guard let outcome: HTTPExchange.Outcome = exchange.poll() else { continue }
        if let write: Write = client.write {
          client.write = try next(after: write, outcome)
        } else if startsWrites {
          client.write = increment(after: outcome, etag: exchange.etag)
        }
        client.exchange = nil
        client.resumesAt = .now + Self.pause
      } else if .now >= client.resumesAt {
        requestCount += 1
        client.exchange = HTTPExchange(
          client.write == nil ? "GET" : "PUT", nodes[requestCount % nodes.count], "/keys/\(Self.key)",
          body: client.write.map { "\($0.value)" } ?? "", headers: client.write?.headers ?? [], timeout: .seconds(3))
      }
      clients[position] = client
    }
  }

  private mutating func increment(after read: HTTPExchange.Outcome, etag: String?) -> Write? {
    requestCount += 1
    let id: String = "Idempotency-Key: increment-\(requestCount)"
    if case .answered(404, _) = read { return Write(value: 1, headers: [id, "If-None-Match: *"]) }
    guard case .answered(200, let text) = read, let value = Int(text), let etag else { return nil }
    return Write(value: value + 1, headers: [id, "If-Match: \(etag)"])
  }

  private mutating func next(after write: Write, _ outcome: HTTPExchange.Outcome) throws -> Write? {
    switch (outcome, write.hasSucceeded) {
    case (.answered(200, _), true): return nil
    case (.answered(200, _), false):
      successCount += 1
      return Write(value: write.value, headers: write.headers, hasSucceeded: true)
    case (.answered(412, _), true): throw Failure.failed("a repeated write was not recognized by its idempotency key")
    case (.answered(412, _), false):
      conflictCount += 1
      return nil
    default: return write
    }
  }
}
