import Raft
import Runs
import Simulation
import TestRuns
import Testing

@Suite("A figure of logs") struct LogFigureTests {
  @Test(arguments: [
    "5 6 7 | 5 8 | -", "567 58 -", "567, 58, -", "5,6,7/5,8/-", "S1: 5 6 7 S2: 5 8 S3:", "(a) 5 6 7 (b) 5 8 (c) empty", "t5 t6 t7|t5 t8|-",
    "[5, 6, 7] | [5, 8] | []", "5 6 7\r\n5 8\r\n-\r\n", "    1 2 3\nS1: 5 6 7\nS2: 5 8\nS3:\n",
    "Server 1:\t5\t6\t7\nServer 2:\t5\t8\nServer 3:",
    "| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 5 | 6 | 7 |\n| S2 | 5 | 8 | |\n| S3 | | | |",
    "| Server | 1 | 2 | 3 |\n| S1 | 5 | 6 | 7 |\n| S2 | 5 | 8 |\n| S3 |", "1 2 3 | S1:5 6 7 | S2: 5 8 | S3:",
    "S3: - | S1 (leader): 5 6 7 | S2: 5 8",
    "A 5 6 7 (leader) | B 5 8 | C: -", "Server 1 5 6 7 | Server 2 5 8 | Server 3", "leader for term 8: 5 6 7 | (a) 5 8 | (b)",
  ])
  func isReadInAnyUsualForm(text: String) throws {
    #expect(try LogFigure.logs(in: text).map { $0.entries.map(\.term) } == [[5, 6, 7], [5, 8], []])
  }

  @Test(arguments: [
    ("567 | 58", "may be one term or several"), ("10 12", "unclear where each log ends"), ("1 1 (x)", "unclear where each log ends"),
    ("1|1|1|1|1|1|1|1|1|1", "there are 10 logs"), ("1 1 2 3 2", "unclear where each log ends"),
    ("10 11 12\nS1: 3\nS2: 3 3 4", "the indexes start at 10"), ("S1: 1\nS2: 1\nFigure 3", "names no node"),
    ("S0: 1 | S1: 1", "the numbers 0, 1"),
    ("1 1 2 commit: 2 | 1", "has no term"), ("S1: 1:100 1:101 | S2: 1:100", "has no term"), ("(1,1) (1,2) | (1,1)", "in log 1"),
    ("1 | | 2", "nothing between"), ("1 2 | 1 0", "in log 2"), ("|", "there are no logs"),
  ])
  func isRefusedWithItsCause(text: String, cause: String) {
    #expect(#expect(throws: CommandSyntaxError.self) { try LogFigure.logs(in: text) }?.problem.contains(cause) == true)
  }

  @Test(arguments: ["1 2 | -", "- | - | -", "t12 | t12", "t1 t2 |", #"t1 ✓ ["a | b" t2] .. (5) | t1 (x/y)"#])
  func isWrittenAsItIsRead(text: String) throws {
    #expect(LogFigure.text(of: try LogFigure.logs(in: text)) == text)
  }

  @Test func setsTheSizeAndTheProtocolOfAScenario() throws {
    let classic = try Scenario.parse("given logs 567 58 58\n", file: "f", rules: .current)
    #expect(classic.settings.nodeCount == 3 && !classic.settings.fastPath && classic.allWarnings().isEmpty)
    #expect(try Scenario.parse("given logs 1 (x) | 1\ncluster seed=4\n", file: "f", rules: .current).settings.fastPath)
    #expect(
      #expect(throws: ScenarioError.self) { try Scenario.parse("cluster nodes=5\ngiven logs 1|1|1\n", file: "f", rules: .current) }?.line
        == 2)
  }

  @Test func canBeExpected() throws {
    let start = "given logs 12 1 1\ncampaign 2 with 3\n"
    _ = try Run.passing(start + "expect logs 1 2 | 1 3 | 1\n")
    #expect(throws: ScenarioFailure.self) { try Run.passing(start + "expect logs 12 1 1\n") }
  }
}
