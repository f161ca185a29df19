import Foundation
import TestSupport
import Testing

@Suite("fastraft open with a trace", .ownThread)
struct OpenTraceTests {
  private static let leader = #"@raft {"node": 0, "event": "state", "role": "leader", "term": 1}"# + "\n"
  private static let rival = #"@raft {"node": 1, "event": "state", "role": "leader", "term": 1}"# + "\n"

  private static func program(_ name: String) -> String? {
    let directories = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
    return directories.map { "\($0)/\(name)" }.first { FileManager.default.isExecutableFile(atPath: $0) }
  }

  private static let statuses: [(String, Int32, String)] = [
    (leader, 0, "no violation found"), (leader + String(rival.dropLast(9)), 0, "stdin:2: the last line is incomplete"),
    (leader + "@raft {oops}\n" + leader, 0, "stdin:2: invalid JSON"), ("ok\n" + leader + rival, 1, "stdin:3: one-leader"),
    ("PASS\n", 2, "has no trace events"), ("@raft {oops}\n", 2, "stdin:1: invalid JSON"),
  ]

  @Test("Exits with 0 for a valid trace, 1 on a violation and 2 for unusable input", arguments: statuses)
  func status(input: String, status: Int32, words: String) throws {
    let result = try Fastraft.run(["open", "-", "--check"], input: input)
    #expect(result.status == status && (result.output + result.errors).contains(words), "\(result)")
  }

  @Test("A directory of files, JSON, plain text and exports") func forms() throws {
    let files = try TemporaryFiles()
    try files.write(Self.leader, to: "n0.frlog")
    #expect(try Fastraft.run(["open", "n0.frlog", "--plain"], in: files.directory).output.contains("0 is the leader in term 1"))
    #expect(try Fastraft.run(["export", "n0.frlog", "--format", "text"], in: files.directory).output.contains("LEADER"))
    #expect(try Fastraft.run(["n0.frlog", "--check"], in: files.directory).output.contains("no violation found"))
    try files.write(Self.leader + Self.rival, to: ".both")
    #expect(try Fastraft.run(["export", ".both", "--format", "trace", "--to", "1"], in: files.directory).output == Self.leader)
    try FileManager.default.moveItem(at: files.file("n0.frlog"), to: files.file("n0.log"))
    try files.write(Self.rival, to: "n1.log")
    let result = try Fastraft.run(["open", files.directory.path, "--check", "--json"])
    let object = try JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any]
    #expect(result.status == 1 && object?["ok"] as? Bool == false && result.output.contains(#"n1.log","line":1"#))
  }

  /// Checks that a program's trace shows the bug from Figure 8 of the Raft paper, in which a leader commits an entry from an older term.
  private func expectFigure8(_ result: Invocation.Result) throws {
    #expect(result.status == 0, "\(result.errors)")
    let check = try Fastraft.run(["open", "--check"], input: result.output)
    #expect(check.status == 1 && check.output.contains(": commit-own-term: ") && check.errors.isEmpty, "\(check)")
    #expect(!check.output.contains("match no send"))
  }

  @Test("The Go emitter writes a readable trace", .enabled(if: program("go") != nil, "go is not installed"))
  func go() throws {
    let files = try TemporaryFiles()
    try files.write(try SourceTree.text("Documentation/emitters/trace.go").replacing("package raft", with: "package main"), to: "trace.go")
    try files.write(
      """
      package main

      func main() {
        Trace(0, "log", Fields{"from": 1, "entries": []Fields{{"term": 1, "value": "<x>"}}})
        Trace(0, "state", Fields{"role": "leader", "term": 2, "vote": 0, "commit": 0})
        Trace(1, "receive", Fields{"id": TraceSend(0, 1, "AppendEntries", Fields{"term": 2, "prevIndex": 0, "entries": 1})})
        Trace(0, "state", Fields{"commit": 1})
      }
      """, to: "main.go")
    try expectFigure8(runGo(in: files))
  }

  private func runGo(in files: TemporaryFiles) throws -> Invocation.Result {
    var environment = ProcessInfo.processInfo.environment
    environment["RAFT_TRACE"] = "1"
    if environment["HOME"] == nil { environment["GOCACHE"] = files.file("cache").path }
    let go = try #require(Self.program("go"))
    return try Invocation(program: go, arguments: ["run", "main.go", "trace.go"], environment: environment, directory: files.directory)
      .run()
  }

  @Test("The lab's emitter traces messages, state, applies and restarts", .enabled(if: program("go") != nil, "go is not installed"))
  func lab() throws {
    let files = try TemporaryFiles()
    try files.write(
      try SourceTree.text("Documentation/emitters/lab_trace.go").replacing("package raft", with: "package main"), to: "trace.go")
    try files.write(
      """
      package main

      type Entry struct { Term int; Command interface{} }
      type ApplyMsg struct { CommandValid bool; Command interface{}; CommandIndex int }
      type Args struct { Term, PrevLogIndex int; Entries []Entry }
      type Reply struct { Term int; OK bool }
      type Raft struct { mu TracedMutex; peers []*TracedEnd; role string; term, commit int; log []Entry; applyCh chan ApplyMsg }
      type End struct { ch chan int; to int }

      var nodes [2]*Raft
      var network = make(chan int)

      func (e *End) Call(_ string, args, reply interface{}) bool { nodes[e.to].TracedCall(args.([]byte), reply.(*[]byte)); return true }

      func (rf *Raft) traceState() TraceState {
        log := append([]Entry{{}}, rf.log...)
        return TraceState{Role: rf.role, Term: rf.term, Vote: -1, Commit: rf.commit, Log: log, HasPlaceholder: true}
      }

      func (rf *Raft) change(body func()) { rf.mu.Lock(); body(); rf.mu.Unlock() }

      func (rf *Raft) AppendEntries(args *Args, reply *Reply) { rf.change(func() { rf.log = args.Entries; *reply = Reply{1, true} }) }

      func Make(me int, applyCh chan ApplyMsg) *Raft {
        rf := &Raft{role: "follower", term: 1, commit: -1, applyCh: applyCh}
        defer rf.trace([]*End{{network, 0}, {network, 1}}, me, &applyCh)()
        return rf
      }

      func main() {
        applied := make(chan ApplyMsg)
        nodes[0], nodes[1] = Make(0, applied), Make(1, applied)
        rf := nodes[0]
        rf.change(func() { rf.role, rf.log = "leader", []Entry{{1, "x"}} })
        rf.peers[1].Call("Raft.AppendEntries", &Args{1, 0, rf.log}, &Reply{})
        rf.change(func() { rf.commit = 1 })
        rf.applyCh <- ApplyMsg{true, "x", 1}
        <-applied
        Make(1, applied).change(func() {})
      }
      """, to: "main.go")
    let result = try runGo(in: files)
    let check = try Fastraft.run(["open", "--plain"], input: result.output)
    for words in [
      "0 receives AppendEntriesReply (yes, term 1) from node 1", "0 applies ‘x’ at index 1", "Node 1 has no entry 1 after a restart",
    ] {
      #expect(check.output.contains(words), "\(result) \(check)")
    }
  }

  /// Ways to declare the roles and the vote, and the statement that votes for node 1.
  private static let declarations: [(types: String, vote: String)] = [
    ("type Role int32; const ( Leader Role = iota + 1; Follower; Candidate ); type Vote = int; const nobody = -1", "rf.votedFor = 1"),
    (
      #"type Role = string; const ( Follower = "F"; Candidate = "C"; Leader = "L" ); type Vote = *int; var nobody Vote"#,
      "rf.votedFor = new(int); *rf.votedFor = 1"
    ),
  ]

  @Test(
    "The manual's recipe suits any declaration", .enabled(if: program("go") != nil, "go is not installed"),
    arguments: Sample.take(1, of: declarations))
  func recipe(types: String, vote: String) throws {
    let manual = try SourceTree.text("Documentation/Guides/Traces.md")
    let recipe = try #require(manual.firstMatch(of: /(?s)func \(rf \*Raft\) traceState.*?\n\}\n/)).output
    let files = try TemporaryFiles()
    try files.write(
      try SourceTree.text("Documentation/emitters/lab_trace.go").replacing("package raft", with: "package main"), to: "trace.go")
    try files.write(
      """
      package main

      \(types)
      type Raft struct { mu TracedMutex; peers []*TracedEnd; role Role; votedFor Vote; currentTerm, commitIndex int; log []struct{ Term int } }
      type End struct{}

      func (*End) Call(string, interface{}, interface{}) bool { return false }
      func (rf *Raft) change(body func()) { rf.mu.Lock(); body(); rf.mu.Unlock() }

      \(recipe)
      func main() {
        rf, applied := &Raft{role: Follower, votedFor: nobody}, make(chan int)
        rf.trace([]*End{{}, {}}, 1, &applied)()
        rf.change(func() { rf.role, rf.currentTerm = Candidate, 1; \(vote) })
        rf.change(func() { rf.role = Leader })
      }
      """, to: "main.go")
    let result = try runGo(in: files)
    let states = result.output.matches(of: /"role":"(\w+)".*"vote":(-?\d+)/).map { "\($0.1) \($0.2)" }
    #expect(states == ["follower -1", "candidate 1", "leader 1"], "\(result)")
  }

  @Test("The lab's emitter follows nodes that are processes", .enabled(if: program("go") != nil, "go is not installed"))
  func labProcesses() throws {
    let files = try TemporaryFiles()
    try files.write(
      try SourceTree.text("Documentation/emitters/lab_trace.go").replacing("package raft", with: "package main"), to: "trace.go")
    try files.write(
      """
      package main

      import ("os"; "os/exec"; "strconv"; "strings")

      type Raft struct { mu TracedMutex; peers []*TracedEnd; log []struct{ Term int } }
      type End struct{}

      func (*End) Call(string, interface{}, interface{}) bool { return false }

      func (rf *Raft) traceState() TraceState { return TraceState{Role: "follower", Vote: -1, Log: rf.log, HasPlaceholder: true} }

      func main() {
        if len(os.Args) == 1 {
          for _, arguments := range []string{"0 first a b", "1 first c d", "0 first e f", "0 second g h"} {
            node := exec.Command(os.Args[0], strings.Fields(arguments)...)
            node.Stdout = os.Stdout
            traceMust(node.Run())
          }
          return
        }
        me, _ := strconv.Atoi(os.Args[1])
        rf, applied := &Raft{}, make(chan int)
        rf.trace([]*End{{}, {}}, me, &applied)()
        rf.mu.Lock()
        rf.mu.Unlock()
        rf.peers[1-me].Call("Raft.RequestVote", &struct{ Term int }{}, nil)
      }
      """, to: "main.go")
    let result = try runGo(in: files)
    try #require(result.status == 0, "\(result)")
    let lifetimes = result.output.matches(of: /"event":"(reset|crash|restart)","node":0/).map(\.1)
    #expect(lifetimes.starts(with: ["reset", "crash", "restart"]) && lifetimes.count { $0 == "reset" } == 2)
    let sends = result.output.matches(of: /"id":(\d+).*"time":([\d.]+)/)
    let times = sends.compactMap { Double($0.2) }
    #expect(Set(sends.map(\.1)).count == 4 && times == times.sorted())
  }

  @Test(
    "The Python emitter writes a readable trace",
    .enabled(if: program("python3") != nil, "python3 is not installed")) func python() throws
  {
    let script = """
      from raft_trace import *
      trace_log("a", 1, [(1, b"bytes")])
      trace("a", "state", role=enum.IntEnum("Role", ["LEADER"]).LEADER, term=2, vote="a", commit=0)
      trace("b", "receive", id=trace_send("a", "b", "AppendEntries", term=2, prevIndex=0, entries=1))
      trace("a", "state", commit=1)
      """
    let (python, directory) = (try #require(Self.program("python3")), SourceTree.root.appending(path: "Documentation/emitters"))
    try expectFigure8(Invocation(program: python, arguments: ["-B", "-c", script], directory: directory).run())
    let redirected = "import sys, raft_trace; raft_trace.output = sys.stderr; raft_trace.trace(1, 'crash')"
    let result = try Invocation(program: python, arguments: ["-B", "-c", redirected], directory: directory).run()
    #expect(result.output.isEmpty && result.errors.hasPrefix(#"@raft {"node": 1, "event": "crash", "time": "#))
  }
}

extension OpenTraceTests {
  @Test(
    "The screen follows a growing file and a pipe",
    .needsTerminal,
    arguments: [#""$0" open "$1""#, #"{ cat "$1"; until [ -s "$1.next" ]; do sleep 0.1; done; cat "$1.next"; } | "$0" open -"#])
  func live(script: String) throws {
    let terminal = try TerminalHarness(width: 120, height: 36)
    let file = terminal.file("run.log")
    try Data(Self.leader.utf8).write(to: file)
    try terminal.start("/bin/sh", "-c", script, Fastraft.path, file.path)
    try terminal.wait(for: "event 1/1")
    let handle = try FileHandle(forWritingTo: file)
    try handle.seekToEnd()
    try handle.write(contentsOf: Data(Self.rival.utf8))
    try Data(Self.rival.utf8).write(to: terminal.file("run.log.next"))
    try terminal.wait(for: "VIOLATED: one-leader")
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }
}
