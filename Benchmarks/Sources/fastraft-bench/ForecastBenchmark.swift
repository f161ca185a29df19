import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation
import TerminalUI

/// `fastraft-bench forecast`: measures the time from `R` to the finished table of elections.
struct ForecastBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "forecast", abstract: "Open the forecast of a cluster whose leader crashed with three contested indexes.",
    discussion: "The longest pause is the time for which a key, such as Esc, may have to wait.")

  private static let repetitionCount: Int = 5
  private static let size: Size = Size(width: 80, height: 24)

  func run() throws {
    print("cluster                                        total ms   longest pause ms")
    for nodeCount in [5, 9] {
      for settings in ["fast", "tuned prevote checkquorum slow-disks"] { try measure("nodes=\(nodeCount) \(settings)") }
    }
  }

  private func measure(_ settings: String) throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster \(settings)", rules: .current))
    let proposals = (1...3).flatMap { ["propose 2 x\($0) to 3", "propose 4 y\($0) to 5"] }
    for command in ["campaign 1", "settle"] + proposals + ["crash 1"] { try run.perform(line: command) }
    var totals = Samples()
    var pauses = Samples()
    for _ in 0..<Self.repetitionCount {
      var screen = ClusterScreen(run: run)
      _ = screen.frame(size: Self.size, glyphs: .unicode)
      var times = [screen.milliseconds(at: Self.size) { $0.handle(.character("R")) }]
      while screen.wakeAfterMilliseconds != nil { times.append(screen.milliseconds(at: Self.size) { _ = $0.elapse(milliseconds: 1) }) }
      totals.add(times.reduce(0, +))
      pauses.add(times.max() ?? 0)
    }
    print(settings.padding(toLength: 46, withPad: " ", startingAt: 0) + String(format: "%9.1f %18.1f", totals.median, pauses.median))
  }
}
