import ArgumentParser
import Foundation
import NcursesTerminal
import Presentation
import RaftSession
import RaftSimulation
import TerminalUI
import UserFiles

/// `fastraft-bench frame`: measures the latency from a key press to the painted frame, using ncurses on a pseudo-terminal.
struct FrameBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "frame",
    abstract: "Measure the time from a key press to the painted frame, and the bytes written. Fails if a limit is exceeded.",
    discussion: """
      Plays key scripts at three terminal sizes, on five nodes with 1,000 entries and on nine nodes with 10,000. Times are CPU times, so a \
      busy machine barely affects them. The limits: a key is painted within 16 ms at p99, and within 5 ms at 120x36 with five nodes. A jump \
      may take another 50 ms to replay the journal. Animation uses at most 5% of a core. No frame of the large cluster takes three times \
      as long as one of the small cluster. A step at 120x36 writes at most 2,000 bytes at the median and 4,000 at p99.
      """)

  @Option(name: .long, help: "Measure a single cluster with this many log entries, instead of the two default clusters.")
  var entries: Int?

  @Option(name: .long, help: "The number of nodes in the cluster that --entries selects.")
  var nodes = 5

  @Option(name: .long, help: "How many times each script of keys is played.")
  var rounds = 20

  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 200, height: 60)]
  private static let millisecondsMax = 16.0
  private static let motionPercentMax = 5.0
  private static let bytesMax = (median: 2000.0, p99: 4000.0)

  /// The maximum ratio of the large cluster's frame time to the small cluster's. The large cluster may be slower to draw because it has
  /// almost twice as many nodes, but its longer log must not add to the frame time.
  private static let ratioMax = 3.0
  /// The time allowed for recomputing a past state. This matches the limit in `JournalBenchmark`.
  private static let replayMillisecondsMax = 50.0

  func run() throws {
    setenv("LC_ALL", "C.UTF-8", 1)
    if let entries {
      if try !measure(nodes: nodes, entries: entries).holds { throw ExitCode(1) }
      return
    }
    let small = try measure(nodes: 5, entries: 1000)
    let large = try measure(nodes: 9, entries: 10_000)
    let hasRatio = compare(small.results, large.results)
    if !small.holds || !large.holds || !hasRatio { throw ExitCode(1) }
  }

  private func measure(nodes: Int, entries: Int) throws -> (holds: Bool, results: [[FrameResult]]) {
    let run = try makeRun(nodes: nodes, entries: entries)
    print("\(run.indexLast) entries at \(nodes) nodes, \(run.eventCount) events")
    var holds = true
    var all: [[FrameResult]] = []
    for size in Self.sizes {
      let results = try FrameRunner.play(FrameScript.all(rounds: rounds), on: run, size: size)
      print("\n" + "\(size.width)×\(size.height)".padding(24) + FrameResult.heading)
      for result in results { print(result.line) }
      holds = (nodes <= 5 ? checkLimits(results, size) : checkLongRunLimits(results)) && holds
      let motion = try FrameRunner.move(on: run, stepCount: 10 * rounds, size: size)
      print(motion.line)
      holds = verdict("animation, share of one core", motion.percentOfCore, Self.motionPercentMax, "%") && holds
      all.append(results)
    }
    return (holds, all)
  }

  /// Prints the painting times of the small and large clusters for each key script, and checks the ratio between them.
  private func compare(_ small: [[FrameResult]], _ large: [[FrameResult]]) -> Bool {
    var holds = true
    for (position, size) in Self.sizes.enumerated() {
      print("\n" + "\(size.width)×\(size.height)".padding(24) + "painting ms median: small large ratio")
      for (one, other) in zip(small[position], large[position]) {
        let ratio = other.painting.median / max(one.painting.median, 0.01)
        print(
          one.name.padding(24) + format(one.painting.median, 25, digits: 2) + format(other.painting.median, 6, digits: 2)
            + format(ratio, 6, digits: 2))
        if ratio > Self.ratioMax { holds = false }
      }
    }
    print("\(holds ? "holds " : "FAILS ") no script's ratio is above \(format(Self.ratioMax, 0, digits: 0))")
    return holds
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
    return run
  }

  /// Checks the frame time limits for a large cluster. Scrolling must be smooth. A jump to another event has the same time limit as any
  /// other key press, plus an allowance for recomputing the state from the journal.
  private func checkLongRunLimits(_ results: [FrameResult]) -> Bool {
    let scrolling = sum("scrolling", of: results, FrameScript.scrollingNames)
    let jumps = sum("jumps", of: results, FrameScript.jumpNames)
    print(scrolling.line)
    print(jumps.line)
    let all = sum("all keys", of: results, results.map(\.name))
    var holds = verdict(
      "scrolling key to painted frame, CPU time at p99", scrolling.processor.percentile(99), Self.millisecondsMax, "ms")
    holds =
      verdict("time to draw and paint a frame after any key, p99", all.painting.percentile(99), Self.millisecondsMax, "ms") && holds
    return verdict(
      "time to jump to an event and paint it, p99", jumps.processor.percentile(99), Self.replayMillisecondsMax + Self.millisecondsMax, "ms")
      && holds
  }

  private func sum(_ name: String, of results: [FrameResult], _ names: [String]) -> FrameResult {
    var sum = FrameResult(name: name)
    for result in results where names.contains(result.name) { sum.add(result) }
    return sum
  }

  private func checkLimits(_ results: [FrameResult], _ size: Size) -> Bool {
    let all = sum("all keys", of: results, results.map(\.name))
    print(all.line)
    let limit: Double = size == Size(width: 120, height: 36) ? 5 : Self.millisecondsMax
    var holds = verdict("key to painted frame, CPU time at p99", all.processor.percentile(99), limit, "ms")
    if size == Size(width: 120, height: 36), let steps = results.first {
      holds = verdict("terminal output per step, median", steps.stepBytes.median, Self.bytesMax.median, "bytes") && holds
      holds = verdict("terminal output per step, p99", steps.stepBytes.percentile(99), Self.bytesMax.p99, "bytes") && holds
    }
    return holds
  }
}
