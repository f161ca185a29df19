import Foundation
import TestSupport
import Testing
import Traces

@Suite("Finding the clusters in a program's output")
struct RunTests {
  private static let first = "start; elect 0 1; elect 1 2"
  private static let second = "start; elect 2 1"
  private static let crashes = "0 crash; 1 crash; 2 crash"
  private static let restarts = "0 restart; 1 restart; 2 restart"
  private static let recordings = SourceTree.root.appending(path: "../shared/trace-cases").standardized.path

  private static let outputs: [(Script, Int)] = [
    ("\(first); \(second)", 2), ("\(first); \(crashes); \(second)", 2), ("elect 0 1; elect 1 2; elect 2 1", 2),
    ("\(restarts); \(first); \(crashes); \(restarts); \(second)", 2),
    ("ci | === RUN   TestA; \(first); ci | === RUN   TestB; \(second)", 2),
    ("=== RUN   TestA/one; \(first); === RUN   TestA/two; \(second)", 2),
    ("=== RUN   TestA/one; \(first); === RUN   TestA/two; elect 2 3", 1),
    ("=== RUN   TestA; === RUN   TestB; === CONT  TestA; start; === CONT  TestB; \(second); === NAME  TestA; elect 0 1", 2),
    // Nodes print an empty state before they read their disks.
    ("\(first); \(crashes); \(times(3) { "\($0 - 1) is follower 0 -1; \($0 - 1) is follower 2 1" }); elect 0 3", 1),
    // The old leader's thread prints once more.
    ("\(first); === RUN   TestB; start; 1 is leader 2 1; 1/0 A term:2 prevIndex:0 entries:0; elect 1 1", 2),
  ]

  @Test("A correct program's clusters are told apart", arguments: outputs)
  func clusters(script: Script, count: Int) throws {
    #expect(try script.runs().count == count)
    try script.expect([])
  }

  @Test(
    "Nodes that lose their state are not taken for a new cluster",
    arguments: ["\(crashes); \(restarts); \(second)", "0 is follower 0 -1; 0/1 V"])
  func amnesia(rest: String) throws {
    let runs = try Script("\(Self.first); 1>0 A term:2; 0>1 AR term:2; \(rest)").runs()
    #expect(runs.map(\.firstViolation?.rule) == [.termsIncrease])
  }

  @Test("Each run gets the result of its own test") func results() throws {
    let outputs: [Script] = [
      "\(Self.first); --- FAIL: TestA (1s); \(Self.second); FAIL; exit status 1",
      "t.py::test_a; \(Self.first); FAILED; t.py::test_b; \(Self.second); PASSED; ____ test_a ____; FAILED t.py::test_a - assert 0",
      "=== RUN   TestA; === RUN   TestA/x; \(Self.first); === RUN   TestA/y; \(Self.second); --- FAIL: TestA; --- FAIL: TestA/x; --- PASS: TestA/y",
    ]
    for output in outputs { #expect(try output.runs().map(\.hasFailed) == [true, false], "\(output.lines.suffix(1))") }
  }

  @Test("Parallel tests that share their output are refused") func parallel() {
    let script: Script = "=== RUN   TestA; === RUN   TestB; === CONT  TestA; === CONT  TestB; start; start; elect 0 1; elect 1 1"
    #expect(Self.refusal(script.text)?.hasSuffix("with go test -parallel 1") == true)
  }

  @Test("A file that is grouped by node is put in order") func grouped() throws {
    let lines = Script("\(leading(entries: 1)); \(replicate(1, to: 1)); 0 is leader 1 0 1").lines
    let runs = try read(["0", "1", "2"].flatMap { node in lines.filter { $0.hasPrefix(node) } }.joined(separator: "\n")).runs()
    #expect(runs.map(\.findings) == [[]])
    #expect(TraceReport(runs).lines.contains { $0.hasPrefix("The file is grouped by node") })
  }

  @Test("Rotated files are joined, and a lone one is not blamed for what it lacks") func rotated() throws {
    let lines = Script(stringLiteral: Self.first + "; elect 2 3").lines.map(expand)
    let cut = lines.count - 13
    func runs(_ files: [(String, ArraySlice<String>)]) throws -> [TraceRun] {
      var reader = TraceReader(files: files.map(\.0))
      for (number, file) in files.enumerated() { try reader.read(Array(file.1.joined(separator: "\n").utf8), file: number) }
      return try reader.checked(isComplete: true).runs
    }
    let joined = try runs([("run.log", lines[cut...]), ("run.log.1", lines[20..<cut]), ("run.log.2", lines[..<20])])
    #expect(joined.map(\.findings) == [[]] && joined.first?.location(of: 1).file == "run.log.2")
    #expect(try runs([("run.log", lines[cut...])]).map(\.findings) == [[]])
  }

  private static func refusal(_ text: String) -> String? {
    do { _ = try read(text).checked(isComplete: true) } catch { return "\(error)" }
    return nil
  }

  private static let mistakes: [(String, String)] = [
    ("0 state term:0 commit:-1", #"f0:1: "commit" is -1, so the log indexes seem to begin at 0"#),
    ("0 log from:0 entries:[{term:1}]", #"f0:1: "from" is below 1"#), ("0 apply index:0", #"f0:1: "index" is below 1"#),
    ("0 log from:1 entries:[{term:0},{term:1}]", "f0:1: entry 1 has term 0, so it seems to be a placeholder"),
    (
      "0 state role:\"leader\" term:1\n0 log from:1 entries:[{term:1},{term:1}]\n0 log from:2 entries:[]\n0 apply index:2",
      "f0:3: the log seems to have been compacted"
    ),
    ("0 state term:1\n0 state role:2", #"f0:2: the role is the number "2""#),
    (
      "1 log from:1 entries:[{term:1,value:1},{term:1,value:2}]\n0 log from:1 entries:[{term:1,value:1},{term:1,value:2}]\n"
        + "0 snapshot index:1 term:1\n0 log from:2 entries:[{term:1,value:1},{term:1,value:2}]",
      "f0:4: the log seems to begin with a placeholder"
    ),
    ("0 state term:1\n@raft node=0 event=crash\n@raft node=1 event=crash", "f0:2: expected a JSON object after @raft"),
  ]

  @Test("A printing mistake is named, and the run does not pass", arguments: mistakes)
  func refused(text: String, cause: String) { #expect(Self.refusal(text)?.prefix(cause.count) == cause[...]) }

  @Test("A compressed file is refused as such") func compressed() {
    var reader = TraceReader(files: ["f"])
    #expect(throws: TraceError("f: the file is gzipped; unpack it with gunzip")) { try reader.read([0x1F, 0x8B, 8, 0, 0]) }
  }

  private static let spellings: [(String, [String])] = [
    (#"0 state role:"Role.LEADER" term:1; 1 state role:"StateLeader" currentTerm:1"#, ["2 one-leader"]),
    ("0 state term:1 votedFor:1; 0 vote for:2; 0 state term:1 votedFor:2", ["3 one-vote"]),
    (#"0 send id:1 to:1 type:"Vote" term:1 granted:1; 0 send id:2 to:2 type:"Vote" term:1 voteGranted:true"#, ["2 one-vote"]),
    ("0 apply index:1 value:0.00001; 1 apply index:1 value:1e-05", []),
    ("0 log from:0 entries:[{term:0},{term:1,value:1}]; 1 log from:1 entries:[{term:1,value:2}]", ["2 log-matching"]),
    (#"0 call id:1 op:"get" key:"k"; 0 return id:1 value:"x" error:"OK""#, ["2 linearizable"]),
    (
      #"{"Action":"output","Output":"@raft {\"node\":0,\"eve"}; {"Action":"output","Output":"nt\":\"state\",\"term\":2}\n"}; 0 state term:1"#,
      ["3 terms-never-decrease"]
    ),
  ]

  @Test("Unambiguous spellings are read", arguments: spellings)
  func spelled(text: String, expected: [String]) throws { #expect(try findings(text.replacing("; ", with: "\n")) == expected) }

  @Test("Lines are counted with any line end", arguments: ["\n", "\r", "\r\n"])
  func lineEnds(end: String) throws {
    let run = try #require(try TraceReader.runs(in: ["0 state term:2", "x", "0 state term:1"].map(expand).joined(separator: end)).first)
    #expect(run.firstViolation.map { run.location(of: $0.step).line } == 3)
  }

  /// The traces are model-written reductions of real failures, and their verdicts are model-labelled.
  @Test("The examples get the expected status and line") func examples() throws {
    try expectVerdicts(in: SourceTree.root.appending(path: "Tests/Importers/TracesTests/Cases").path)
  }

  @Test(
    "Recorded runs of other people's correct programs are not accused",
    .enabled(if: FileManager.default.fileExists(atPath: recordings), "the recordings are not distributed with fastraft"))
  func recordedRuns() throws {
    try expectVerdicts(in: Self.recordings, prefix: "real-")
  }

  /// Checks the files that `expected.tsv` lists, if their names start with `prefix`.
  private func expectVerdicts(in directory: String, prefix: String = "") throws {
    let table = try String(contentsOfFile: directory + "/expected.tsv", encoding: .utf8)
    let rows = table.split(separator: "\n").dropFirst().filter { $0.hasPrefix(prefix) }
    try #require(!rows.isEmpty)
    for row in rows {
      let columns = row.split(separator: "\t")
      var reader = TraceReader(files: ["f"])
      try reader.read(Array(try Data(contentsOf: URL(filePath: "\(directory)/\(columns[0])"))))
      var result: String
      do {
        let runs = try reader.checked(isComplete: true).runs
        let line = runs.lazy.compactMap { run in run.findings.first { $0.certainty != .warning }.map { run.location(of: $0.step).line } }
          .first
        result = "\(TraceReport(runs).hasViolation ? 1 : 0) \(line.map(String.init) ?? "-")"
      } catch { result = "2 \(error.description.split(separator: ":")[1])" }
      #expect(result == "\(columns[1]) \(columns[2])", "\(columns[0])")
    }
  }
}
