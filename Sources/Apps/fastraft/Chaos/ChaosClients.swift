import HistoryChecker
import Simulation

/// Concurrent clients that write and read at all nodes, and record when each request starts and ends.
///
/// They share a few keys at a time, so that requests conflict but each key's history stays short enough to check. Half of the
/// acknowledged writes are followed at once by a read at another node, because a follower can answer a write before the leader knows of
/// its commit.
struct ChaosClients {
  private struct Request {
    var operation: ClientOperation
    let number: Int
    var node: Int
    var exchange: HTTPExchange
    var retryCount: Int = 0
    var isFollowUp: Bool = false
  }

  /// An event at a node, such as a crash, timed by the clients' logical clock.
  struct NodeEvent {
    enum Kind {
      case crash
      case restart
      case elected(term: UInt64)
    }

    let clock: Int
    let node: Int
    let kind: Kind
  }

  private static let requestsPerKey: Int = 40
  /// The maximum number of concurrent requests per key. It is small because the linearizability check tries all orderings of such requests.
  private static let concurrencyPerKeyMax: Int = 8
  private static let retryCountMax: Int = 2
  /// Percent-encoded strings that are added to keys to test how nodes handle unusual characters. They include é in NFC and NFD, characters
  /// that combine with the previous or next character, the delimiters of the command language, a byte order mark, and NUL.
  private static let keyAffixes: [String] = [
    "", "%C3%A9", "e%CC%81", "%CC%81", "%D8%80", "%3D", "-", "%25(", "%7B", "%EF%BB%BF", "%00", "%3F/",
  ]
  private static let valuePrefixes: [String] = ["", "\u{301}x=", "\u{1F3FD}", "\u{E33}", "=", "\u{FEFF}", "\r\n"]

  /// The operations on each percent-encoded key. Reads are included only if they were answered.
  private(set) var history: [String: [ClientOperation]] = [:]
  private(set) var marks: [NodeEvent] = []
  /// How many of the reads that followed a write at once were answered with a value.
  private(set) var followUpCount: Int = 0
  /// Each follow-up replaces a later random read, so that the rate of requests stays the same.
  private var readsToSkip: Int = 0
  private let nodes: [HostAddress]
  private let randomness: Randomness
  private let concurrencyMax: Int
  private var pending: [Request] = []
  private var requestCount: Int = 0
  /// A logical clock that ticks when a request starts or ends. All requests run on one thread, so it reflects their real-time order.
  private var clock: Int = 0

  init(count: Int, nodes: [HostAddress], seed: UInt64) {
    concurrencyMax = count
    self.nodes = nodes
    randomness = Randomness(seed: seed)
  }

  var isIdle: Bool { pending.isEmpty }

  mutating func mark(_ kind: NodeEvent.Kind, at node: Int) { marks.append(NodeEvent(clock: clock, node: node, kind: kind)) }

  private static func key(_ number: Int) -> String {
    let affix: String = keyAffixes[number % keyAffixes.count]
    return "\(affix)k\(number / keyAffixes.count)\(affix)"
  }

  /// Starts a request, if a client is free.
  mutating func startRequest() {
    guard pending.count < concurrencyMax else { return }
    requestCount += 1
    clock += 1
    let draw = Int(randomness.draw(.target, ordinal: UInt64(requestCount), below: UInt64(4 * nodes.count)))
    let isWrite: Bool = draw / 2 % 2 == 0
    if !isWrite && readsToSkip > 0 {
      readsToSkip -= 1
      return
    }
    var number: Int = requestCount / Self.requestsPerKey + draw % 2
    while pending.count(where: { $0.operation.key == Self.key(number) }) >= Self.concurrencyPerKeyMax { number += 1 }
    let value: String = "\(Self.valuePrefixes[requestCount % Self.valuePrefixes.count])v\(requestCount)"
    let operation = ClientOperation(
      key: Self.key(number), action: isWrite ? .write(value) : .read(nil), invoked: clock, answered: nil)
    pending.append(
      Request(operation: operation, number: requestCount, node: draw / 4, exchange: send(operation, requestCount, to: draw / 4)))
  }

  /// Sends an operation to a node. Even-numbered writes carry an idempotency key, so that they can be retried.
  private func send(_ operation: ClientOperation, _ number: Int, to node: Int) -> HTTPExchange {
    guard case .write(let value) = operation.action else {
      return HTTPExchange("GET", nodes[node], "/keys/\(operation.key)", timeout: .seconds(3))
    }
    let headers: [String] = number % 2 == 0 ? ["Idempotency-Key: write-\(number)"] : []
    return HTTPExchange("PUT", nodes[node], "/keys/\(operation.key)", body: value, headers: headers, timeout: .seconds(3))
  }

  /// Collects the responses that have arrived.
  mutating func poll() {
    var requests: ArraySlice<Request> = pending[...]
    pending = []
    while var request: Request = requests.popFirst() {
      if let outcome: HTTPExchange.Outcome = request.exchange.poll() {
        let isRetried: Bool = request.operation.action.isWrite && request.number % 2 == 0 && request.retryCount < Self.retryCountMax
        guard isRetried, !outcome.isOK else {
          record(request.operation, outcome)
          if outcome.isOK && request.isFollowUp { followUpCount += 1 }
          if outcome.isOK, let read: Request = followUp(after: request) { requests.append(read) }
          continue
        }
        request.retryCount += 1
        request.node = (request.node + 1) % nodes.count
        request.exchange = send(request.operation, request.number, to: request.node)
      }
      pending.append(request)
    }
  }

  /// Returns the read at another node that follows an acknowledged request, if there is one.
  private mutating func followUp(after request: Request) -> Request? {
    let draw = Int(randomness.draw(.target, subject: 3, ordinal: UInt64(request.number), below: UInt64(2 * (nodes.count - 1))))
    guard request.operation.action.isWrite, draw % 2 == 0 else { return nil }
    clock += 1
    readsToSkip += 1
    let node: Int = (request.node + 1 + draw / 2) % nodes.count
    let read = ClientOperation(key: request.operation.key, action: .read(nil), invoked: clock, answered: nil)
    return Request(operation: read, number: request.number, node: node, exchange: send(read, request.number, to: node), isFollowUp: true)
  }

  private mutating func record(_ operation: ClientOperation, _ outcome: HTTPExchange.Outcome) {
    var operation: ClientOperation = operation
    clock += 1
    switch (operation.action, outcome) {
    case (.write, .answered(200, _)), (.read, .answered(404, _)): operation.answered = clock
    case (.read, .answered(200, let value)):
      operation.action = .read(value)
      operation.answered = clock
    case (.write, _): break
    case (.read, _): return
    }
    history[operation.key, default: []].append(operation)
  }

  /// Reads every key one last time, so that the linearizability check fails if an acknowledged write was lost.
  mutating func finish(reading read: (_ key: String) throws -> String?) rethrows {
    for key in history.keys.sorted() {
      history[key]?.append(ClientOperation(key: key, action: .read(try read(key)), invoked: clock + 1, answered: clock + 2))
      history[key]?.sort { $0.invoked < $1.invoked }
    }
  }
}

extension HTTPExchange.Outcome {
  var isOK: Bool { if case .answered(200, _) = self { true } else { false } }
}
