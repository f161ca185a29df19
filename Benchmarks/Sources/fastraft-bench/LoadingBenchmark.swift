import ArgumentParser
import Foundation
import Lessons
import Presentation
import Races
import Runs
import Simulation
import TerminalUI

/// `fastraft-bench loading`: measures how the time to open a file grows with its size.
struct LoadingBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "loading",
    abstract: "Open scenarios and lessons of 1, 10 and 100 times the usual size.",
    discussion: """
      Growth is the time per line relative to the usual size, so 1.0 is linear. It also times the load command, from the key to the last \
      frame, and the three charts of a race's sweep. The limits: 1 s for 1,000 requests, 12 times that for 10,000, and 2 s for the sweep. \
      Pasting and typing 100 KB may take 20 times as long as 10 KB. A lecture of 200 slides must open in 1 s. At 100,000 events and 300 branches, the \
      first copy of a place may take 500 ms to encode, and a later one 8 ms.
      """)

  private static let size = Size(width: 80, height: 24)

  func run() throws {
    print("input            scale    lines       ms  growth")
    try measure("saved session", text: Self.session, open: Self.openScenario)
    try measure("proposals", text: Self.proposals, open: Self.openScenario)
    try measure("lesson --check", text: Self.lesson) {
      _ = try LessonPlayback(try Lesson.parse($0, file: "lesson", rules: .current), file: "lesson", checksProse: true)
    }
    print("peak memory: \(Self.peakMebibytes) MiB")
    let holds = [measureLoad(""), measureLoad(" with crashes"), measureSweep(), measureLongText(), measureCopies(), try measureLecture()]
    if holds.contains(false) { throw ExitCode(1) }
  }

  private func measureLoad(_ options: String) -> Bool {
    let usual = Self.bestMilliseconds { Self.enter("load 1000" + options) }
    let large = Self.bestMilliseconds { Self.enter("load 10000" + options) }
    let holds = [
      verdict("load 1000" + options, usual, 1000, "ms"), verdict("load 10000\(options), relative to that", large / usual, 12, "times"),
    ]
    return !holds.contains(false)
  }

  private func measureSweep() -> Bool {
    let run = Start(newCluster: ClusterSettings()).run
    let cluster = SweepCluster(run, options: RaceOptions(for: run.settings))
    let time = Self.bestMilliseconds {
      for axis in Sweep.Axis.allCases {
        var sweep = Sweep(cluster, by: axis)
        sweep.complete()
      }
    }
    return verdict("the sweep by load, loss and proposer", time, 2000, "ms")
  }

  private func measureCopies() -> Bool {
    var run = Start(newCluster: ClusterSettings()).run
    _ = try? run.perform(line: "play 100000")
    run.addBranches(300)
    var screen = ClusterScreen(run: run)
    screen.handle(.character("."))
    let first = Self.bestMilliseconds {
      var copy = screen
      _ = copy.takePlaceUpdates()
    }
    _ = screen.takePlaceUpdates()
    let later = Self.bestMilliseconds { _ = screen.takePlaceUpdates(withCursor: true) }
    let holds = [verdict("the first copy of a long run", first, 500, "ms"), verdict("a later copy", later, 8, "ms")]
    return !holds.contains(false)
  }

  private func measureLecture() throws -> Bool {
    let slides = (0..<25).map { "propose 2 v\($0)\ncaption Sent\nsettle\ncaption Committed\n" }
    let scenario = try Scenario.parse("campaign 1\nsettle\n" + slides.joined(), file: "talk", rules: .current)
    let time = Self.bestMilliseconds {
      let items = (0..<4).map { _ in
        let start = Start(scenario: scenario, file: "talk")
        var item = ClusterScreen(run: start.run)
        item.adopt(start.script)
        return item
      }
      var lecture = ClusterScreen(lecture: items)
      _ = lecture.frame(size: Self.size, glyphs: .unicode)
    }
    return verdict("opening a lecture of 200 slides", time, 1000, "ms")
  }

  /// Linear growth gives a ratio of 10, and quadratic growth 100.
  private func measureLongText() -> Bool {
    let usual = Self.bestMilliseconds { Self.pasteAndType(byteCount: 10_000) }
    let large = Self.bestMilliseconds { Self.pasteAndType(byteCount: 100_000) }
    return verdict("pasting and typing 100 KB, relative to 10 KB", large / usual, 20, "times")
  }

  /// Pastes a text as a proposal's value, and then types it into the palette.
  private static func pasteAndType(byteCount: Int) {
    let sentence = "The quick brown fox. "
    let text = String(repeating: sentence, count: byteCount / sentence.utf8.count)
    var screen = ClusterScreen(run: Start(newCluster: ClusterSettings()).run)
    screen.handle(.character("p"))
    screen.handle(.paste(text))
    _ = screen.frame(size: size, glyphs: .unicode)
    screen.handle(.escape)
    for character in ":" + text { screen.handle(.character(character)) }
    _ = screen.frame(size: size, glyphs: .unicode)
  }

  /// Types a load into the palette of a new cluster, and draws frames until its results are on the screen.
  private static func enter(_ command: String) {
    var screen = ClusterScreen(run: Start(newCluster: ClusterSettings()).run)
    let start = screen.cursor
    for character in ":" + command { screen.handle(.character(character)) }
    screen.handle(.enter)
    repeat {
      _ = screen.elapse(milliseconds: 1)
      _ = screen.frame(size: size, glyphs: .unicode)
    } while screen.wakeAfterMilliseconds != nil && screen.cursor == start
    _ = screen.takePlaceUpdates()
  }

  /// The CPU time of the fastest of three calls.
  private static func bestMilliseconds(_ job: () -> Void) -> Double {
    let times = (0..<3).map { _ in
      let start = clock()
      job()
      return Double(clock() - start) * 1000 / Double(CLOCKS_PER_SEC)
    }
    return times.min() ?? 0
  }

  private func measure(_ name: String, text: (_ scale: Int) throws -> String, open: @escaping (String) throws -> Void) throws {
    let files: [String] = try GrowthMeasurement.scales.map(text)
    let lineCounts: [Int] = files.map { $0.utf8.count { $0 == 0x0A } }
    let times: [Double] = try GrowthMeasurement.milliseconds(of: files.map { file in { try open(file) } })
    for (position, scale) in GrowthMeasurement.scales.enumerated() {
      let growth: Double = times[position] / Double(lineCounts[position]) / (times[0] / Double(lineCounts[0]))
      let figures: String = String(format: "%6d %8d %8.0f %7.2f", scale, lineCounts[position], times[position], growth)
      print(name.padding(toLength: 16, withPad: " ", startingAt: 0) + figures)
    }
  }

  private static var peakMebibytes: Int {
    var usage: rusage = rusage()
    // 0 is RUSAGE_SELF, whose type differs between platforms.
    getrusage(0, &usage)
    #if canImport(Darwin)
      return usage.ru_maxrss >> 20
    #else
      return usage.ru_maxrss >> 10
    #endif
  }

  private static func openScenario(_ text: String) throws {
    var runner: ScenarioRunner = ScenarioRunner(scenario: try Scenario.parse(text, file: "scenario", rules: .current), file: "scenario")
    if case .failed(let failure) = runner.runToEnd() { throw failure }
  }

  /// Returns the file of a run that has only been played, with one line per event.
  private static func session(scale: Int) throws -> String {
    var run: Run = Run(settings: ClusterSettings())
    for _ in 0..<scale { try run.perform(line: "play 300") }
    return run.journalText()
  }

  private static func proposals(scale: Int) -> String {
    "campaign 1\nsettle\n" + (0..<10 * scale).map { "propose 2 v\($0)\nsettle\nexpect committed \($0 + 2) v\($0)\n" }.joined()
  }

  private static func lesson(scale: Int) -> String {
    "# Long\nteaches patience\npage Start\ncampaign 1\nsettle\n| {S1|leader} leads.\n"
      + (0..<10 * scale).map { "page Value \($0)\npropose 2 v\($0)\nsettle\n| ‘{v\($0)|committed \($0 + 2)}’ is committed.\n" }.joined()
  }
}
