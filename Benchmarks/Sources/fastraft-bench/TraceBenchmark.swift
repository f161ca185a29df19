import ArgumentParser
import Foundation
import Platform
import Traces

/// `fastraft-bench trace`: measures the time and memory needed to read and check a trace.
struct TraceBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "trace", abstract: "Check traces of 100,000 and 1,000,000 lines.",
    discussion: "Growth is the processor time per line relative to the short trace, so 1.0 is linear. Each trace gets its own process.")

  enum Input: String, CaseIterable, ExpressibleByArgument {
    /// Five nodes that log every kind of event, with a new leader every 50 entries.
    case everything
    case filePerNode = "file-per-node"
    /// A new leader for every entry.
    case elections
    /// A single node that appends a new entry on every line of the trace.
    case longLog = "long-log"
    /// Eight concurrent clients on one key, and a stale read at the end.
    case clients
  }

  @Option(help: .hidden) var input: Input?
  @Option(help: .hidden) var lines: Int = 0

  func run() throws {
    if let input { return try measure(input) }
    print("input           lines     MB  seconds  peak MB  growth")
    for input in Input.allCases {
      var usual: Double?
      for count in [100_000, 1_000_000] {
        let figures: [Double] = try measureInChild(input, lines: count)
        usual = usual ?? figures[1] / Double(count)
        let growth: Double = figures[1] / Double(count) / (usual ?? 1)
        let text: String = String(format: "%8d %6.0f %8.2f %8.0f %7.2f", count, figures[0], figures[1], figures[2], growth)
        print(input.rawValue.padding(toLength: 13, withPad: " ", startingAt: 0) + text)
      }
    }
  }

  private func measureInChild(_ input: Input, lines: Int) throws -> [Double] {
    let program: String = Bundle.main.executablePath ?? CommandLine.arguments[0]
    let output: String = try Subprogram.run(program, ["trace", "--input", input.rawValue, "--lines", "\(lines)"]).output
    let figures: [Double] = output.split(whereSeparator: \.isWhitespace).compactMap { Double($0) }
    guard figures.count == 3 else { throw ValidationError("trace --input \(input.rawValue) --lines \(lines) failed; run it to see why") }
    return figures
  }

  /// Prints the input size, the time taken and the peak memory. Generating the lines is not timed.
  private func measure(_ input: Input) throws {
    var generator: TraceGenerator = TraceGenerator(input: input)
    var reader: TraceReader = TraceReader(files: generator.files.indices.map { "n\($0).log" })
    var (ticks, byteCount): (clock_t, Int) = (0, 0)
    while generator.lineCount < lines {
      for _ in 0..<100 { generator.addRound() }
      if generator.lineCount >= lines && input == .clients { generator.addStaleRead() }
      let start: clock_t = clock()
      for (file, bytes) in generator.files.enumerated() { try reader.read(bytes, file: file) }
      ticks += clock() - start
      byteCount += generator.files.reduce(0) { $0 + $1.count }
      generator.files = generator.files.map { _ in [] }
    }
    let start: clock_t = clock()
    let runs: [TraceRun] = try reader.runs()
    let report: [String] = TraceReport(runs).lines
    ticks += clock() - start
    guard runs.count == 1, reader.damagedCount == 0, runs[0].findings.map(\.rule) == (input == .clients ? [.linearizable] : []) else {
      throw ValidationError("wrong verdict: \(report)")
    }
    print(Double(byteCount) / 1e6, Double(ticks) / Double(CLOCKS_PER_SEC), PeakMemory.bytes / 1e6)
  }
}

/// Generates the output of a correct Raft implementation, one entry or one batch of client operations at a time.
private struct TraceGenerator {
  let input: TraceBenchmark.Input
  var files: [[UInt8]]
  private(set) var lineCount: Int = 0
  private var term: Int = 0
  private var index: Int = 0
  private var lastTerm: Int = 0
  private var id: Int = 0
  private var applied: [Int] = Array(repeating: 0, count: 5)

  init(input: TraceBenchmark.Input) { (self.input, files) = (input, Array(repeating: [], count: input == .filePerNode ? 5 : 1)) }

  private mutating func add(_ node: Int, _ event: String, _ fields: String) {
    files[node % files.count] += #"    raft_test.go:40: @raft {"node": \#(node), "event": "\#(event)", \#(fields)}\#n"#.utf8
    lineCount += 1
  }

  private mutating func message(from: Int, to: Int, _ type: String, _ fields: String) {
    id += 1
    add(from, "send", #""id": \#(id), "to": \#(to), "type": "\#(type)", "term": \#(term), \#(fields)"#)
    add(to, "receive", #""id": \#(id)"#)
  }

  mutating func addRound() {
    if input == .clients { return addOperations() }
    if input != .longLog && (input == .elections || index % 50 == 0) { elect() }
    index += 1
    let leader: Int = term % 5
    let entry: String = #""from": \#(index), "entries": [{"term": \#(max(term, 1)), "value": "command \#(index)"}]"#
    add(leader, "log", entry)
    guard input != .longLog else { return }
    for peer in 0..<5 where peer != leader {
      message(
        from: leader, to: peer, "AppendEntries",
        #""prevIndex": \#(index - 1), "prevTerm": \#(lastTerm), "entries": 1, "commit": \#(index - 1)"#)
      add(peer, "log", entry)
      if index > 1 { commit(index - 1, at: peer) }
      message(from: peer, to: leader, "AppendEntriesReply", #""success": true"#)
    }
    commit(index, at: leader)
    lastTerm = term
  }

  private mutating func commit(_ index: Int, at node: Int) {
    guard index > applied[node] else { return }
    add(node, "state", #""commit": \#(index)"#)
    for next in applied[node] + 1...index { add(node, "apply", #""index": \#(next), "value": "command \#(next)""#) }
    applied[node] = index
  }

  private mutating func elect() {
    term += 1
    let leader: Int = term % 5
    add(leader, "state", #""role": "candidate", "term": \#(term), "vote": \#(leader)"#)
    for peer in 0..<5 where peer != leader {
      message(from: leader, to: peer, "RequestVote", #""lastIndex": \#(index), "lastTerm": \#(lastTerm)"#)
      add(peer, "state", #""role": "follower", "term": \#(term), "vote": \#(leader)"#)
      message(from: peer, to: leader, "RequestVoteReply", #""granted": true"#)
    }
    add(leader, "state", #""role": "leader""#)
  }

  private mutating func addOperations() {
    for client in 0..<8 {
      let operation: String = client % 2 == 0 ? #""put", "value": "v\#(id + client)""# : #""get""#
      add(0, "call", #""id": \#(id + client), "client": \#(client), "key": "k", "op": \#(operation)"#)
    }
    for client in 0..<8 { add(0, "return", #""id": \#(id + client), "value": "v\#(id + client / 2 * 2)""#) }
    id += 8
  }

  mutating func addStaleRead() {
    add(0, "call", #""id": \#(id), "client": 0, "key": "k", "op": "get""#)
    add(0, "return", #""id": \#(id), "value": "v0""#)
  }
}
