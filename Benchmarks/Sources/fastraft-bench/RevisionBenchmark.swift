import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation

/// `fastraft-bench what-if`: measures skipping an action and shrinking a run.
struct RevisionBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "what-if", abstract: "Skip the first crash of 50 and of 500 requests with crashes, and shrink them to a recovery.",
    discussion: """
      Times are processor time, with the frames. The benchmark fails if a skip of 50 requests takes over 0.2 s, shrinking them \
      over 2 s, or the median for 500 requests is over twenty times that for 50.
      """)

  private static let growthMax: Double = 20

  @Option(help: "The number of seeds.")
  var seeds: UInt64 = 10

  func validate() throws {
    if seeds == 0 { throw ValidationError("--seeds must be at least 1") }
  }

  func run() throws {
    let small = try measure(requestCount: 50)
    let large = try measure(requestCount: 500)
    print("command             50: median ms   longest ms   500: median ms   growth")
    let isSkipFast = Self.report("skip", small.skip, large.skip, millisecondsMax: 200)
    let isShrinkFast = Self.report("shrink recovered", small.shrink, large.shrink, millisecondsMax: 2000)
    guard isSkipFast && isShrinkFast else { throw ExitCode.failure }
  }

  private func measure(requestCount: Int) throws -> (skip: Samples, shrink: Samples) {
    var skip = Samples()
    var shrink = Samples()
    for seed in 1...seeds {
      var run = Start(newCluster: ClusterSettings(nodeCount: 5, seed: seed, fastPath: true)).run
      try run.perform(line: "load \(requestCount) with crashes")
      let crash = run.actions.first { $0.input.verbName == Command.crash.name }
      skip.add(try Self.milliseconds(for: "skip \(crash?.event ?? 0)", in: run))
      if run.happenings.contains(.recovered) { shrink.add(try Self.milliseconds(for: "shrink recovered", in: run)) }
    }
    return (skip, shrink)
  }

  private static func milliseconds(for command: String, in run: Run) throws -> Double {
    var screen = ClusterScreen(run: run)
    // The first frames after a load sum up its results, which is no part of the command.
    _ = JobsBenchmark.pauses(of: "", on: &screen)
    let time = JobsBenchmark.pauses(of: ":\(command)\n", on: &screen).reduce(0, +)
    guard screen.simulatedRun?.revision != nil else { throw ValidationError("\(command) made no branch") }
    return time
  }

  /// Returns whether the times are within their limits.
  private static func report(_ name: String, _ small: Samples, _ large: Samples, millisecondsMax: Double) -> Bool {
    let growth = large.median / small.median
    let figures = String(format: "%13.0f %12.0f %16.0f %8.1f", small.median, small.maximum, large.median, growth)
    print(name.padding(toLength: 20, withPad: " ", startingAt: 0) + figures)
    return small.maximum <= millisecondsMax && growth <= growthMax
  }
}
