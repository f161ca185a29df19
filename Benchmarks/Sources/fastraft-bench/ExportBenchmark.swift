import ArgumentParser
import Exports
import Foundation
import Lessons
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI

/// `fastraft-bench export`: measures how the time to export a web page grows with the length of the run.
struct ExportBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "export", abstract: "Export runs, lessons and talks of 1, 10 and 100 times the usual size.",
    discussion: "Growth is the processor time per event relative to the usual size, so 1.0 is linear.")

  func run() throws {
    print("input        scale   events       ms      KiB  growth")
    try measure("idle ticks") { try Self.page(["tick \(19 * $0)"]) }
    try measure("proposals") { try Self.page((0..<3 * $0).flatMap { ["propose 2 v\($0)", "settle"] }) }
    try measure("one burst") { try Self.page((0..<3 * $0).map { "propose 2 v\($0)" } + ["settle"]) }
    try measure("lesson") { scale in
      let pages: [String] = (0..<3 * scale).map { "page Value\npropose 2 v\($0)\nsettle\n| {S1|leader} leads.\n" }
      let text: String = "# Long\nteaches patience\npage Start\ncampaign 1\nsettle\n| {S1|leader} leads.\n" + pages.joined()
      let lesson: LessonPlayback = try LessonPlayback(try Lesson.parse(text, file: "lesson", rules: .current), file: "lesson")
      return (lesson.run.eventCount, { WebPageExport.text(of: lesson) })
    }
    try measure("talk") { scale in
      let screen = try Self.talk(requestCount: 3 * scale)
      guard let handout = TalkHandout(screen) else { throw ValidationError("the talk has no slides") }
      return (screen.eventCount, { WebPageExport.text(of: handout) })
    }
    try measure("talk as text") { scale in
      let screen = try Self.talk(requestCount: 3 * scale)
      return (screen.eventCount, { screen.textOfSlides(size: Size(width: 120, height: 36), glyphs: .unicode, theme: Theme(name: "dark")) })
    }
  }

  private static func talk(requestCount: Int) throws -> ClusterScreen {
    let slides = (0..<requestCount).map { "# Value \($0)\npropose 2 v\($0)\nsettle\nshow results\n" }
    var screen = ClusterScreen(run: Run(settings: ClusterSettings()))
    try screen.load(scenario: "# Long\ncluster rules=\(Release.current.name)\ncampaign 1\nsettle\n" + slides.joined(), from: "talk")
    return screen
  }

  private typealias Page = (eventCount: Int, export: () -> String)

  private static func page(_ commands: [String]) throws -> Page {
    var run: Run = Run(settings: ClusterSettings())
    for command in ["campaign 1", "settle"] + commands { try run.perform(line: command) }
    return (run.eventCount, { WebPageExport.text(of: run) })
  }

  private func measure(_ name: String, page: (_ scale: Int) throws -> Page) throws {
    let pages: [Page] = try GrowthMeasurement.scales.map(page)
    var sizes: [Int] = pages.map { _ in 0 }
    let jobs: [() -> Void] = pages.indices.map { position in { sizes[position] = pages[position].export().utf8.count } }
    let times: [Double] = try GrowthMeasurement.milliseconds(of: jobs)
    for (position, scale) in GrowthMeasurement.scales.enumerated() {
      let eventCount: Int = pages[position].eventCount
      let growth: Double = times[position] / Double(eventCount) / (times[0] / Double(pages[0].eventCount))
      let figures: String = String(format: "%6d %8d %8.0f %8d %7.2f", scale, eventCount, times[position], sizes[position] / 1024, growth)
      print(name.padding(toLength: 12, withPad: " ", startingAt: 0) + figures)
    }
  }
}
