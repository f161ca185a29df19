import Foundation
import RaftTeaching
import Testing

/// `fastraft texts` prints what stands in tables and what runs tell. Errors and notices stand where they are said, so this reads the sources.
@Suite("Every text in the sources") struct TextCatalogueTests {
  private static let sources = URL(filePath: #filePath).appending(path: "../../../Sources").standardized

  @Test("is in one catalogue, type by type, and has none of the listed habits") func catalogue() throws {
    let files = try FileManager.default.subpathsOfDirectory(atPath: Self.sources.path).sorted()
    let texts = try files.filter { $0.hasSuffix(".swift") && !$0.hasSuffix("/PlainEnglish.swift") }.flatMap { file in
      SourceTexts(try String(contentsOf: Self.sources.appending(path: file), encoding: .utf8)).sentences.map {
        ShownText(file, $0, isNote: true)
      }
    }
    #expect(texts.count > 3_000)
    // A grammar is no sentence.
    for text in texts where !text.text.contains(" | ") {
      for problem in text.problems { Issue.record("\(text.place): \(problem)") }
    }
    guard let path = ProcessInfo.processInfo.environment["FASTRAFT_TEXTS"] else { return }
    try texts.map { "\($0.place)  \($0.text)\n" }.joined().write(toFile: path, atomically: true, encoding: .utf8)
  }

  @Test("is found also within another, over several lines, and joined from parts") func finding() {
    let source = #"""
      say("the leader \(isUp ? "is up again" : name(of: id)) " // "not in a comment"
        + "goes on", "word", """
        one "long" \
        line
        """)
      """#
    #expect(SourceTexts(source).sentences == ["is up again", "the leader … goes on", "one \"long\" line"])
  }
}
