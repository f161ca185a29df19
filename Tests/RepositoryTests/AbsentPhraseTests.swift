import TestSupport
import Testing

@Suite("A phrase that a test expects to be absent") struct AbsentPhraseTests {
  @Test("can occur, so that the expectation can fail") func everyPhraseCanOccur() throws {
    var scan = AbsentPhrases()
    for path in try ["Sources", "RealNodes/Sources"].flatMap({ try SourceTree.files(below: $0, suffix: ".swift") }) {
      scan.add(source: try SourceTree.text(path))
    }
    let texts = [("Sources", ".js"), ("Sources", ".lesson"), ("Tests/Screen/PresentationTests/Screens", ".txt")]
    for path in try texts.flatMap({ try SourceTree.files(below: $0.0, suffix: $0.1) }) { scan.add(text: try SourceTree.text(path).utf8) }
    for path in try ["Tests", "RealNodes/Tests"].flatMap({ try SourceTree.files(below: $0, suffix: ".swift") }) {
      // The tests in this folder search source code, not the program's output.
      if !path.hasPrefix("Tests/RepositoryTests/") { scan.add(test: try SourceTree.text(path), path: path) }
    }
    #expect(scan.phrases.count > 100)
    for phrase in scan.impossible {
      Issue.record(
        "\(phrase)\nNothing shows that this can occur. Use the current wording, expect it where it occurs, or assert on a value.")
    }
  }

  @Test("is reported if only a comment, a title or another negative expectation has it") func scanner() {
    var scan = AbsentPhrases()
    scan.add(
      source: #"""
        // The disk may finish 3 writes.
        let text = "\(node) finishes \(count) writes, " + "and votes for \(value) \(isLate ? "too late" : "")"
        """#)
    scan.add(
      test: #"""
        @Test("never steps down") func example() {
          #expect(!text.contains("S2 finishes 13 writes, and votes for ‘x’") && text.contains("is elected"), "lease ended")
          #expect(ways.count == 1 && !text(commit).contains("finish 3 writes"))
          #expect(try !lines.contains { $0.hasPrefix("steps down") || $0.hasSuffix("too late") })
          #expect(!shows(driver, "lease ended") && !run("not a phrase").isEmpty && reason?.contains("timed out") == false)
          let example = Case(present: ["wins"], absent: ["is elected", "wins", "timed out"])
          try terminal.waitUntilGone("Loading")
        }
        """#, path: "T")
    #expect(scan.phrases.count == 10)
    #expect(
      scan.impossible == [
        "T:3: finish 3 writes", "T:4: steps down", "T:5: lease ended", "T:5: timed out", "T:6: timed out", "T:7: Loading",
      ])
  }
}
