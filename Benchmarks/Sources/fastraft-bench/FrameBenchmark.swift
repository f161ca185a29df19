import ArgumentParser
import Foundation
import NcursesTerminal
import Presentation
import Runs
import Simulation
import TerminalUI
import UserFiles

/// `fastraft-bench frame`: measures the latency from a key press to the painted frame, using ncurses on a pseudo-terminal.
struct FrameBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "frame",
    abstract: "Measure the time from a key press to the painted frame, and the bytes written. Fails if a limit is exceeded.",
    discussion: """
      Plays key scripts at three terminal sizes, on five nodes with 1,000 entries and on nine nodes with 10,000 and 300 branches. \
      Times are CPU times, and each key counts with the better of two plays. \
      The limits: a key is painted within 16 ms at p99, or within 100 ms with a backlog of messages \
      or on the large cluster. Animation uses at most 10% of a core, or 20% on the large cluster. \
      No script's median frame takes three times as long on the large cluster as on the small one. \
      At p99, a step at 120x36 writes at most 12,500 bytes, which a link of 1 Mbit/s carries in 0.1 s.
      """)

  @Option(name: .long, help: "Measure a single cluster with this many log entries, instead of the two default clusters.")
  var entries: Int?

  @Option(name: .long, help: "The number of nodes in the cluster that --entries selects.")
  var nodes = 5

  @Option(name: .long, help: "How many times each script of keys is played.")
  var rounds = 20

  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 200, height: 60)]
  private static let longRunEventCount: Int = 100_000
  private static let longRunBranchCount: Int = 300
  private static let smallNodeCountMax: Int = 5
  /// One refresh of a display.
  private static let smoothMilliseconds: Double = 16
  /// The longest wait that still feels like none.
  private static let immediateMilliseconds: Double = 100
  private static let smallMotionPercentMax: Double = 10
  private static let largeMotionPercentMax: Double = 20
  /// What a link of 1 Mbit/s carries in 0.1 s, so that a step feels immediate over a slow connection.
  private static let stepBytesMax = 12_500.0

  /// The maximum ratio of the large cluster's frame time to the small cluster's. The large cluster may be slower to draw because it has
  /// almost twice as many nodes, but its longer log must not add to the frame time.
  private static let ratioMax = 3.0

  func run() throws {
    setenv("LC_ALL", "C.UTF-8", 1)
    let clusters: [(nodes: Int, entries: Int)] = entries.map { [(nodes, $0)] } ?? [(5, 1000), (9, 10_000)]
    let runs: [Run] = try clusters.map(makeRun)
    var holds = true
    for size in Self.sizes {
      let results = try FrameRunner.play(FrameScript.all(rounds: rounds), on: runs, size: size)
      for (run, result) in zip(runs, results) { holds = try check(result, of: run, size) && holds }
      if results.count == 2 { holds = compare(results[0], results[1], size) && holds }
    }
    if !holds { throw ExitCode(1) }
  }

  private func check(_ results: [FrameResult], of run: Run, _ size: Size) throws -> Bool {
    print("\n\(run.indexLast) entries at \(run.nodeIDs.count) nodes, \(run.eventCount) events")
    print("\(size.width)×\(size.height)".padding(24) + FrameResult.heading)
    for result in results { print(result.line) }
    let isSmall = run.nodeIDs.count <= Self.smallNodeCountMax
    let holds = isSmall ? checkSmallCluster(results, size) : checkKeys("all keys", in: results, millisecondsMax: Self.immediateMilliseconds)
    let motion = try FrameRunner.move(on: run, stepCount: 10 * rounds, size: size)
    print(motion.line)
    let percentMax = isSmall ? Self.smallMotionPercentMax : Self.largeMotionPercentMax
    return verdict("animation, share of one core", motion.percentOfCore, percentMax, "%") && holds
  }

  /// Prints the painting times of the small and large clusters for each key script, and checks the ratio between them.
  private func compare(_ small: [FrameResult], _ large: [FrameResult], _ size: Size) -> Bool {
    print("\n" + "\(size.width)×\(size.height)".padding(24) + "painting ms median: small large ratio")
    var worst = 0.0
    for (one, other) in zip(small, large) {
      let ratio = other.painting.median / max(one.painting.median, 0.01)
      print(
        one.name.padding(24) + format(one.painting.median, 25, digits: 2) + format(other.painting.median, 6, digits: 2)
          + format(ratio, 6, digits: 2))
      worst = max(worst, ratio)
    }
    return verdict("the highest ratio", worst, Self.ratioMax, "")
  }

  /// Builds a run with the given number of entries, from fast-track proposals and key writes, some of them contended.
  private func makeRun(nodes: Int, entries: Int) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: 1, fastPath: true))
    try run.perform(line: "campaign 1")
    try run.perform(line: "settle")
    var number = 0
    // Fill most of a long log with batches from the leader, and use a mixed workload for the rest.
    while run.indexLast + 1000 < entries {
      for _ in 0..<100 {
        number += 1
        try run.perform(line: "propose leader v\(number)")
      }
      try run.perform(line: "settle")
    }
    while run.indexLast < entries {
      number += 1
      let node = number % nodes + 1
      switch number % 10 {
      case 0: try run.perform(line: "contend 2 x\(number) 3 y\(number)")
      case 1...4: try run.perform(line: "put \(node) key\(number % 200) value\(number)")
      default: try run.perform(line: "propose \(node) v\(number)")
      }
      try run.perform(line: "settle")
    }
    if run.eventCount >= Self.longRunEventCount { run.addBranches(Self.longRunBranchCount) }
    return run
  }

  private func checkKeys(_ name: String, in results: [FrameResult], millisecondsMax: Double) -> Bool {
    var sum = FrameResult(name: name)
    for result in results { sum.add(result) }
    print(sum.line)
    return verdict("\(name), CPU time to the painted frame at p99", sum.processor.percentile(99), millisecondsMax, "ms")
  }

  private func checkSmallCluster(_ results: [FrameResult], _ size: Size) -> Bool {
    let backlogNames = FrameScript.all(rounds: rounds).filter { $0.hasBacklog }.map { $0.name }
    let usual = results.filter { !backlogNames.contains($0.name) }
    let backlog = results.filter { backlogNames.contains($0.name) }
    var holds = checkKeys("usual keys", in: usual, millisecondsMax: Self.smoothMilliseconds)
    holds = checkKeys("keys with a backlog", in: backlog, millisecondsMax: Self.immediateMilliseconds) && holds
    if size == Size(width: 120, height: 36), let steps = results.first {
      holds = verdict("terminal output per step, p99", steps.stepBytes.percentile(99), Self.stepBytesMax, "bytes") && holds
    }
    return holds
  }
}
