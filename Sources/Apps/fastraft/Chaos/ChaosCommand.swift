import ArgumentParser
import HistoryChecker
import Platform
import RaftRecording
import Runs
import Simulation
import TerminalUI
import TextFormats

/// `fastraft chaos`: a soak test of real nodes.
struct ChaosCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "chaos",
    abstract: "Inject faults into real nodes while clients read and write, and check the results.",
    discussion: """
      Processes are killed and paused, links are cut or slowed, disks stall and fail, directories are lost or replaced by old copies, \
      files are damaged or removed, and unreachable members are added. At the end, all nodes must hold the same data, the client history \
      must be linearizable, and the recordings must replay correctly. \
      Afterwards, fastraft open can show the recordings and the client history, which is in clients.log.

      Exit status: 0 all checks pass; 1 a check failed; 2 the nodes cannot run; 64 a bad argument.
      """)

  @Option(name: .long, help: ArgumentHelp("The number of nodes, from 2 to 9.", valueName: "count"))
  var nodes = 3

  @Option(name: .long, help: ArgumentHelp("How long to inject faults.", valueName: "seconds"))
  var time = 60

  @Option(name: .long, help: ArgumentHelp("The maximum number of requests per second.", valueName: "count"))
  var rate = 100

  @Option(name: .long, help: ArgumentHelp("The random seed that determines the faults and the client requests.", valueName: "number"))
  var seed: UInt64 = 1

  @Flag(name: .long, help: "Use classic Raft, without the fast track.")
  var classic = false

  @Option(
    name: .long,
    help: ArgumentHelp("The directory to create for the nodes' data and recordings. It must not exist yet.", valueName: "directory"))
  var data = "fastraft-chaos"

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The base port number. Each node listens on four ports: base + ID, base + ID + 100, base + ID + 200 and base + ID + 300.",
      valueName: "number"))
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
    let program: String = try NodeExecutable.path(for: "chaos")
    if SystemFile.isDirectory(data) != nil { throw Failure.unusable("\(data): already exists; expected a new directory for --data") }
    try checkLinearizability(of: try runCluster(program))
    do { try checkRecordings(Recording.load([data])) } catch let error as RecordingLoadError { throw Failure.failed(error.description) }
    try Output.line("all checks passed")
  }

  /// Runs the nodes under faults, checks their final state, and returns the clients with their histories.
  private func runCluster(_ program: String) throws -> ChaosClients {
    // Keep the log short, so that nodes that were down need snapshots. Force the fast track and direct commits, because on a single
    // machine the nodes would find that they do not pay.
    let options: [String] = ["--nodes", "\(nodes)", "--port", "\(port)", "--data=\(data)", "--allow-faults", "--log-bytes", "16384"]
    let cluster = try ServedCluster(program: program, options: options + [classic ? "--classic" : "--fast"])
    defer { cluster.end() }
    _ = try cluster.addresses()
    guard let faultSender: FaultSender = try cluster.faultSender() else {
      throw Failure.unusable("\(program) does not accept fault commands; expected a build of the same version")
    }
    let addresses: [HostAddress] = try (1...nodes).map { try HostAddress("127.0.0.1:\(port + 100 + $0)") }
    var chaos = ChaosRun(
      addresses: addresses, program: program, port: port, directory: data, faultSender: faultSender, requestsPerSecond: rate,
      seed: seed, clients: ChaosClients(count: 64, nodes: addresses, seed: seed), counter: ChaosCounter(nodes: addresses))
    do {
      // Before writing any data, check that the nodes accept our authentication token. This proves that the ports belong to the nodes that
      // this process started, and not to another cluster.
      try faultSender.check()
      _ = try chaos.states()
      try chaos.run(for: .seconds(time))
      if let line: String = cluster.unexpectedExit { throw Failure.failed("a node exited although no fault was injected: \(line)") }
      try report(chaos)
      try checkFinalState(chaos)
      var clients: ChaosClients = chaos.clients
      try clients.finish { try chaos.get("/keys/\($0)", at: addresses[0]) }
      return clients
    } catch let failure as Failure { throw cluster.failure ?? failure }
  }

  private func report(_ chaos: ChaosRun) throws {
    for fault in ChaosFault.allCases { try print(chaos.faultCounts[fault] ?? 0, "× \(fault.rawValue)") }
    let operations: [ClientOperation] = chaos.clients.history.values.flatMap(\.self)
    let writes: [ClientOperation] = operations.filter(\.action.isWrite)
    let acknowledgedCount: Int = writes.count { $0.answered != nil }
    try print(acknowledgedCount, "writes acknowledged")
    try print(writes.count - acknowledgedCount, "writes that got no response")
    try print(operations.count - writes.count, "reads answered")
    try print(chaos.clients.followUpCount, "of them right after a write at another node")
    try print(chaos.counter.successCount, "conditional writes applied")
    try print(chaos.counter.conflictCount, "conditional writes rejected")
    if acknowledgedCount == 0 { throw Failure.failed("no write was acknowledged") }
  }

  private func checkFinalState(_ chaos: ChaosRun) throws {
    // The nodes are read one at a time, and a write that timed out may take effect between two reads, so try the comparison up to 11 times.
    guard try (0...10).contains(where: { _ in Set(try chaos.states()).count == 1 }) else {
      throw Failure.failed("the nodes hold different values; see fastraft open \(data)")
    }
    try Output.line("all \(nodes) nodes hold the same keys and values")
    let count: String = try chaos.get("/keys/\(ChaosCounter.key)", at: chaos.addresses[0]) ?? "0"
    if count != "\(chaos.counter.successCount)" {
      throw Failure.failed(
        "the test counter has the wrong value: it is \(count) after \(counted(chaos.counter.successCount, "acknowledged increment"))")
    }
  }

  private func checkLinearizability(of clients: ChaosClients) throws {
    let file = ClientHistoryFile(clients.history, marks: clients.marks)
    let path: String = "\(data)/clients.log"
    try TextFile.writeNew(path, file.text)
    var undecidedCount: Int = 0
    for (key, history) in clients.history.sorted(by: { $0.key < $1.key }) {
      switch Linearizability.verdict(of: history, stepsMax: 10 * Linearizability.stepsMax) {
      case .violated:
        for line in file.picture { try Output.line(line) }
        throw Failure.failed("the reads and writes of ‘\(key)’ are not linearizable; see fastraft open \(data), and \(path)")
      case .undecided: undecidedCount += 1
      default: break
      }
    }
    try Output.line(Self.verdict(checkedCount: clients.history.count - undecidedCount, undecidedCount: undecidedCount))
  }

  /// The summary of a history without a violation. Throws if the check has shown nothing.
  static func verdict(checkedCount: Int, undecidedCount: Int) throws -> String {
    let rest: String = undecidedCount == 0 ? "" : "; \(undecidedCount) had too many concurrent requests to check"
    if checkedCount == 0 { throw Failure.failed("no key could be checked for linearizability\(rest); try a lower --rate") }
    return "linearizable, and no acknowledged write is lost: \(counted(checkedCount, "key"))\(rest)"
  }

  /// Replays and checks the nodes' recordings. Every restart leaves a gap in a recording, so gaps are counted but are not errors.
  private func checkRecordings(_ recordings: [Recording]) throws {
    let report = try MergeReport(checking: recordings)
    if let problem: String = report.problems.first { throw Failure.failed("\(problem); see fastraft open \(data) --check") }
    if let violation = try OpenedRecordings(recordings).run.cluster.violations.first {
      throw Failure.failed("event \(violation.event) breaks \(violation.checker): \(violation.explanation); see fastraft open \(data)")
    }
    let gapCount: Int = report.nodes.reduce(0) { $0 + $1.gaps.count }
    try Output.line(
      "the recordings agree with the protocol: \(counted(report.matchedCount, "message")) arrived as sent, "
        + "with \(counted(gapCount, "gap")) caused by restarts and file rotation")
  }

  private func print(_ count: Int, _ words: String) throws { try Output.line("\(count)".padded(toColumns: 9, .right) + " " + words) }
}
