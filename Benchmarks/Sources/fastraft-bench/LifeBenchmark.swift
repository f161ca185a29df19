import ArgumentParser
import ClusterViewBuilder
import Foundation
import Presentation
import RaftSession
import RaftSimulation

/// `fastraft-bench life`: measures how long it takes to start following a request.
struct LifeBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "life",
    abstract: "Find every tenth of 1,000 requests by its name, and read its life.",
    discussion: "The limit is 50 ms of CPU time at the median.")

  func run() throws {
    let holds = try ["load 1000", "load 1000 with crashes"].map(measure)
    if holds.contains(false) { throw ExitCode(1) }
  }

  private func measure(_ command: String) throws -> Bool {
    var run = Start(newCluster: ClusterSettings()).run
    try run.perform(line: command)
    var samples = Samples()
    for row in stride(from: 0, to: run.requestCount, by: 10) {
      let name = run.cluster.requestHistory.records[row].value.tag
      let start = clock()
      guard run.requestID(named: name).flatMap(run.life) != nil else { throw ValidationError("\(name) has no life") }
      samples.add(Double(clock() - start) * 1000 / Double(CLOCKS_PER_SEC))
    }
    print("\(command): \(run.eventCount) events, slowest life \(Int(samples.maximum)) ms")
    return verdict("following a request, median", samples.median, 50, "ms")
  }
}
