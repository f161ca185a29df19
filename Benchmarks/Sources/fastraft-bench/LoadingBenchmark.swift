import ArgumentParser
import Foundation
import RaftLessons
import RaftSession
import RaftSimulation

/// `fastraft-bench loading`: measures how the time to open a file grows with its size.
struct LoadingBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "loading",
    abstract: "Open scenarios and lessons of 1, 10 and 100 times the usual size.",
    discussion: "Growth is the time per line relative to the usual size, so 1.0 is linear.")

  func run() throws {
    print("input            scale    lines       ms  growth")
    try measure("saved session", text: Self.session, open: Self.openScenario)
    try measure("proposals", text: Self.proposals, open: Self.openScenario)
    try measure("lesson --check", text: Self.lesson) {
      _ = try LessonPlayback(try Lesson.parse($0, file: "lesson"), file: "lesson", checksProse: true)
    }
    print("peak memory: \(Self.peakMebibytes) MiB")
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
    var runner: ScenarioRunner = ScenarioRunner(scenario: try Scenario.parse(text, file: "scenario"), file: "scenario")
    if case .failed(let failure) = runner.runToEnd() { throw failure }
  }

  /// Returns the session file that `:save` writes after `:play`, with one line per event.
  private static func session(scale: Int) throws -> String {
    var run: Run = Run(settings: ClusterSettings())
    for _ in 0..<scale { try run.perform(line: "play 300") }
    return run.sessionText()
  }

  private static func proposals(scale: Int) -> String {
    "campaign 1\nsettle\n" + (0..<10 * scale).map { "propose 2 v\($0)\nsettle\nexpect committed \($0 + 2) v\($0)\n" }.joined()
  }

  private static func lesson(scale: Int) -> String {
    "# Long\nteaches patience\npage Start\ncampaign 1\nsettle\n| {S1|leader} leads.\n"
      + (0..<10 * scale).map { "page Value \($0)\npropose 2 v\($0)\nsettle\n| ‘{v\($0)|committed \($0 + 2)}’ is committed.\n" }.joined()
  }
}
