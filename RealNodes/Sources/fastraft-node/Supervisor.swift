import Dispatch
import Foundation
import Raft
import RaftRecording

/// Starts the nodes of a cluster on this machine, each a process with a directory of its own, and starts again those that end by themselves.
actor Supervisor {
  /// What there is to see to.
  private enum Event {
    case ended(NodeID, process: Int32)
    case failed(Refusal)
    case asked
  }

  private let nodes: [NodeID]
  private let port: Int
  private let directory: String
  private let options: [String]
  private let door: OrderDoor?
  private var processes: [NodeID: NodeProcess] = [:]
  private var restarted: Set<NodeID> = []
  /// The faults of the network, which outlast a process.
  private var links: [ClusterOrder.Direction: LinkFaults] = [:]
  private let events = AsyncStream.makeStream(of: Event.self)

  init(nodeCount: Int, port: Int, directory: String, options: [String], door: OrderDoor?) {
    (nodes, self.port, self.directory, self.door) = (Array(1...NodeID(nodeCount)), port, directory, door)
    self.options = options + (door == nil ? [] : ["--allow-faults"])
  }

  /// Runs until it is asked to end.
  func run() async throws {
    signal(SIGPIPE, SIG_IGN)
    let signals = [SIGINT, SIGTERM, SIGHUP].map { number in
      signal(number, SIG_IGN)
      let source = DispatchSource.makeSignalSource(signal: number)
      source.setEventHandler { [events] in events.continuation.yield(.asked) }
      source.resume()
      return source
    }
    defer { for source in signals { source.cancel() } }
    defer { end() }
    for node in nodes { try start(node) }
    let orders = Task { await takeOrders() }
    defer { orders.cancel() }
    introduce()
    for await event in events.stream {
      switch event {
      case .ended(let node, let number): if let process = processes[node], process.number == number { try noteEnd(of: node, process) }
      case .failed(let reason): throw reason
      case .asked: return
      }
    }
  }

  private func introduce() {
    for node in nodes {
      tell(
        "node \(node): process \(processes[node]?.number ?? 0), clients at http://\(address(of: node, 100)), data in \(directory)/\(node)")
    }
    tell("try: curl -X PUT --data hello \(address(of: 1, 100))/keys/greeting; curl \(address(of: NodeID(nodes.count), 100))/keys/greeting")
    let orders = door.map { " --orders \($0.address) --token-file \($0.token.path)" } ?? ""
    tell("watch them live: fastraft attach \(nodes.map { address(of: $0, 200) }.joined(separator: " "))\(orders)")
  }

  private func noteEnd(of node: NodeID, _ process: NodeProcess) throws {
    if process.isDoomed { return tell("node \(node) has ended \(process.ending), and waits for the order restart \(node)") }
    if process.hasGivenUpAtOnce {
      let ports = [0, 100, 200].map { "\(port + $0 + Int(node))" }.joined(separator: ", ")
      let words = "node \(node), with the ports \(ports), has ended \(process.ending): \(process.lastLine)"
      // A cluster that has run goes on without it.
      if restarted.contains(node) { return tell("\(words). It stays down") }
      throw Refusal(words)
    }
    tell("node \(node) has ended \(process.ending), and is started again")
    try start(node)
  }

  /// Says something at once, also where nobody sits in front of it.
  private func tell(_ line: String) { try? FileHandle.standardOutput.write(contentsOf: Data("\(line)\n".utf8)) }

  private func address(of node: NodeID, _ distance: Int) -> String { "127.0.0.1:\(port + distance + Int(node))" }

  private func start(_ node: NodeID) throws {
    let members = nodes.map { "\($0)=\(address(of: $0, 0))" }.joined(separator: ",")
    let arguments = ["--id", "\(node)", "--members", members, "--observers", address(of: node, 200)] + options
    let process = try NodeProcess(arguments: arguments, directory: "\(directory)/\(node)") { [events] in
      events.continuation.yield(.ended(node, process: $0))
    }
    if processes.updateValue(process, forKey: node) != nil { restarted.insert(node) }
    for (link, faults) in links where link.from == node {
      for change in faults.changes { try process.tell("\(ClusterOrder.links([link], change))") }
    }
    try process.tell("")
  }

  /// Asks all nodes to end, so that a leader hands over.
  private func end() {
    for process in processes.values {
      process.pause(false)
      process.send(SIGTERM)
    }
    for process in processes.values { process.waitForEnd() }
  }
}

extension Supervisor {
  private func takeOrders() async {
    guard let door else { return }
    do { try await door.listener(for: nodes) { try await self.obey($0) }.run() } catch {
      events.continuation.yield(.failed(Refusal("no orders can be taken at \(door.address): \(error)")))
    }
  }

  private func obey(_ order: ClusterOrder) throws {
    switch order {
    case .node(let node, let act): return try obey(act, at: node)
    case .links(let directions, let change):
      if let stranger = order.namedNodes.first(where: { !nodes.contains($0) }) { throw Refusal("there is no node \(stranger)") }
      for link in directions { links[link, default: LinkFaults()].apply(change) }
    case .heal: links = [:]
    }
    for process in processes.values { try process.tell("\(order)") }
  }

  private func obey(_ act: ClusterOrder.Act, at node: NodeID) throws {
    guard let process = processes[node], process.isRunning else {
      if act == .restart { return try start(node) }
      throw Refusal("node \(node) is down; restart \(node) starts it")
    }
    switch (act, process.isPaused) {
    case (.crash, _):
      process.isDoomed = true
      process.send(SIGKILL)
      process.waitForEnd()
    case (.pause, false), (.resume, true): process.pause(act == .pause)
    case (_, true): throw Refusal("node \(node) is paused; resume \(node) lets it continue")
    case (.restart, false), (.resume, false): throw Refusal("node \(node) runs already")
    case (_, false):
      if act == .fail { process.isDoomed = true }
      try process.tell("\(ClusterOrder.node(node, act))")
    }
  }
}
