import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation
import TerminalUI

/// `fastraft-bench debugger`: measures following a request and finding a field's change in a long run.
struct DebuggerBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "debugger", abstract: "Follow requests and watch fields in a run with 1,000 requests and a crashed leader.",
    discussion: "Each time runs from the key to the finished frame. The benchmark fails if a median exceeds 50 ms.")

  private static let medianMillisecondsMax: Double = 50
  private static let requestCount: Int = 1000
  private static let pendingCount: Int = 40
  private static let sampleCount: Int = 10
  /// Every running node has at least this many rows of state.
  private static let fieldCount: Int = 11
  private static let size: Size = Size(width: 120, height: 36)

  func run() throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 fast", rules: .current))
    let half = "load \(Self.requestCount / 2)"
    for command in ["campaign 1", "settle", half, "crash 1", half] { try run.perform(line: command) }
    var following = Samples()
    var next = Samples()
    var previous = Samples()
    for sample in 1...Self.sampleCount {
      var screen = ClusterScreen(run: run)
      let value = "v\(sample * Self.requestCount / (Self.sampleCount + 1))"
      following.add(try Self.milliseconds(for: .enter, after: ":follow \(value)", on: screen, showing: "The life of"))
      screen.seek(to: sample * run.eventCount / (Self.sampleCount + 1))
      for field in 0..<Self.fieldCount {
        let keys = "3ig" + String(repeating: "j", count: field)
        next.add(try Self.milliseconds(for: .character("n"), after: keys, on: screen, showing: "S3's ‘"))
        previous.add(try Self.milliseconds(for: .character("N"), after: keys, on: screen, showing: "S3's ‘"))
      }
    }
    let results = [("follow a request", following), ("next change", next), ("previous change", previous), ("why, 9 busy nodes", try why())]
    print("\(run.eventCount) events".padding(toLength: 20, withPad: " ", startingAt: 0) + "median ms   longest ms")
    for (name, times) in results {
      print(name.padding(toLength: 20, withPad: " ", startingAt: 0) + String(format: "%9.1f %12.1f", times.median, times.maximum))
    }
    if results.contains(where: { $0.1.median > Self.medianMillisecondsMax }) { throw ExitCode.failure }
  }

  /// Times `W` while nine nodes have 40 proposals in flight.
  private func why() throws -> Samples {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=9 fast", rules: .current))
    let proposals: [String] = (1...Self.pendingCount).map { "propose \(2 + $0 % 8) v\($0)" }
    for command in ["campaign 1", "settle"] + proposals { try run.perform(line: command) }
    var times = Samples()
    for _ in 1...Self.sampleCount {
      times.add(try Self.milliseconds(for: .character("W"), after: "G", on: ClusterScreen(run: run), showing: "Waiting is enough"))
    }
    return times
  }

  private static func milliseconds(for key: KeyEvent, after keys: String, on start: ClusterScreen, showing text: String) throws -> Double {
    var screen = start
    for character in keys { screen.handle(.character(character)) }
    var frame = screen.frame(size: size, glyphs: .unicode)
    // A race in the background is not the key's work.
    while screen.wakeAfterMilliseconds != nil { _ = screen.elapse(milliseconds: 1) }
    let time = ContinuousClock().measure {
      screen.handle(key)
      while screen.wakeAfterMilliseconds != nil { _ = screen.elapse(milliseconds: 1) }
      frame = screen.frame(size: size, glyphs: .unicode)
    }
    guard frame.picture().contains(text) else { throw ValidationError("\(keys) did not lead to \"\(text)\"") }
    return time / .milliseconds(1)
  }
}
