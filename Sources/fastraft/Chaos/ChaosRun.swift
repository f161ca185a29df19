import Platform
import Raft
import RaftRecording
import RaftSimulation

/// One fault after the other on real nodes, while clients work.
struct ChaosRun {
  private struct Status: Decodable { var leader: UInt64 }

  /// How long a fault lasts, and the calm behind it: longer than an election timeout.
  private static let phase = Duration.milliseconds(1500)

  /// Where the clients ask, node by node.
  let doors: [HostAddress]
  let orders: OrderSender
  let requestsInSecond: Int
  let seed: UInt64
  var clients: ChaosClients
  var faultCounts: [ChaosFault: Int] = [:]

  /// Takes the kinds of faults in turn. Two of three go to the leader.
  mutating func disturb(for duration: Duration) throws {
    let (end, nodes) = (ContinuousClock.now + duration, Array(1...NodeID(doors.count)))
    var round = 0
    while ContinuousClock.now < end {
      let fault = ChaosFault.allCases[round % ChaosFault.allCases.count]
      let draw = Int(Randomness(seed: seed).draw(.target, subject: 1, ordinal: UInt64(round), below: UInt64(3 * nodes.count)))
      work()
      let plan = fault.orders(at: (draw % 3 == 0 ? nil : leader(askingAt: draw / 3)) ?? nodes[draw / 3], of: nodes)
      for order in plan.beginning { try orders.send(order) }
      work()
      for order in plan.end {
        // A node whose disk has failed may be down already.
        if case .node(_, .crash) = order { try? orders.send(order) } else { try orders.send(order) }
      }
      faultCounts[fault, default: 0] += 1
      round += 1
    }
    while !clients.isIdle { listen() }
  }

  private mutating func work() {
    let start = ContinuousClock.now
    var count = 0
    while ContinuousClock.now - start < Self.phase {
      // Two at a time, so that they contend.
      while .seconds(count / 2 * 2) / requestsInSecond <= ContinuousClock.now - start {
        clients.ask()
        count += 1
      }
      listen()
    }
  }

  private mutating func listen() {
    clients.listen()
    usleep(3000)
  }

  private func leader(askingAt position: Int) -> NodeID? {
    get(Status.self, "/status", at: doors[position]).flatMap { NodeID($0.leader).ifAny }
  }

  /// What each node holds, as soon as it answers.
  ///
  /// - Throws: ``Failure`` for a node that does not within a minute.
  func states() throws -> [[String: String]] {
    let deadline = ContinuousClock.now + .seconds(60)
    return try doors.map { door in
      while ContinuousClock.now < deadline {
        if let values = get([String: String].self, "/keys", at: door) { return values }
        usleep(100_000)
      }
      throw Failure.failed("\(door.text) answers no read for a minute without faults")
    }
  }

  private func get<Value: Decodable>(_ type: Value.Type, _ path: String, at door: HostAddress) -> Value? {
    guard case .answered(200, let text) = HTTPExchange("GET", door, path, patience: .seconds(6)).wait() else { return nil }
    return try? JSONDecoder().decode(type, from: Data(text.utf8))
  }
}
