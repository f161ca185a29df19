import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation

/// `fastraft-bench find`: measures the search for a schedule.
struct FindBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "find", abstract: "Search for four conditions from states in the middle of a load, on both tracks.",
    discussion: "Times are processor time, with the frames. The benchmark fails if the median is over 1 s, or memory peaks over 500 MB.")

  private static let conditions: [String] = ["overwritten", "lost x", "recovered", "split-vote"]
  private static let medianMillisecondsMax: Double = 1000
  private static let bytesMax: Double = 500e6

  @Option(help: "The number of states on each track.")
  var seeds: UInt64 = 200

  func validate() throws {
    if seeds == 0 { throw ValidationError("--seeds must be at least 1") }
  }

  func run() throws {
    var all = Samples()
    print("condition       track     found   median ms   longest ms")
    for condition in Self.conditions {
      for isFast in [true, false] { all.add(try measure(condition, isFast: isFast)) }
    }
    print(String(format: "median %.0f ms, peak memory %.0f MB", all.median, PeakMemory.bytes / 1e6))
    guard all.median <= Self.medianMillisecondsMax && PeakMemory.bytes <= Self.bytesMax else { throw ExitCode.failure }
  }

  private func measure(_ condition: String, isFast: Bool) throws -> Samples {
    var times = Samples()
    var foundCount = 0
    for seed in 1...seeds {
      var screen = ClusterScreen(run: try Self.state(seed: seed, isFast: isFast))
      times.add(JobsBenchmark.pauses(of: ":find \(condition)\n", on: &screen).reduce(0, +))
      if screen.simulatedRun?.revision != nil { foundCount += 1 }
    }
    let name = condition.padding(toLength: 16, withPad: " ", startingAt: 0) + (isFast ? "fast   " : "classic")
    print(name + String(format: "%8d %11.0f %12.0f", foundCount, times.median, times.maximum))
    return times
  }

  private static func state(seed: UInt64, isFast: Bool) throws -> Run {
    var run = Start(newCluster: ClusterSettings(nodeCount: 5, seed: seed, fastPath: isFast)).run
    let opening = run.cursor
    try run.perform(line: "load 5 with crashes")
    let offset = run.cluster.randomness.draw(.target, ordinal: 0, below: UInt64(run.eventCount - opening))
    run.seek(to: opening + Int(offset))
    return run
  }
}
