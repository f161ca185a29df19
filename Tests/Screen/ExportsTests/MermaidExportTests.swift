import Exports
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Mermaid export") struct MermaidExportTests {
  @Test(
    "every scenario is a diagram; its arrows are the messages that arrived", arguments: Sample.take(10, of: BuiltInScenario.all.map(\.name))
  )
  func scenarios(name: String) throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    var checker = MermaidChecker()
    let problem = checker.read(MermaidExport.export(runner.run).text)
    #expect(problem == nil)
    let delivered = (1...runner.run.eventCount).compactMap { runner.run.record(of: $0)?.facts.first }.filter {
      if case .delivered(let item) = $0 { !item.isHeartbeat } else { false }
    }
    #expect(checker.arrowCount >= delivered.count)
    #expect(checker.noteCount > 0)
    #expect(checker.participants.count == runner.run.cluster.nodes.count)
  }

  @Test("values that would end a statement, a block or the diagram are escaped")
  func escapes() throws {
    let values = [
      "a;b", "end", "END loop", "#1", "<b>", "%% x", "a:b,c", "x->>y", "S1-xS2", "+S1", "{curly} [square] \"quoted\"", "loop", "alt",
      "rect rgb(1,2,3)",
      "participant S1", "note over S1", "a\nb", "日本語", "&amp;",
    ]
    for value in values {
      var run = Run(settings: ClusterSettings(nodeCount: 1))
      run.apply(.campaign(1))
      run.apply(.propose(node: 1, value: value))
      let text = MermaidExport.export(run).text
      #expect(MermaidChecker.problem(in: text) == nil, "\(value)")
    }
  }

  @Test("the checker accepts what the documentation shows", arguments: accepted)
  func accepts(body: String) { #expect(MermaidChecker.problem(in: "sequenceDiagram\n" + body) == nil) }

  @Test("the checker refuses invalid diagrams, naming the line and the reason", arguments: refused)
  func refuses(body: String, reason: String) throws {
    let problem = try #require(MermaidChecker.problem(in: "sequenceDiagram\n" + body), "\(body)")
    #expect(problem.contains(reason), "\(problem)")
  }

  @Test("A run that is too long is truncated at an event, and the rest can be exported from there")
  func tooLong() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 5))
    for line in ["campaign 1", "settle"] { try run.perform(line: line) }
    for number in 1...60 {
      try run.perform(line: "propose 2 value\(number)")
      try run.perform(line: "settle")
    }
    let first = MermaidExport.export(run)
    let truncation = try #require(first.truncation)
    #expect(truncation.lastWanted == run.eventCount && truncation.warning.contains("--first-event and --to"))
    #expect(first.text.contains("do not fit") && MermaidChecker.problem(in: first.text) == nil)
    let same = MermaidExport.export(run, events: 1...truncation.lastWritten)
    #expect(same.truncation == nil && first.text.hasPrefix(same.text))
    let rest = MermaidExport.export(run, events: truncation.lastWritten + 1...run.eventCount)
    #expect(rest.text.contains("value60") && !rest.text.contains("‘value1’"))
  }

  /// Mermaid 11.6 accepts and rejects the diagrams below just as `MermaidChecker` does, except for some that only the checker rejects.
  private static let two = "participant A\nparticipant B\n"
  static let accepted = [
    two + "A->>B: hello", two + "A-->>B: hello\nA-xB: lost\nA--xB: lost\nA-)B: async\nA--)B: async\nA->B: line\nA-->B: dotted",
    two + "A<<->>B: both", "participant A as Alice in front\nactor B\nA->>B: hello", two + "A->>+B: ask\nB-->>-A: answer",
    two + "activate A\nA->>B: x\ndeactivate A", two + "Note over A: x\nNote over A,B: both\nnote right of B: r\nNote left of A: l",
    two + "loop every tick\nA->>B: x\nend", two + "alt yes\nA->>B: x\nelse no\nB->>A: y\nend",
    two + "opt maybe\nrect rgb(0, 255, 0)\nA->>B: x\nend\nend", two + "par one\nA->>B: x\nand two\nB->>A: y\nend",
    two + "critical x\nA->>B: y\noption z\nB->>A: w\nend\nbreak stop\nA->>B: z\nend",
    two + "%% a comment; with anything #\nA->>B: I #9829; you #59; #35;",
    "autonumber\n" + two + "A->>B: 1: a, b -> c (end)",
  ]
  static let refused = [
    ("A->>B: hello", "A is not declared"), (two + "A->>B", "a colon"), (two + "A->>B:", "expected text"),
    (two + "A=>>B: x", "not a sequence diagram statement"), (two + "A->>B: x; y", "semicolon"), (two + "A->>B: #1", "bare #"),
    (two + "A->>B: the end", "word end"), (two + "loop x\nA->>B: y", "has no end"), (two + "A->>B: y\nend", "end without a block"),
    (two + "alt x\nA->>B: y\nand z\nend", "is outside par"), (two + "participant A", "declared twice"), ("participant end", "reserved"),
    (two + "Note above A: x", "over, right of or left of"), (two + "Note over A,B,A: x", "one or two"),
    (two + "Note over C: x", "C is not declared"),
    (two + "Note over A", "colon"), (two + "A->>-B: x", "A is not active"), (two + "deactivate A", "A is not active"),
  ]
}
