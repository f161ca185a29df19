import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation

/// `fastraft-bench find`: measures the search for a schedule.
struct FindBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "find",
    abstract: "Search for four conditions in the middle of a load, and for a violation in new clusters that lack a rule.",
    discussion: """
      Times are processor time, with the frames. The benchmark fails if the conditions' median is over 1 s, if a violation is missed or \
      takes over 10 s, if one is found with every rule on, or if memory peaks over 500 MB.
      """)

  private static let conditions: [String] = ["overwritten", "lost x", "recovered", "split-vote"]
  private static let medianMillisecondsMax: Double = 1000
  private static let brokenRules: [String] = RuleTalk.all.map { $0.mutant.name }
  private static let violationMillisecondsMax: Double = 10_000
  private static let bytesMax: Double = 500e6

  @Option(help: "The number of states on each track, and of clusters without each rule.")
  var seeds: UInt64 = 200

  func validate() throws {
    if seeds == 0 { throw ValidationError("--seeds must be at least 1") }
  }

  func run() throws {
    var all = Samples()
    print("condition       cluster   found   median ms   longest ms")
    for condition in Self.conditions {
      for isFast in [true, false] {
        let label = condition.padding(toLength: 16, withPad: " ", startingAt: 0) + (isFast ? "fast" : "classic")
        all.add(try measure(condition, label: label, seeds: seeds) { try Self.state(seed: $0, isFast: isFast) }.times)
      }
    }
    var isWithinLimits = all.median <= Self.medianMillisecondsMax
    for rule in Self.brokenRules {
      let (times, foundCount) = try measure("violation", label: "violation       \(rule)", seeds: seeds) {
        try Self.cluster(seed: $0, without: rule)
      }
      if foundCount < seeds || times.maximum > Self.violationMillisecondsMax { isWithinLimits = false }
    }
    let sound = try measure("violation", label: "violation       sound", seeds: 1) { Start(newCluster: ClusterSettings(seed: $0)).run }
    print(String(format: "median of the conditions %.0f ms, peak memory %.0f MB", all.median, PeakMemory.bytes / 1e6))
    guard isWithinLimits && sound.foundCount == 0 && PeakMemory.bytes <= Self.bytesMax else { throw ExitCode.failure }
  }

  private func measure(
    _ condition: String, label: String, seeds: UInt64, from start: (UInt64) throws -> Run
  ) throws -> (times: Samples, foundCount: Int) {
    var times = Samples()
    var foundCount = 0
    for seed in 1...seeds {
      var screen = ClusterScreen(run: try start(seed))
      times.add(JobsBenchmark.pauses(of: ":find \(condition)\n", on: &screen).reduce(0, +))
      if screen.simulatedRun?.revision != nil { foundCount += 1 }
    }
    let name = label.padding(toLength: 23, withPad: " ", startingAt: 0)
    print(name + String(format: "%8d %11.0f %12.0f", foundCount, times.median, times.maximum))
    return (times, foundCount)
  }

  private static func cluster(seed: UInt64, without rule: String) throws -> Run {
    guard let mutant = Mutant.named(rule) else { throw ValidationError("there is no rule \(rule)") }
    var settings = ClusterSettings(nodeCount: 5, seed: seed)
    settings.mutants = [mutant]
    return Start(newCluster: settings).run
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
