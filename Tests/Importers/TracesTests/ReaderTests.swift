import ClusterView
import Foundation
import TestSupport
import Testing
import Traces

@Suite("Reading traces")
struct ReaderTests {
  private static let event = #"{"node": 1, "event": "state", "term": 7}"#

  private static let outputs: [[UInt8]] = [
    Array("\u{1B}[32m12:00 x_test.go:4: @raft \(event)\u{1B}[0m\r\n".utf8), Array("\u{FEFF}\(event)\n".utf8),
    Array(#"@raft {"Node": "1", "EVENT": "State", "Term": "7", "extra": [NaN, {"x": "@raft {"}]}"#.utf8),
    Array(#"{"Action":"output","Output":"@raft {\"node\":1,\"event\":\"state\",\"term\":7}\n"}"#.utf8),
    Array(#"@raft {"node": 1, "event": "crash"}@raft \#(event)"#.utf8), [0xFF, 0, 0xC3] + "\n@raft \(event)\n".utf8,
    "\u{FEFF}😀\r\n@raft \(event)\r\n".utf16.flatMap { (unit: UInt16) -> [UInt8] in [UInt8(unit & 0xFF), UInt8(unit >> 8)] },
  ]

  @Test("An event is found in ordinary output, however the bytes are chunked", arguments: outputs)
  func found(bytes: [UInt8]) throws {
    for size in [1, 7, bytes.count] {
      var reader = TraceReader(files: ["f"])
      for start in stride(from: 0, to: bytes.count, by: size) { try reader.read(Array(bytes[start...].prefix(size))) }
      reader.finish()
      let run = try #require(try reader.runs().first)
      #expect(reader.problems.isEmpty && run.view(at: run.stepCount, indexes: 1...1).term == 7)
    }
  }

  @Test("Damaged lines are reported with their numbers, and a cut-off last line is tolerated")
  func damaged() throws {
    let long = #"@raft {"node":0,"event":"note","text":""# + String(repeating: "x", count: TraceLimits.lineBytes) + #""}"#
    let deep = #"@raft {"node":0,"x":"# + String(repeating: "[", count: 100_000)
    let lines = [
      "0 state term:1", #"@raft {"node": 0, "event": "state", "term": }"#, "0 log from:0 entries:[]", "0 stat term:1",
      #"0 state role:"boss""#,
      "0 state term:1e30", long, deep, "see @raft in the manual", #"@raft {"node": 0, "ev"#,
    ]
    let reader = try read(lines.joined(separator: "\n"))
    let places: [String] = reader.problems.map { String($0.prefix(5)) }
    try #require(places == ["f0:2:", "f0:3:", "f0:4:", "f0:5:", "f0:6:", "f0:7:", "f0:8:"])
    #expect(reader.problems[2].hasSuffix(#"did you mean "state"?"#) && reader.problems[5].hasSuffix("limit of 1 MiB"))
    #expect(reader.cutOffLines == ["f0:10"] && reader.eventCount == 1)
  }

  @Test("Unknown events are kept as notes, with one warning for each kind") func ownEvents() throws {
    let text = "0 state term:2\n0 timeout\n0 timeout\n0 state term:1"
    #expect(try read(text).unknownEvents == [#"f0:2: unknown event "timeout" is kept as a note"#])
    #expect(try findings(text) == ["4 terms-never-decrease"])
  }

  @Test("Too many nodes are refused") func nodes() throws {
    #expect(try read((0..<TraceLimits.nodes).map { "\($0) crash" }.joined(separator: "\n")).runs().first?.nodeCount == TraceLimits.nodes)
    #expect(throws: TraceError.self) { try read((0...TraceLimits.nodes).map { "\($0) crash" }.joined(separator: "\n")).runs() }
  }

  @Test("Files are merged so that a receive follows its send, whatever their times")
  func merged() throws {
    let run = try #require(try read("0 receive id:1 time:1\n0 crash time:9", "1 send id:1 to:0 time:5\n1 crash time:6").runs().first)
    #expect((1...4).map { "\(run.location(of: $0).file):\(run.location(of: $0).line)" } == ["f1:1", "f0:1", "f1:2", "f0:2"])
    let whole = "0 state term:1\n1 state term:1"
    #expect(try read(whole, whole).runs().count == 2)
  }

  @Test("State that a trace does not report is treated as unknown")
  func unknown() throws {
    let run = try #require(try read("0 log from:2 entries:[{term:1}]\n0 send id:1 to:1\n1 state term:1\n0 restart").runs().first)
    let view = run.view(at: 3, indexes: 1...3)
    #expect(view.nodes.map(\.role) == [.unreported, .unreported] && view.nodes.map(\.termText) == ["?", "1"])
    #expect(view.nodes.map { $0.cells.map(\.isKnown) } == [[false, true, true], [false, false, false]])
    #expect(view.sequence.first?.group?.messages.first?.status == .unknown)
    #expect(run.view(at: 4, indexes: 2...2).nodes[0].cells.map(\.isKnown) == [false])
  }

  @Test(
    "etcd/raft's example passes, and ambiguous receives are reported", .fullRunOnly,
    .enabled(if: TranscriptData.etcd != nil, "etcd/raft's files are not available: set FASTRAFT_ETCD_DATA to a checkout of it"))
  func etcd() throws {
    let text = try #require(TranscriptData.exampleTrace)
    let run = try #require(try TraceReader.runs(in: text).first)
    let view = run.view(at: run.stepCount, indexes: 129...129)
    #expect(run.findings.isEmpty && run.nodeNames == (1...10).map(String.init) && view.leader == 2 && view.lastIndex == 129)
    #expect((1...run.stepCount).flatMap(run.searchableTexts).contains { $0.lowercased().contains("sends match") })
    #expect(run.skippedChecks.contains { $0.rule == .logMatching })
    let usurper = #"{"event":{"name":"BecomeLeader","nid":"3","state":{"term":2,"vote":"2","commit":129},"role":"StateLeader","log":129}}"#
    #expect(try TraceReader.runs(in: text + "\n" + usurper).first?.findings.contains { $0.rule == .oneLeader } == true)
  }

  @Test("The manual states the limits and names every rule")
  func manual() throws {
    let text = try SourceTree.text("Documentation/Guides/Traces.md")
    let limits = [
      "together | \(TraceLimits.totalBytes >> 20) MiB", "notes | \(TraceLimits.events / 1_000_000) million", "run | \(TraceLimits.nodes) ",
      "line | \(TraceLimits.lineBytes >> 20) MiB", "JSON | \(TraceLimits.nesting) ",
    ]
    for words in limits + TraceRule.allCases.map({ "`\($0.rawValue)`" }) { #expect(text.contains(words)) }
    for rule in TraceRule.allCases { #expect(try !SourceTree.text("Sources/Course/Lessons/\(rule.lesson).lesson").isEmpty) }
  }
}
