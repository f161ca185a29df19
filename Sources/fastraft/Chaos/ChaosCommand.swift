import ArgumentParser
import Platform
import RaftRecording
import RaftSimulation
import TerminalUI

/// `fastraft chaos`: what the soak does to simulated nodes, done to real ones.
struct ChaosCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "chaos",
    abstract: "Run real nodes under faults while clients write and read, and check what the clients saw.",
    discussion: """
      Processes are killed and paused, links are cut, and disks stall and fail. In the end all nodes must hold the same, the answers to the \
      clients must be linearizable, and the recordings must agree with the protocol. fastraft open shows the recordings afterwards.

      Exit status: 0 all holds; 1 something failed; 2 the nodes cannot run; 64 a bad argument.
      """)

  @Option(name: .long, help: ArgumentHelp("How many nodes, 2 to 9.", valueName: "count"))
  var nodes = 3

  @Option(name: .long, help: ArgumentHelp("For how long there are faults.", valueName: "seconds"))
  var time = 60

  @Option(name: .long, help: ArgumentHelp("How many requests the clients make in a second, at most.", valueName: "count"))
  var rate = 100

  @Option(name: .long, help: ArgumentHelp("What faults and requests are drawn from.", valueName: "number"))
  var seed: UInt64 = 1

  @Flag(name: .long, help: "Classic Raft: the fast track is off.")
  var classic = false

  @Option(name: .long, help: ArgumentHelp("A new directory for the data.", valueName: "directory"))
  var data = "fastraft-chaos"

  @Option(name: .long, help: ArgumentHelp("The nodes use ports up to 300 behind this one.", valueName: "number"))
  var port = 7500

  func validate() throws {
    for (name, value, range) in [
      ("nodes", nodes, 2...9), ("time", time, 1...1_000_000), ("rate", rate, 1...10_000), ("port", port, 1...65_000),
    ] {
      if range.contains(value) { continue }
      throw ValidationError("--\(name) \(value): expected a number from \(range.lowerBound) to \(range.upperBound)")
    }
  }

  func run() throws {
    let program = try NeighbourProgram.path(for: "chaos")
    if SystemFile.isDirectory(data) != nil { throw Failure.unusable("\(data): exists already; expected a new directory for --data") }
    let (chaos, states) = try disturb(program)
    for fault in ChaosFault.allCases { try print(chaos.faultCounts[fault] ?? 0, "× \(fault.rawValue)") }
    try judge(chaos.clients, states)
    let recordings: [Recording]
    do throws(UnusableRecordings) { recordings = try Recording.load([data]) } catch { throw Failure.failed(error.description) }
    try RecordingCheck(recordings: recordings).run(json: false)
  }

  private func disturb(_ program: String) throws -> (ChaosRun, states: [[String: String]]) {
    // A short log, so that nodes that were away get snapshots.
    let options = ["--nodes", "\(nodes)", "--port", "\(port)", "--data=\(data)", "--allow-faults", "--log-bytes", "16384"]
    let cluster = try ServedCluster(program: program, options: options + (classic ? ["--classic"] : []))
    defer { cluster.end() }
    _ = try cluster.addresses()
    guard let orders = try cluster.orders() else { throw Failure.unusable("\(program) takes no orders; expected one of this version") }
    let doors = try (1...nodes).map { try HostAddress("127.0.0.1:\(port + 100 + $0)") }
    var chaos = ChaosRun(
      doors: doors, orders: orders, requestsInSecond: rate, seed: seed, clients: ChaosClients(count: 64, nodes: doors, seed: seed))
    do {
      // The token shows that these are our nodes, before anything is written to them.
      try orders.check()
      _ = try chaos.states()
      try chaos.disturb(for: .seconds(time))
      var states = try chaos.states()
      // A write that nobody waits for any more may take effect between two of these reads.
      for _ in 0..<10 where Set(states).count > 1 { states = try chaos.states() }
      if let line = cluster.unorderedEnd { throw Failure.failed("without an order: \(line)") }
      return (chaos, states)
    } catch let failure as Failure { throw cluster.failure ?? failure }
  }

  private func judge(_ clients: ChaosClients, _ states: [[String: String]]) throws {
    var clients = clients
    let operations = clients.history.values.flatMap(\.self)
    let writes = operations.filter(\.action.isWrite)
    let acknowledgedCount = writes.count { $0.answered != nil }
    try print(acknowledgedCount, "writes acknowledged")
    try print(writes.count - acknowledgedCount, "writes without an answer")
    try print(operations.count - writes.count, "reads answered")
    if acknowledgedCount == 0 { throw Failure.failed("no write was acknowledged") }
    if Set(states).count > 1 { throw Failure.failed("the nodes hold different values; see fastraft open \(data)") }
    try Output.line("all \(nodes) nodes hold the same \(counted(states[0].count, "key"))")
    clients.finish(with: states[0])
    var undecidedCount = 0
    for (key, history) in clients.history.sorted(by: { $0.key < $1.key }) {
      let verdict = Linearizability.verdict(of: history, stepsMax: 10 * Linearizability.stepsMax)
      if verdict == .violated {
        throw Failure.failed("no order of the reads and writes of ‘\(key)’ explains them; see fastraft open \(data)")
      }
      if verdict == .undecided { undecidedCount += 1 }
    }
    let rest = undecidedCount == 0 ? "" : "; \(undecidedCount) had too many requests at once to be judged"
    try Output.line("linearizable, and no acknowledged write is lost: \(counted(clients.history.count - undecidedCount, "key"))\(rest)")
  }

  private func print(_ count: Int, _ words: String) throws { try Output.line("\(count)".padded(toColumns: 9, .right) + " " + words) }
}
