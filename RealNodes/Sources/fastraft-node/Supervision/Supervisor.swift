import Dispatch
import Platform
import Raft
import RaftRecording
import RaftServer

/// Runs a local cluster with one process for each node, and restarts those that exit.
actor Supervisor {
  private enum Event {
    case ended(NodeID, process: Int32)
    case failed(NodeError)
    case shutdown
  }

  private let cluster: LocalCluster
  private let options: [String]
  private let isNew: Bool
  private let hasMoved: Bool
  private let faults: FaultAPI?
  private var processes: [NodeID: NodeProcess] = [:]
  private var restarted: Set<NodeID> = []
  /// The active network faults. They are sent to a node again when it restarts.
  private var links: [FaultCommand.Direction: LinkFaults] = [:]
  private let events = AsyncStream.makeStream(of: Event.self)

  private var nodes: [NodeID] { cluster.nodes }

  init(cluster: LocalCluster, options: [String], isNew: Bool, hasMoved: Bool, faults: FaultAPI?) {
    self.isNew = isNew
    self.hasMoved = hasMoved
    (self.cluster, self.faults) = (cluster, faults)
    self.options = options + (faults == nil ? [] : ["--allow-faults"])
  }

  /// Runs until SIGINT, SIGTERM or SIGHUP.
  func run() async throws {
    signal(SIGPIPE, SIG_IGN)
    let signals = [SIGINT, SIGTERM, SIGHUP].map { number in
      signal(number, SIG_IGN)
      let source = DispatchSource.makeSignalSource(signal: number)
      source.setEventHandler { [events] in events.continuation.yield(.shutdown) }
      source.resume()
      return source
    }
    defer { for source in signals { source.cancel() } }
    defer { end() }
    for node in nodes { try start(node) }
    let orders = Task { await serveFaultCommands() }
    defer { orders.cancel() }
    printAddresses()
    for await event in events.stream {
      switch event {
      case .ended(let node, let number): if let process = processes[node], process.number == number { try handleExit(of: node, process) }
      case .failed(let reason): throw reason
      case .shutdown: return
      }
    }
  }

  private func printAddresses() {
    // The path is absolute, because the working directory may be a mistake. `fastraft serve` looks for this line.
    if isNew { report("founded a new, empty cluster in \(URL(filePath: cluster.directory).path)") }
    for node in nodes {
      let process: Int32 = processes[node]?.number ?? 0
      report("node \(node): process \(process), clients at http://\(address(of: node, 100)), data in \(cluster.directory(of: node))")
    }
    report(
      "try: curl -X PUT --data hello \(address(of: 1, 100))/keys/greeting; curl \(address(of: NodeID(nodes.count), 100))/keys/greeting")
    let orders = faults.map { " --faults \($0.address) --token-file \($0.token.path)" } ?? ""
    report("watch them live: fastraft attach \(nodes.map { address(of: $0, 200) }.joined(separator: " "))\(orders)")
  }

  private func handleExit(of node: NodeID, _ process: NodeProcess) throws {
    if process.isStoppedOnPurpose { return report("node \(node) ended \(process.ending); \"restart \(node)\" starts it again") }
    if let status: NodeError.Status = process.permanentFailure {
      let reason: Substring = process.lastLine.trimmingPrefix("Error: ")
      // All nodes have the same options, so one that is wrong at the first start ends the cluster.
      if status == .badOption && !restarted.contains(node) { throw NodeError("node \(node): \(reason)", status: status) }
      if processes.values.allSatisfy({ $0.permanentFailure != nil }) {
        throw NodeError("no node can run; node \(node): \(reason)", status: status)
      }
      return report("node \(node) has stopped, and stays down: \(reason)")
    }
    if process.hasFailedAtStartup {
      let ports = [0, 100, 200].map { "\(cluster.port + $0 + Int(node))" }.joined(separator: ", ")
      let words = "node \(node) (ports \(ports)) ended \(process.ending): \(process.lastLine)"
      // If this was a restart, the cluster is already running and can continue without the node.
      if restarted.contains(node) { return report("\(words). It stays down") }
      throw NodeError(words)
    }
    // Every release of `fastraft` looks for the end of this line, so it must not change.
    report("node \(node) ended \(process.ending); restarting it")
    try start(node)
  }

  private func report(_ line: String) { BackgroundOutput.standardOutput.write("\(line)\n") }

  private func address(of node: NodeID, _ distance: Int) -> String { cluster.address(of: node, distance) }

  private func start(_ node: NodeID) throws {
    let members = nodes.map { "\($0)=\(address(of: $0, 0))" }.joined(separator: ",")
    var arguments = ["--id", "\(node)", "--members", members, "--observers", address(of: node, 200)] + options
    if hasMoved && processes[node] == nil { arguments.append("--moved") }
    let process = try NodeProcess(arguments: arguments, directory: cluster.directory(of: node)) { [events] in
      events.continuation.yield(.ended(node, process: $0))
    }
    if processes.updateValue(process, forKey: node) != nil { restarted.insert(node) }
    for (link, faults) in links where link.from == node {
      for change in faults.changes { try process.send(line: "\(FaultCommand.links([link], change))") }
    }
    try process.send(line: "")
  }

  /// Stops all nodes gracefully.
  private func end() {
    for process in processes.values {
      process.pause(false)
      process.send(SIGTERM)
    }
    for process in processes.values { process.waitForEnd() }
  }
}

extension Supervisor {
  private func serveFaultCommands() async {
    guard let faults else { return }
    do { try await faults.listener(for: nodes) { try await self.execute($0) }.run() } catch {
      events.continuation.yield(.failed(NodeError("cannot accept fault commands at \(faults.address): \(error)")))
    }
  }

  private func execute(_ order: FaultCommand) throws {
    switch order {
    case .node(let node, let act): return try execute(act, at: node)
    case .links(let directions, let change):
      if let stranger = order.namedNodes.first(where: { !nodes.contains($0) }) { throw NodeError("there is no node \(stranger)") }
      for link in directions { links[link, default: LinkFaults()].apply(change) }
    case .heal: links = [:]
    }
    for process in processes.values { try process.send(line: "\(order)") }
  }

  private func execute(_ act: FaultCommand.Act, at node: NodeID) throws {
    guard let process = processes[node], process.isRunning else {
      if act == .restart { return try start(node) }
      throw NodeError("node \(node) is down; restart \(node) starts it")
    }
    switch (act, process.isPaused) {
    case (.crash, _):
      process.isStoppedOnPurpose = true
      process.send(SIGKILL)
      process.waitForEnd()
    case (.pause, false), (.resume, true): process.pause(act == .pause)
    case (_, true): throw NodeError("node \(node) is paused; resume \(node) lets it continue")
    case (.restart, false), (.resume, false): throw NodeError("node \(node) is already running")
    case (_, false):
      if act == .fail { process.isStoppedOnPurpose = true }
      try process.send(line: "\(FaultCommand.node(node, act))")
    }
  }
}
