import Testing
import Traces

@Suite("Explaining a failed test")
struct FailureTests {
  private static let noAgreement = "     config.go:9: one(1) failed to reach agreement; --- FAIL: TestA (9s)"
  private static let wrongIndex = "     a_test.go:9: got index 2 but expected 1; --- FAIL: TestA (1s)"

  /// Node 0 leads term 1, and sends both followers five heartbeats.
  private static func beating(every interval: Int) -> String {
    "@ 0; \(leading()); " + times(5) { "@ \(interval * $0); \(heartbeat(to: 1)); \(heartbeat(to: 2))" }
  }

  /// Node 1 has entries 1 and 2, and restarts with a snapshot of the first.
  private static let restarted =
    "\(leading(entries: 2)); \(replicate(2, to: 1)); 0 state commit:2; 1 crash; 1 restart; 1 is follower 1 0 0; 1 snapshot index:1 term:1; "
    + "1 log from:2 entries:[{term:1,value:2}]; 1 apply index:1 snapshot:true"

  private static func stack(_ header: String, _ frames: (call: String, place: String)...) -> String {
    "\(header); " + frames.map { "lab/\($0.call)(0x1, {0x2}); \t/src/\($0.place) +0x29" }.joined(separator: "; ")
  }

  private static func timeout(waitingIn call: String, at place: String) -> String {
    "panic: test timed out after 10m0s; " + stack("goroutine 9 [running]:", ("testing.startAlarm", "testing/testing.go:2802")) + "; "
      + stack(
        "goroutine 7 [chan receive, 9 minutes]:", (call, place), ("raft.TestA", "raft/test_test.go:210"),
        ("testing.tRunner", "testing/testing.go:2036"))
  }

  private static let hints: [(Script, String, String)] = [
    ("\(beating(every: 50)); @ 280; !1 is candidate 2 1; \(noAgreement)", "election-timer", "had reached it at least every 50 ms"),
    ("\(beating(every: 50)); @ 900; !1 is candidate 2 1; \(noAgreement)", "heartbeats", "had sent it nothing for 650 ms"),
    (
      "\(beating(every: 200)); @ 1200; 0/1 A term:1 prevIndex:0 entries:0; @ 1300; !1 is candidate 2 1; 0 is follower 2 -1; \(noAgreement); 0 crash",
      "heartbeats", "after missing a single append"
    ),
    (
      "\(beating(every: 50)); @ 900; !1 is candidate 2 1; 0/1 A term:1 prevIndex:0 entries:0; \(noAgreement)", "pause",
      "No node did anything for 650 ms"
    ),
    (
      "start; \(times(4) { "0 is candidate \($0) 0; 0/2 V term:\($0)" + ($0 > 1 ? "; 0/1 V term:\($0 - 1)" : "") }); \(noAgreement)",
      "count-votes", "did not ask node 1 for its vote during term 1"
    ),
    (
      "start; 0 is candidate 1 0; "
        + times(3) {
          "0>1 V term:\($0); 0/2 V term:\($0); 1 is follower \($0) 0; 0 is candidate \($0 + 1) 0; 1>0 VR term:\($0) granted:true"
        } + "; \(noAgreement)", "election-timer", "before the votes of a majority arrived"
    ),
    ("\(beating(every: 300)); \(noAgreement)", "append-commands", "no entry ever appeared in a log"),
    ("start; 0>1 P; !1 log from:1 entries:[{term:0,value:7}]; panic: x", "append-commands", "appended entry 1 as a follower in term 0"),
    (
      "\(leading(entries: 2)); \(replicate(2, to: 1)); 0 state commit:2; !0 apply index:2 value:1; \(wrongIndex)", "apply-index",
      "applied ‘1’ as entry 2, but its log has that command at index 1"
    ),
    (
      "\(leading()); !0 log from:1 entries:[{term:1}]; 0 log from:2 entries:[{term:1,value:100}]; \(wrongIndex)", "apply-index",
      "an entry without a command at index 1"
    ),
    (
      "\(leading(entries: 30)); "
        + times(6) {
          "0>1 A term:1 prevIndex:\($0 - 1) entries:1 commit:\($0); 1 log from:\($0) entries:[{term:1,value:\($0)}]; 1>0 AR term:1 success:true; "
            + "0 state commit:\($0); 0 apply index:\($0); 1 state commit:\($0); 1 apply index:\($0)"
        } + "; \(noAgreement)", "catch-up", "at most 1 entry per append"
    ),
    (
      "\(leading(entries: 2)); " + times(4) { _ in "0>1 A term:1 prevIndex:1 entries:1; 1>0 AR term:1" } + "; \(noAgreement)", "catch-up",
      "do not say whether it accepts"
    ),
    ("\(restarted); panic: index out of range [-1]", "index-range", "its lastApplied may still be 0"),
    (
      "\(leading()); 0>1 A term:1 prevIndex:0 entries:0; panic: index out of range [0] with length 0", "index-range",
      "an append that has no entries"
    ),
    (
      "\(leading(entries: 1)); 0>1 A term:1 prevIndex:1 entries:0; 1>0 AR term:1 success:false; panic: index out of range [-1]",
      "index-range", "lowering nextIndex after a rejection from node 1"
    ),
    (
      "\(leading()); 0>1 A term:1 prevIndex:0 entries:0; 0 is follower 2 -1; 1>0 AR term:1 success:true; panic: not the leader",
      "late-messages", "node 0, in term 2, had received the reply to a request from term 1"
    ),
    (
      "\(leading()); \(timeout(waitingIn: "raft.(*Raft).Start", at: "raft/raft.go:203"))", "answer-requests",
      "The test called Start, which never returned. It is waiting at raft.go:203 (chan receive, 9 minutes)."
    ),
    (
      "\(beating(every: 50)); 0 log from:1 entries:[{term:1}]; @ 1400; 1 note; \(noAgreement)", "heartbeats",
      "sent nothing for the last 1150 ms"
    ),
    (
      "\(leading(entries: 9));      a_test.go:9: Log size too large; --- FAIL: TestA", "compact-log",
      "entries 1 to 9, and has never compacted"
    ),
    (
      "start; \(times(3) { "0 is candidate \($0) 0; 0>1 V term:\($0); 1 is follower \($0) 0; 1>0 VR term:\($0) votedTo:-1" })",
      "count-votes",
      "received the votes of a majority in term 1"
    ),
    ("\(leading(entries: 1)); !0/1 A term:1 prevIndex:0 entries:2; panic: x", "describe-log", "sent 2 entries after index 0"),
    ("\(leading(entries: 1)); !0/1 A term:1 prevIndex:-1 entries:2; panic: x", "describe-log", "sent 2 entries after index 0"),
    ("start; !0 is candidate 1 0; panic: index out of range [-1]", "index-range", "the log of node 0 is empty"),
    (
      "\(leading(entries: 2)); \(replicate(1, to: 1)); 0>1 A term:1 prevIndex:1 entries:1; panic: index out of range [1]", "index-range",
      "holds entry 1, and it is handling a request for index 1"
    ),
    ("\(leading(entries: 1)); panic: index out of range [2] with length 2", "index-range", "nextIndex or matchIndex beyond the log"),
    ("\(leading(entries: 1)); panic: index out of range [-1]", "index-range", "matchIndex that lies before the log"),
  ].map { (Script(stringLiteral: $0), $1, $2) }

  @Test("A hint says what went wrong", arguments: hints)
  func hinted(script: Script, rule: String, words: String) throws {
    try script.expect([rule + " hint"])
    let text = try script.runs().first?.findings.first?.text ?? ""
    #expect(text.contains(words))
  }

  private static let innocent: [String] = [
    // The election has nothing to do with this failure.
    "\(beating(every: 50)); @ 900; 1 is candidate 2 1;      a_test.go:9: snapshot decode error; --- FAIL: TestA",
    // The follower was cut off.
    "\(beating(every: 50)); \(times(6) { "@ \(250 + 50 * $0); 0/1 A term:1 prevIndex:0 entries:0" }); 1 is candidate 2 1; \(noAgreement)",
    // The program leaves its no-op out of the numbering, and has applied everything.
    "@ 0; \(leading()); 0 log from:1 entries:[{term:1},{term:1,value:7}]; 0>1 A term:1 prevIndex:0 entries:2; "
      + "1 log from:1 entries:[{term:1},{term:1,value:7}]; 1>0 AR term:1 success:true; 0 state commit:2; 0 apply index:1 value:7; @ 900; 1 note; \(noAgreement)",
    // The slice is not the leader's log.
    "\(leading(entries: 1)); panic: index out of range [7] with length 7",
    // No index lies outside a log.
    "start; 0 is candidate 1 0; panic: runtime error: invalid memory address or nil pointer dereference",
    // The test is waiting in its own code.
    "\(leading()); \(timeout(waitingIn: "raft.(*config).one", at: "raft/config.go:560"))",
    "\(restarted); 1 state commit:2; 1 apply index:2; panic: index out of range [-1]",
  ]

  @Test("A failure that the trace does not explain gets no hint", arguments: innocent)
  func unhinted(text: String) throws { try Script(stringLiteral: text).expect([]) }

  @Test("A test with several clusters fails in the last, or passes in all", arguments: [false, true]) func clusters(hasFailed: Bool) throws
  {
    let refusal = "start; 0 is candidate 1 0; 0>1 V term:1 lastIndex:0 lastTerm:0; 1 is follower 1 -1; 1>0 VR term:1 granted:false"
    let script: Script = "=== RUN   TestA; \(refusal); 0 reset; \(leading()); \(hasFailed ? Self.noAgreement : "--- PASS: TestA")"
    let runs = try script.runs()
    #expect(runs.map(\.title) == ["TestA", "TestA"] && runs.map(\.hasFailed) == [false, hasFailed])
    #expect(runs[0].findings.map(\.certainty) == [hasFailed ? .violation : .warning])
  }

  @Test("A test that passes with one cluster may fail with the next") func repeated() throws {
    let script: Script = "=== RUN   TestA; start;   ... Passed; 0 reset; start; \(Self.noAgreement)"
    #expect(try script.runs().map { $0.failure?.text } == [nil, "config.go:9: one(1) failed to reach agreement"])
  }

  @Test("A panic is located in the program, not in a library", arguments: ["panic: x", "fatal error: x"])
  func panic(headline: String) throws {
    let frames = Self.stack("goroutine 5 [running]:", ("panic", "runtime/panic.go:860"), ("raft.(*Raft).apply", "raft/raft.go:343"))
    let script: Script = "start; \(headline); \(frames)"
    #expect(try script.runs().first?.failure?.text == "\(headline) (at raft.go:343)")
  }

  @Test("A candidate that votes for itself in a later step is in the summary") func lateVote() throws {
    let script: Script = "start; 0 is candidate 1 -1; 0 is candidate 1 0; \(Self.noAgreement)"
    #expect(try script.runs().first?.stallSummary.contains("Term 1 (line 8): node 0 got 1 of 3 votes.") == true)
  }

  @Test("A candidate that never records its own vote is in the summary") func noVote() throws {
    let script: Script = "start; 0 is candidate 1 -1; 0/1 V term:1; \(Self.noAgreement)"
    #expect(try script.runs().first?.stallSummary.contains { $0.hasPrefix("Term 1 (line 8): node 0 got 1 of 3 votes") } == true)
  }

  @Test("Only a leader sends heartbeats, even those that have nothing but a term") func bareHeartbeat() throws {
    try Script("\(leading()); !1>2 A term:1; 2>1 AR term:1 success:true").expect(["only-leader-appends"])
  }

  @Test("An append is no vote request, even if its name has that word") func appendNamedVote() throws {
    try Script("\(leading()); !1 send id:99 to:2 type:\"AppendEntriesVote\" term:1; 2 receive id:99; 2>1 AR term:1 success:true")
      .expect(["only-leader-appends"])
  }

  @Test("A follower that stays in an old term does not make its leader look incomplete") func staleFollower() throws {
    let script: Script =
      "0 is leader 2 0 0; 0 log from:1 entries:[]; 0 log from:1 entries:[{term:2}]; 1 log from:1 entries:[{term:2}]; 1 is follower 1 -1 1"
    try script.expect([])
  }

  @Test("A candidate that adopts a term must become a follower") func staysCandidate() throws {
    let request = "start; 0 is candidate 1 0; 1 is candidate 2 1; 1>0 V term:2"
    try Script("\(request); 0 is candidate 2 1; !0>1 VR term:2 granted:true").expect(["adopt-term warning"])
    try Script("\(request); 0 is candidate 2 0; 0>1 VR term:2 granted:false").expect([])
  }
}
