import Explanations
import Foundation
import Runs
import Simulation
import TestSupport
import Testing
import TextFormats

/// To update the pages: `FASTRAFT_RECORD=1 swift test --filter ReferenceTests`.
@Suite("The manual's tables and glossary are generated from the program's") struct ReferenceTests {
  private static let path = "Documentation/Reference/Scenarios.md"
  private static let verificationPath = "Documentation/Internals/Verification.md"
  /// The arguments whose grammar the page states once, above the commands.
  private static let arguments = [
    ("MESSAGE", "NUMBER | FROM>TO [KIND] [INDEX] [nth N] | all [but] [KIND] [INDEX] [from NODE] [to NODE]"),
    ("LINKS", "NODE NODE | NODE>NODE … | NODE-NODE …"),
  ]

  private static func table(_ rows: [[String]]) -> String {
    let all = [rows[0], rows[0].map { _ in "---" }] + rows.dropFirst()
    return all.map { "| " + $0.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |\n" }.joined()
  }

  private static var sections: [(name: String, rows: [[String]])] {
    let commands = Verbs.all.map { verb in
      var usage = verb.name == "expect" ? "expect EXPECTATION" : verb.usage
      for (name, grammar) in arguments { usage.replace(grammar, with: name) }
      return ["`\(usage)`", verb.help, Verbs.synonyms[verb.name, default: []].map { "`\($0)`" }.joined(separator: ", ")]
    }
    let limits = [
      ["scenario, lesson or transcript file", "\(InputLimits.fileBytes >> 20) MiB"],
      ["theme or configuration file", "\(InputLimits.tomlBytes >> 20) MiB"], ["one key or value", "\(InputLimits.valueBytes >> 10) KiB"],
      ["all keys and values of a file's commands, counting repetitions", "\(InputLimits.totalValueBytes >> 20) MiB"],
      ["words in a line", "\(InputLimits.wordsPerLine)"], ["commands in a file, counting repetitions", "\(InputLimits.commands)"],
      ["events of a run on the screen, a scenario, a lesson or a share token", "\(InputLimits.events)"],
      ["count of `tick`, `step` and `play`", "\(InputLimits.count)"], ["count of `repeat`", "\(InputLimits.repeatCount)"],
      ["messages and writes that one command may leave waiting", "\(InputLimits.waitingMessages)"],
      ["depth of `not`, and of TOML tables and lists", "\(InputLimits.nesting)"],
      ["characters of a share token", "\(ShareToken.characterCountMax)"],
    ]
    return [
      ("settings", [["setting", "meaning"]] + ScenarioSettings.all.map { ["`\($0.usage)`", $0.help] }),
      ("commands", [["command", "effect", "also"]] + commands),
      ("expectations", [["expectation", "holds if"]] + Expectation.forms.map { ["`\($0.usage)`", $0.help] }),
      ("limits", [["what", "limit"]] + limits),
    ]
  }

  @Test func tablesAreCurrent() throws { try expect(Self.sections, in: Self.path) }

  @Test func mutantCountsAreCurrent() throws {
    let kinds: KeyValuePairs<Mutant.Verdict, String> = [
      .unsafe: "breaks a safety property", .livenessOnly: "slows or stops progress",
      .robustnessOnly: "matters only with faulty peers, or for memory", .safeWhereSearched: "does no harm that a search has found",
    ]
    try #require(kinds.count == Mutant.Verdict.allCases.count)
    let rows = kinds.map { verdict, effect in
      let mutants = Mutant.all.filter { $0.verdict == verdict }
      let shown = mutants.filter { BuiltInScenario.named($0.scenarioName) != nil }
      return [effect, "\(mutants.count)", "\(shown.count)"]
    }
    try expect([("mutants", [["disabling the guard", "mutants", "with a scenario of their own"]] + rows)], in: Self.verificationPath)
  }

  @Test func glossaryIsCurrent() throws {
    let definitions = Glossary.entries.map { "## \($0.word)\n\n\($0.text)\n" }
    try expect(texts: [("glossary", definitions.joined(separator: "\n"))], in: "Documentation/Reference/Glossary.md")
  }

  /// The node is in another package, so this reads its source. The server's tests check that every exported metric has a help text there.
  @Test func metricsAreCurrent() throws {
    let source = try SourceTree.text("RealNodes/Sources/fastraft-node/API/PrometheusMetrics.swift")
    let rows = source.matches(of: /"(raft_\w+)":\s+"(.+)",\n/).map { ["`\($0.1)`", String($0.2)] }
    try #require(rows.count > 20)
    try #require(rows.count == source.ranges(of: "\"raft_").count)
    try expect([("metrics", [["metric", "meaning"]] + rows)], in: "Documentation/Operating/Monitoring.md")
  }

  @Test func alertsUseExportedMetrics() throws {
    let parts = try SourceTree.text("Documentation/Operating/Monitoring.md").components(separatedBy: "<!-- metrics -->")
    try #require(parts.count == 2)
    let used = parts[0].matches(of: /raft_\w+/).map { $0.output.replacing(/_(bucket|sum|count)$/, with: "") }
    #expect(used.count > 5)
    for name in used { #expect(parts[1].contains("`\(name)`")) }
  }

  private func expect(_ sections: [(name: String, rows: [[String]])], in path: String) throws {
    try expect(texts: sections.map { ($0.name, Self.table($0.rows)) }, in: path)
  }

  private func expect(texts sections: [(name: String, text: String)], in path: String) throws {
    let page = try SourceTree.text(path)
    var generated = page
    for (name, text) in sections {
      let start = try #require(generated.firstRange(of: "<!-- \(name) -->\n")).upperBound
      let end = try #require(generated.firstRange(of: "<!-- end of \(name) -->")).lowerBound
      generated.replaceSubrange(start..<end, with: "\n" + text + "\n")
    }
    if ProcessInfo.processInfo.environment["FASTRAFT_RECORD"] == nil {
      #expect(generated == page, "\(path) is out of date")
    } else {
      try generated.write(to: SourceTree.root.appending(path: path), atomically: true, encoding: .utf8)
    }
  }

  @Test func examplesHold() throws {
    let examples = try SourceTree.text(Self.path).components(separatedBy: "```").filter { $0.hasPrefix("text\n") }
    #expect(examples.count == 4)
    for example in examples {
      var runner = ScenarioRunner(
        scenario: try Scenario.parse(String(example.dropFirst(5)), file: Self.path, rules: .current), file: Self.path)
      if case .failed(let failure) = runner.runToEnd() { throw failure }
    }
  }
}
