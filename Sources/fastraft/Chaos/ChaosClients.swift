import RaftSimulation

/// Clients that write and read at all nodes at once, and note when each request began and ended.
///
/// They share a few keys and move on to new ones, so that requests meet each other, and the history of a key stays short enough to be judged.
struct ChaosClients {
  private struct Request {
    var operation: ClientOperation
    let exchange: HTTPExchange
  }

  private static let requestsForKey = 40
  /// Requests that overlap may have taken effect in any order, and the checker tries them.
  private static let waitingForKeyMax = 8

  /// What was done with each key. Reads are in it once they are answered.
  private(set) var history: [String: [ClientOperation]] = [:]
  private let nodes: [HostAddress]
  private let randomness: Randomness
  private let waitingCountMax: Int
  private var waiting: [Request] = []
  private var requestCount = 0
  /// Counts beginnings and ends. One thread sees them all, so this is their order in time.
  private var moment = 0

  init(count: Int, nodes: [HostAddress], seed: UInt64) {
    (waitingCountMax, self.nodes, randomness) = (count, nodes, Randomness(seed: seed))
  }

  var isIdle: Bool { waiting.isEmpty }

  /// Lets a client ask for something, if one is free.
  mutating func ask() {
    guard waiting.count < waitingCountMax else { return }
    requestCount += 1
    moment += 1
    let draw = Int(randomness.draw(.target, ordinal: UInt64(requestCount), below: UInt64(4 * nodes.count)))
    var number = requestCount / Self.requestsForKey + draw % 2
    while waiting.count(where: { $0.operation.key == "k\(number)" }) >= Self.waitingForKeyMax { number += 1 }
    let key = "k\(number)"
    let value = draw / 2 % 2 == 0 ? "v\(requestCount)" : nil
    let operation = ClientOperation(key: key, action: value.map { .write($0) } ?? .read(nil), invoked: moment, answered: nil)
    let exchange = HTTPExchange(value == nil ? "GET" : "PUT", nodes[draw / 4], "/keys/\(key)", body: value ?? "", patience: .seconds(3))
    waiting.append(Request(operation: operation, exchange: exchange))
  }

  /// Takes the answers that have come.
  mutating func listen() {
    let requests = waiting
    waiting = []
    for request in requests {
      if let outcome = request.exchange.look() { end(request.operation, outcome) } else { waiting.append(request) }
    }
  }

  private mutating func end(_ operation: ClientOperation, _ outcome: HTTPExchange.Outcome) {
    var operation = operation
    moment += 1
    switch (operation.action, outcome) {
    case (.write, .answered(200, _)), (.read, .answered(404, _)): operation.answered = moment
    case (.read, .answered(200, let value)): (operation.action, operation.answered) = (.read(value), moment)
    case (.write, _): break
    case (.read, _): return
    }
    history[operation.key, default: []].append(operation)
  }

  /// Notes what the store holds in the end, as a last read of each key. So a write that was acknowledged and lost breaks linearizability.
  mutating func finish(with values: [String: String]) {
    for key in Set(history.keys).union(values.keys) {
      history[key, default: []].append(ClientOperation(key: key, action: .read(values[key]), invoked: moment + 1, answered: moment + 2))
      history[key]?.sort { $0.invoked < $1.invoked }
    }
  }
}
