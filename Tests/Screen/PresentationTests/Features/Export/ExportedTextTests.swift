import Exports
import Foundation
import Lessons
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

/// Exports values and titles in which every delimiter is surrounded by awkward Unicode scalars: combining marks, prepended characters,
/// controls and noncharacters.
@Suite("User-supplied text is escaped in every export") struct ExportedTextTests {
  private static let delimiters = [
    "</script>", "<b id=marker>", "<!--", "</title>", "]]>", "&amp;", "\"", "'", "\\", "{{data}}", "{{script}}", "$$x$$", ";", "#", "%%",
    "```", " end ", "style:", "\nS1 {\"S1\":9}", "\r\n", "\u{1B}[31m",
  ]
  private static let scalars = [
    "\u{301}", "\u{338}", "\u{E33}", "\u{1F3FD}", "\u{200D}", "\u{FE0F}", "\u{600}", "\u{110BD}", "\u{D4E}", "\u{0}", "\u{7}", "\u{B}",
    "\u{7F}",
    "\u{85}", "\u{9B}", "\u{2028}", "\u{202E}", "\u{1FFFE}", "\u{FFFE}", "\u{FFFF}", "\u{10FFFF}",
  ]
  private let theme = Theme(name: "test", styles: [:])
  private let size = Size(width: 120, height: 36)

  /// Returns a string in which each delimiter is surrounded by two random elements of `scalars`. Exported images show only the start of a
  /// long value, so the seed also rotates the delimiters to give each one a chance to appear.
  private func text(seed: Int) -> String {
    let random = Randomness(seed: UInt64(seed))
    func scalar(_ ordinal: Int) -> String {
      Self.scalars[Int(random.draw(.swarm, ordinal: UInt64(ordinal), below: UInt64(Self.scalars.count)))]
    }
    return Self.delimiters.indices.map { scalar(2 * $0) + Self.delimiters[($0 + seed) % Self.delimiters.count] + scalar(2 * $0 + 1) }
      .joined()
  }

  private func run(_ value: String) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: 2))
    for line in ["campaign 1", "settle"] { try run.perform(line: line) }
    run.apply(.propose(node: 2, value: value))
    try run.perform(line: "settle")
    return run
  }

  private func lines(_ text: String) -> [Data] { Array(text.utf8).split(separator: 0x0A).map { Data($0) } }

  private func contains(_ text: String, _ part: String) -> Bool { Data(text.utf8).range(of: Data(part.utf8)) != nil }

  private func strings(in json: Any) -> [String] {
    if let text = json as? String { return [text] }
    return ((json as? [String: Any]).map { Array($0.values) } ?? json as? [Any] ?? []).flatMap(strings)
  }

  /// Counts the tags in a page. User text must not add any, so a higher count reveals injected markup.
  private func tagCount(_ page: String) -> Int { page.utf8.count { $0 == UInt8(ascii: "<") } }

  @Test(arguments: Sample.take(3, of: Array(delimiters.indices))) func runFormats(seed: Int) throws {
    let value = text(seed: seed)
    let (awkward, plain) = (try run(value), try run("x"))
    for format in ExportFormat.allCases {
      let (text, reference) = (format.export(awkward, title: value).text, format.export(plain, title: "x").text)
      #expect(PlainText.sanitized(text, isDocument: true).utf8.elementsEqual(text.utf8), "\(format) is not safe to print")
      switch format {
      case .jsonl:
        let objects = try lines(text).map { try JSONSerialization.jsonObject(with: $0) }
        #expect(objects.count == awkward.eventCount + 1 && strings(in: objects).contains { contains($0, value) })
      case .shiviz, .trace: #expect(lines(text).count == lines(reference).count)
      case .mermaid:
        #expect(lines(text).count == lines(reference).count)
        let bare = text.replacingOccurrences(of: "#[0-9]+;|->>", with: "", options: .regularExpression)
        #expect(!bare.utf8.contains { "#;<>$%`&".utf8.contains($0) } && !contains(bare, " end "))
      case .html:
        #expect(tagCount(text) == tagCount(reference))
        let line = try #require(lines(text).first { $0.starts(with: Data("<script id=\"data\"".utf8)) })
        let data = try JSONSerialization.jsonObject(with: Data(line.drop { $0 != UInt8(ascii: "{") }.dropLast("</script>".utf8.count)))
        #expect(strings(in: data).contains { contains($0, value) })
        #expect(lines(text).count { $0.range(of: Data("use strict".utf8)) != nil } == 1, "a placeholder in the title was filled")
      }
    }
    let pages = try [(awkward, value), (plain, "x")].map { try #require(ClusterScreen(run: $0.0, scenarioTitle: $0.1).racePage()) }
    #expect(tagCount(pages[0]) == tagCount(pages[1]))
  }

  @Test(arguments: Sample.take(2, of: Array(delimiters.indices))) func pictures(seed: Int) throws {
    let value = text(seed: seed)
    let run = try run(value)
    let screen = ClusterScreen(run: run, scenarioTitle: value)
    for part in [nil, ScreenPart.messages] {
      let svg = screen.picture(.svg, of: part, size: size, glyphs: .unicode, theme: theme) ?? ""
      let reader = SVGReader()
      #expect(reader.read(svg))
      #expect(Set(reader.elements.map(\.name)).isSubset(of: ["svg", "title", "g", "rect", "path", "circle", "text", "tspan"]))
    }
    let text = screen.picture(.text, of: nil, size: size, glyphs: .unicode, theme: theme) ?? ""
    #expect(text.contains("fastraft"))
    #expect(PlainText.sanitized(text, isDocument: true).utf8.elementsEqual(text.utf8))
    let cast = ScreenFilm(screen, size: size, glyphs: .unicode, theme: theme).recording(of: run.cursor...run.cursor).text
    let objects = try lines(cast).map { try JSONSerialization.jsonObject(with: $0) }
    let title = try #require((objects[0] as? [String: Any])?["title"] as? String)
    #expect(!title.isEmpty && !title.unicodeScalars.contains { $0.properties.generalCategory == .control })
    #expect(objects.count > 1 && !strings(in: objects[1]).contains { contains($0, "\u{1B}[31m") || contains($0, "\u{9B}") })
  }

  @Test func lessonPages() throws {
    let source = "# Title\nteaches escaping\npage One\ncampaign 1\nsettle\n| {S1|leader} leads.\n"
    var lesson = try Lesson.parse(source, file: "lesson", rules: .current)
    let reference = WebPageExport.text(of: try LessonPlayback(lesson, file: "lesson"))
    for seed in 0..<3 {
      (lesson.title, lesson.pages[0].title) = (text(seed: seed), text(seed: seed + 3))
      #expect(tagCount(WebPageExport.text(of: try LessonPlayback(lesson, file: "lesson"))) == tagCount(reference))
    }
  }
}
