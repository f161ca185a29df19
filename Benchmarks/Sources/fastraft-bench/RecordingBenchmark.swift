import ArgumentParser
import Presentation
import RaftRecording
import Runs
import TerminalUI

/// `fastraft-bench recordings`: measures how long it takes to open and seek within long recordings.
struct RecordingBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "recordings",
    abstract: "Measure the time to open, load and seek within recordings. Fails if opening takes over 5 s, or a jump over 50 ms.")

  @Argument(help: "Recordings, or directories with recordings. Half an hour of fastraft chaos --data DIR records a million inputs.")
  var paths: [String]

  private static let jumpCount = 200

  func run() throws {
    let start = ContinuousClock.now
    var opened = try OpenedRecordings(opening: Recording.load(paths))
    var screen = ClusterScreen(run: opened.run)
    _ = screen.frame(size: Size(width: 120, height: 36), glyphs: .unicode)
    let first = start.duration(to: .now) / .seconds(1)
    while !opened.isAtEnd { screen.readMore(opened.readMore(), isAtEnd: opened.isAtEnd) }
    let whole = start.duration(to: .now) / .seconds(1)
    guard var run = screen.simulatedRun else { return }
    // 77 is coprime to `jumpCount`, so the seeks visit every position once, and consecutive seek targets are far apart.
    let jumps = (0..<Self.jumpCount).map { number in
      ContinuousClock().measure { run.seek(to: number * 77 % Self.jumpCount * run.eventCount / Self.jumpCount) } / .milliseconds(1)
    }.sorted()
    print(
      "\(opened.report.nodes.reduce(0) { $0 + $1.inputCount }) inputs, \(run.eventCount) events, all read in \(format(whole, 0, digits: 1)) s"
    )
    print("a jump takes \(format(jumps[Self.jumpCount / 2], 0, digits: 1)) ms at the median")
    let verdicts = [verdict("time to the first frame", first, 5, "s"), verdict("the longest jump", jumps[Self.jumpCount - 1], 50, "ms")]
    if verdicts.contains(false) { throw ExitCode(1) }
  }
}
