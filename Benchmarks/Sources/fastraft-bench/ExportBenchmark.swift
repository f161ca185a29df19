import ArgumentParser
import Foundation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation

/// `fastraft-bench export`: how the time to write a web page grows with the run.
struct ExportBenchmark: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "export", abstract: "Export runs and lessons of 1, 10 and 100 times the usual size as web pages.",
    discussion: "Growth is the processor time per event relative to the usual size, so 1.0 is linear.")

  func run() throws {
    print("input        scale   events       ms      KiB  growth")
    try measure("idle ticks") { try Self.page(["tick \(19 * $0)"]) }
    try measure("proposals") { try Self.page((0..<3 * $0).flatMap { ["propose 2 v\($0)", "settle"] }) }
    try measure("one burst") { try Self.page((0..<3 * $0).map { "propose 2 v\($0)" } + ["settle"]) }
    try measure("lesson") { scale in
      let pages: [String] = (0..<3 * scale).map { "page Value\npropose 2 v\($0)\nsettle\n| {S1|leader} leads.\n" }
      let text: String = "# Long\nteaches patience\npage Start\ncampaign 1\nsettle\n| {S1|leader} leads.\n" + pages.joined()
      let lesson: LessonPlayback = try LessonPlayback(try Lesson.parse(text, file: "lesson"), file: "lesson")
      return (lesson.run.eventCount, { WebPageExport.text(of: lesson) })
    }
  }

  private typealias Page = (eventCount: Int, export: () -> String)

  private static func page(_ commands: [String]) throws -> Page {
    var run: Run = Run(settings: ClusterSettings())
    for command in ["campaign 1", "settle"] + commands { try run.perform(line: command) }
    return (run.eventCount, { WebPageExport.text(of: run) })
  }

  private func measure(_ name: String, page: (_ scale: Int) throws -> Page) throws {
    // The first export also hashes the page's script.
    _ = WebPageExport.text(of: Run(settings: ClusterSettings()))
    var usual: Double?
    for scale in [1, 10, 100] {
      let page: Page = try page(scale)
      let start: clock_t = clock()
      let size: Int = page.export().utf8.count
      let milliseconds: Double = Double(clock() - start) * 1000 / Double(CLOCKS_PER_SEC)
      let perEvent: Double = milliseconds / Double(page.eventCount)
      usual = usual ?? perEvent
      let growth: Double = perEvent / (usual ?? perEvent)
      let figures: String = String(format: "%6d %8d %8.0f %8d %7.2f", scale, page.eventCount, milliseconds, size / 1024, growth)
      print(name.padding(toLength: 12, withPad: " ", startingAt: 0) + figures)
    }
  }
}
