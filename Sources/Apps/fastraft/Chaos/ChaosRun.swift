import Platform
import Raft
import RaftRecording
import Simulation

/// Injects one fault after another into real nodes while clients read and write.
struct ChaosRun {
  struct Status: Decodable {
    var leader: UInt64
    var term: UInt64
    var commitIndex: UInt64
    var voters: [UInt64]
  }

  /// The duration of a fault, and of the quiet period after it. Longer than an election timeout.
  private static let phase: Duration = .milliseconds(1500)
  /// How long to wait for something that must eventually happen, such as a response once the faults have stopped.
  private static let timeout: Duration = .seconds(60)

  /// The client address of each node.
  let addresses: [HostAddress]
  /// The path of `fastraft-node`.
  let program: String
  /// Node N listens for its peers at this port plus N.
  let port: Int
  let directory: String
  let faultSender: FaultSender
  let requestsPerSecond: Int
  let seed: UInt64
  var clients: ChaosClients
  var counter: ChaosCounter
  var faultCounts: [ChaosFault: Int] = [:]
  /// The latest term in which a leader was seen.
  var leaderTerm: UInt64 = 0

  /// Injects each kind of fault in turn until `duration` has passed. Most faults target the leader.
  mutating func run(for duration: Duration) throws {
    let end: ContinuousClock.Instant = .now + duration
    let nodes: [NodeID] = Array(1...NodeID(addresses.count))
    var round: Int = 0
    while ContinuousClock.now < end {
      let fault: ChaosFault = ChaosFault.allCases[round % ChaosFault.allCases.count]
      let draw = Int(Randomness(seed: seed).draw(.target, subject: 1, ordinal: UInt64(round), below: UInt64(3 * nodes.count)))
      try work()
      let leader: NodeID? = findLeader(asking: draw / 3)
      let targetsLeader: Bool = fault.targetsLeader || draw % 3 != 0
      let node: NodeID = (targetsLeader ? leader : nil) ?? nodes[draw / 3]
      let plan: (start: [FaultCommand], end: [FaultCommand]) = fault.commands(at: node, of: nodes)
      for command in plan.start { try send(command) }
      switch fault {
      case .lostDirectory: try startWithoutDirectory(node)
      case .damagedLog: try startWithDamagedLog(node, round: round)
      case .copiedDirectory: try startFromCopy(node)
      case .missingFile: try startWithMissingFile(node)
      case .slowLink:
        try work()
        try send(.node(node, .restart))
        for _ in 1...3 { try work() }
      case .unreachableMember: try addUnreachableMember(besides: node)
      default: try work()
      }
      for command in plan.end {
        // A node whose disk has failed may be down already.
        if case .node(_, .crash) = command { try? send(command) } else { try send(command) }
      }
      if fault == .unreachableMember { try removeUnreachableMember() }
      faultCounts[fault, default: 0] += 1
      round += 1
    }
    let deadline: ContinuousClock.Instant = .now + Self.timeout
    while !clients.isIdle || !counter.isIdle {
      if .now > deadline { throw Failure.failed("a write got no response for a minute after the faults had stopped") }
      try poll(startsWrites: false)
    }
  }

  mutating func send(_ command: FaultCommand) throws {
    try faultSender.send(command)
    if case .node(let node, .crash) = command { clients.mark(.crash, at: Int(node)) }
    if case .node(let node, .restart) = command { clients.mark(.restart, at: Int(node)) }
  }

  private mutating func findLeader(asking position: Int) -> NodeID? {
    guard let status: Status = status(at: position), let leader: NodeID = NodeID(status.leader).ifAny else { return nil }
    if status.term > leaderTerm { clients.mark(.elected(term: status.term), at: Int(leader)) }
    leaderTerm = max(leaderTerm, status.term)
    return leader
  }

  private mutating func work() throws {
    let start: ContinuousClock.Instant = .now
    var count: Int = 0
    while ContinuousClock.now - start < Self.phase {
      // Start two requests at a time, so that they contend.
      while .seconds(count / 2 * 2) / requestsPerSecond <= ContinuousClock.now - start {
        clients.startRequest()
        count += 1
      }
      try poll(startsWrites: true)
    }
  }

  mutating func work(until isDone: () -> Bool, orFail problem: String) throws {
    let deadline: ContinuousClock.Instant = .now + Self.timeout
    repeat {
      if .now > deadline { throw Failure.failed(problem) }
      try work()
    } while !isDone()
  }

  private mutating func poll(startsWrites: Bool) throws {
    clients.poll()
    try counter.poll(startsWrites: startsWrites)
    usleep(3000)
  }

  func status(at position: Int) -> Status? {
    guard case .answered(200, let text) = HTTPExchange("GET", addresses[position], "/status", timeout: .seconds(6)).wait() else {
      return nil
    }
    return try? JSONDecoder().decode(Status.self, from: Data(text.utf8))
  }

  /// Returns each node's keys and values, as the body of its response to `GET /keys`.
  func states() throws -> [[UInt8]] { try addresses.map { Array(try get("/keys", at: $0)?.utf8 ?? "".utf8) } }

  /// Retries a read until it is answered. Returns nil for 404.
  func get(_ path: String, at address: HostAddress) throws -> String? {
    let deadline: ContinuousClock.Instant = .now + Self.timeout
    while ContinuousClock.now < deadline {
      switch HTTPExchange("GET", address, path, timeout: .seconds(6)).wait() {
      case .answered(200, let text): return text
      case .answered(404, _): return nil
      default: usleep(100_000)
      }
    }
    throw Failure.failed("\(address.text) served no read for a minute after the faults had stopped")
  }
}
