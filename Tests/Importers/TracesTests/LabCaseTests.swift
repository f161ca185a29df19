import TestSupport
import Testing
import Traces

/// Checks a file in `Tests/Traces`. Each is a model-written reduction of a mistake in reading a lab's run.
func labCase(_ name: String) throws -> [TraceRun] {
  try read(SourceTree.text("Tests/Traces/\(name).log")).checked(isComplete: true).runs
}

@Suite("Unusual programs and files")
struct LabCaseTests {
  @Test(
    "A correct program gives one run without a violation",
    arguments: ["vote-restored-then-cleared", "append-to-self-ignored", "killed-voters-still-reply", "early-prints-split-run"])
  func correct(name: String) throws {
    #expect(try labCase(name).map(\.firstViolation) == [nil])
  }

  @Test("Killed nodes count towards a quorum only if the leader hears from someone", arguments: ["1 crash; 2 crash; ", ""])
  func killedVoters(crashes: String) throws {
    let stored = "\(leading(entries: 1)); \(crashes)0/1 A term:1 prevIndex:0 entries:1"
    try Script("\(stored); 0 receive id:0; 0 is leader 1 0 1").expect([])
    try Script("\(stored); 0 is leader 1 0 1").expect(["commit-quorum"])
    let campaign = "\(leading()); \(crashes)0 is candidate 2 0; 0/1 V term:2"
    try Script("\(campaign); 0 receive id:0; 0 is leader 2 0").expect([])
    try Script("\(campaign); 0 is leader 2 0").expect(["election-quorum"])
  }

  @Test("etcd/raft may lose a term before its Ready, unless the request arrived", arguments: [false, true])
  func crashBeforeReady(hasArrived: Bool) throws {
    func event(_ name: String, node: Int = 1, term: Int) -> String {
      let message = name.hasSuffix("Request") ? #","msg":{"type":"MsgVote","term":2,"from":"1","to":"2"}"# : ""
      return #"{"event":{"name":"\#(name)","nid":"\#(node)","state":{"term":\#(term)}\#(message)}}"# + "\n"
    }
    var text = event("InitState", term: 0) + event("InitState", node: 2, term: 0) + event("SendRequestVoteRequest", term: 2)
    if hasArrived { text += event("ReceiveRequestVoteRequest", node: 2, term: 0) }
    text += event("InitState", term: 0) + event("BecomeFollower", term: 1)
    #expect(try TraceReader.runs(in: text).map(\.firstViolation?.rule) == [hasArrived ? .termsIncrease : nil])
  }

  @Test("Clusters that start in term 1 are told apart") func termOne() throws {
    let cluster = "0 is follower 1 -1; 1 is follower 1 -1; 2 is follower 1 -1; elect 0 2"
    #expect(try Script("\(cluster); \(cluster)").runs().map(\.findings) == [[], []])
  }

  @Test("A reset from every node is refused, but one for each cluster is not") func resets() throws {
    let error = try #require(throws: TraceError.self) { try labCase("process-per-node-false-quorum") }
    #expect("\(error)".hasPrefix("f0:8: each node prints its own reset"))
    #expect(try Script("\(times(3) { "\($0) reset; \($0) is leader 1 \($0)" })").runs().count == 3)
    #expect(try Script("\(times(3) { "\($0 - 1) reset; start" })").runs().count == 3)
  }

  @Test("Accepted heartbeats don't hide a rejected append") func heartbeats() throws {
    #expect(try labCase("heartbeats-hide-next-index").first?.firstViolation?.rule == .lowerNextIndex)
  }

  @Test("A repeated snapshot is named") func snapshot() throws {
    let hints = try #require(try labCase("snapshot-resent-blamed-on-appends").first).findings
    try #require(hints.map(\.rule) == [.catchUp, .electionTimer])
    #expect(hints[0].text.contains("the snapshot up to index 2 again") && hints[1].text.contains("the leader's snapshots"))
  }

  @Test("A file that changes its encoding is refused", arguments: ["", " "]) func encodings(padding: String) throws {
    let line = padding + expand("0 state term:1") + "\n"
    let encodings = [Array(line.utf8), line.utf8.flatMap { [$0, 0] }, line.utf8.flatMap { [0, $0] }]
    let marks: [[UInt8]] = [[], [0xFF, 0xFE], [0xFE, 0xFF]]
    for (mark, first) in zip(marks, encodings) {
      for second in encodings where second != first {
        var reader = TraceReader(files: ["f"])
        try reader.read(mark + first + second)
        let error = try #require(throws: TraceError.self) { try reader.checked(isComplete: true) }
        #expect("\(error)".hasPrefix("f:2: the encoding changes"))
      }
    }
  }

  @Test("UTF-16 without a byte order mark is refused") func unmarked() throws {
    var reader = TraceReader(files: ["f"])
    try reader.read((expand("0 state term:1") + "\n").utf8.flatMap { [$0, 0] })
    let error = try #require(throws: TraceError.self) { try reader.checked(isComplete: true) }
    #expect("\(error)".hasPrefix("f:1: ") && "\(error)".hasSuffix("save the whole file as UTF-8"))
  }

  @Test("A stale read that is not ok gets a warning, unless it names an error") func doubtfulRead() throws {
    let read = #"0 call id:1 op:"put" key:"k" value:"a"; 0 return id:1; 0 call id:2 op:"get" key:"k"; 0 return id:2 ok:false"#
    for result in ["", #" value:"""#, #" value:"old""#] { try Script("\(read)\(result)").expect(["linearizable warning"]) }
    for result in [#" value:"a""#, #" error:"timeout""#] { try Script("\(read)\(result)").expect([]) }
  }
}
