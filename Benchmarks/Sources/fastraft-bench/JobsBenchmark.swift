import ArgumentParser
import Foundation
import Presentation
import Runs
import Simulation
import TerminalUI

/// `fastraft-bench jobs`: measures the keys whose work grows with the run.
struct JobsBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "jobs", abstract: "Load many requests on the screen, and then search, compare and export them.",
    discussion: "Times are processor time, with the frames. The longest pause is how long Esc may have to wait.")

  private static let size: Size = Size(width: 120, height: 36)
  private static let tasks: [String] = [
    "/zebra\n", ":export html a\n", ":export jsonl a\n", ":export mermaid a\n", ":export animation request a\n", ":export html race a\n",
    ":save a\n", ":play 30000\n", "U", "u3x:compare main\n",
  ]

  @Option(help: "The number of requests.")
  var requests: Int = 1000

  func run() {
    print("keys                                ms   × load   longest pause, ms")
    var loaded = ClusterScreen(run: Start(newCluster: ClusterSettings()).run)
    let keys = ":load \(requests)\n"
    let load = Self.pauses(of: keys, on: &loaded)
    Self.report(keys, load, beside: load)
    for task in Self.tasks {
      var screen = loaded
      Self.report(task, Self.pauses(of: task, on: &screen), beside: load)
    }
  }

  private static func report(_ keys: String, _ pauses: [Double], beside load: [Double]) {
    let total = pauses.reduce(0, +)
    let name = keys.trimmingCharacters(in: .newlines).padding(toLength: 30, withPad: " ", startingAt: 0)
    print(name + String(format: "%8.0f %8.1f %19.0f", total, total / load.reduce(0, +), pauses.max() ?? 0))
  }

  /// The milliseconds from the last key to its frame, and from each frame to the next until the work is done.
  static func pauses(of keys: String, on screen: inout ClusterScreen) -> [Double] {
    screen.isAnimationEnabled = false
    var start = clock()
    for character in keys {
      start = clock()
      screen.handle(character == "\n" ? .enter : .character(character))
    }
    for case .film(let request) in screen.takeEffects() { screen.export(request, size: size, glyphs: .unicode, theme: Theme(name: "dark")) }
    var pauses: [Double] = []
    while true {
      _ = screen.frame(size: size, glyphs: .unicode)
      pauses.append(Double(clock() - start) * 1000 / Double(CLOCKS_PER_SEC))
      if screen.wakeAfterMilliseconds == nil { return pauses }
      start = clock()
      _ = screen.elapse(milliseconds: 1)
    }
  }
}
