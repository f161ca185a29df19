import TestSupport
import Testing

/// A time limit includes the time that a task spends in the queue, behind thousands of other tests.
@Suite("Time limits") struct TimeLimitTests {
  @Test("No test of the main package has a time limit") func none() throws {
    let trait = #/\.timeLimit\(/#
    let files = try SourceTree.files(below: "Tests", suffix: ".swift")
    try #require(!files.isEmpty)
    let limited = try files.filter { file in
      let lines = try SourceTree.text(file).split(separator: "\n")
      return lines.contains { $0.contains("timeLimit") && $0.contains(trait) }
    }
    #expect(limited == [])
  }
}
