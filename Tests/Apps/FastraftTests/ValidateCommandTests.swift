import Foundation
import TestSupport
import Testing

/// The environment for running the TLC model checker, or nil if TLC or Java is missing.
private let checker: [String: String]? = {
  let environment = ProcessInfo.processInfo.environment
  let jar = environment["FASTRAFT_TLC"] ?? SourceTree.root.appending(path: ".build/tla2tools.jar").path
  let path = environment["PATH"] ?? ""
  let hasJava = path.split(separator: ":").contains { FileManager.default.isExecutableFile(atPath: "\($0)/java") }
  return hasJava && FileManager.default.fileExists(atPath: jar) ? ["FASTRAFT_TLC": jar, "PATH": path] : nil
}()

@Suite(
  "fastraft validate checks runs against the specification", .serialized, .fullRunOnly,
  .enabled(if: checker != nil, "TLC or Java is not installed; Specification/check --install fetches TLC"))
struct ValidateCommandTests {
  /// A scenario that covers a fast commit known only to the leader, its recovery, a read, a restart, a snapshot and joint consensus.
  private static let story = """
    campaign 1;settle;block 1>2 1>3 MsgApp;propose 2 x;step 12;crash 1;drop all;heal;campaign 2;settle;propose 2 y;read 2 k;settle
    compact 2;restart 1;settle;joint add 4 remove 3;settle;propose 4 z;settle
    """.replacing(";", with: "\n")

  /// Ways to corrupt a trace. Each one edits the first line that contains `event` and matches `pattern`, or drops that line if
  /// `replacement` is nil.
  private static let damages: [(event: String, pattern: String, replacement: String?, verdict: String)] = [
    ("Start", #""incarnation":2"#, #""incarnation":1"#, "another incarnation"),
    ("Start", #""vote":"1""#, #""vote":"0""#, "another vote"),
    ("Start", #""applied":2"#, #""applied":9"#, "only what was committed"),
    ("BecomeCandidate", #""term":1"#, #""term":2"#, "another term"),
    ("BecomeFollower", #""term":2"#, #""term":0"#, "never goes back"),
    ("SendRequestVoteRequest", #""index":1"#, #""index":2"#, "R8"),
    ("Persist", #""vote":"1""#, nil, "R18"),
    ("ReceiveRequestVoteRequest", "", nil, "answers a request"),
    ("SendRequestVoteResponse", #""entries":\[.+\]"#, #""entries":[]"#, "R9: a vote reports"),
    ("ReceiveRequestVoteResponse", #""from":"[23]""#, nil, "R9: a vote counts"),
    ("BecomeLeader", #""grants":\[.+\]"#, #""grants":["1"]"#, "R1:"),
    ("Recover", #""data":"\w+""#, #""data":"other""#, "R10: a leader takes"),
    ("Recover", "Recover", "Replicate", "R10: recovery ends"),
    ("Decide", #""index":2,"term":1"#, #""index":2,"term":0"#, "its own term"),
    ("FastPropose", #""incarnation":1,"sequence""#, #""incarnation":0,"sequence""#, "names a value"),
    ("ReceiveFastProposal", "", nil, "what was proposed"),
    ("Insert", "", nil, "R2"),
    ("SendFastVote", #""data":"\w+""#, #""data":"other""#, "votes for what it holds"),
    ("Persist", #""slots":\[[^\]]+\]\}\}"#, #""slots":[]}}"#, "the disk has other slots"),
    ("ReceiveFastVote", #""from":"3""#, nil, "R5: a fast quorum"),
    ("FastCommit", #""commit":1,"#, #""commit":2,"#, "another commit index"),
    ("FastCommit", #""compacted":0"#, #""compacted":2"#, "R12"),
    ("FastCommit", #""barrier":[1-9]\d*"#, #""barrier":0"#, "barrier"),
    ("ReceiveAppendEntriesResponse", #""from":"[23]""#, nil, "R6"),
    ("SendAppendEntriesRequest", #""commit":0,"frontier":0"#, #""commit":1,"frontier":1"#, "only committed indexes"),
    ("ReceiveAppendEntriesRequest", #""sequence":1"#, #""sequence":7"#, "only after it was sent"),
    ("SendAppendEntriesRequest", #""frontier":1,"reject""#, #""frontier":0,"reject""#, "only committed indexes"),
    ("SendRequestVoteResponse", #"\}\],"part":1"#, #"}],"part":2"#, "numbered"),
    ("Accept", "", nil, "what is acknowledged"),
    ("Learn", #""frontier":1"#, #""frontier":2"#, "another fast commit index"),
    ("Ready", #""sequence":1"#, #""sequence":7"#, "is in the log"),
    ("Read", #""index":\d+"#, #""index":1"#, "R16"),
    ("ReceiveAppendEntriesResponse", #""round":1"#, nil, "confirmed the leader"),
    ("Install", #""lastTerm":2"#, #""lastTerm":1"#, "another log"),
    ("ApplyConfChange", #",\["1","2","3"\]\]"#, ",[]]", "other voters"),
    ("Commit", "Commit", "Whatever", "no such event"),
  ]

  /// For each unsafe mutant of direct commits, commands that make it break its rule.
  private static let directMutants: [(name: String, cluster: String, commands: String, rule: String)] = [
    ("leaderAppendAcknowledges", "nodes=3", "propose 2 x;settle", "E6.3: a classic quorum"),
    ("votesCountAsAcknowledgements", "nodes=5", "cut 4>2 5>2;propose 2 x;settle", "E6.3: a classic quorum"),
    (
      "directCommitOutOfOrder", "nodes=5", "block 3>all 4>all 5>all ack;propose 1 a;step 5;propose 2 x;step 30",
      "E6.3: commits by votes go in order"
    ),
    ("votesCommitWithoutEntry", "nodes=4", "block 1>2 append;propose 2 x;step 20", "E6.3: a follower commits only an entry"),
    ("releasesWhileClosed", "nodes=3", "fast off;add 4;propose 2 x;settle", "E6.1: a leader releases"),
    (
      "countsWithLaggingConfiguration", "nodes=3 slow-disks", "apply 2 off;add 4;step 100;propose 2 x;step 60",
      "E6.3: a follower counts only"
    ),
    ("readsIgnoreRelease", "nodes=3", "put 2 k v;step 2;read 1 k;settle", "E6.4: a read sees"),
    ("readsIgnoreRelease", "nodes=3 timed-leases", "tick;settle;put 2 k v;step 2;read 1 k;settle", "E6.4: a read sees"),
    (
      "compactedProposalCalledLost", "nodes=3 tuned", "cut 1>2 3>2;propose 2 x;step 20;compact 1;block 1>2 MsgSnap;tick 3 at 2;step 4",
      "E7.3"
    ),
  ]

  private func traces(_ arguments: [String]) throws -> Invocation.Result {
    try Fastraft.run(["validate"] + arguments, environment: checker ?? [:])
  }

  private func trace(_ cluster: String, _ commands: String = story) throws -> String {
    let result = try Fastraft.run(
      ["run", "--trace", "-", "--trace-form", "full", "/dev/stdin"], input: "cluster \(cluster)\n\(commands)\n".withCurrentRules)
    try #require(result.status == 0, "\(result.errors)")
    return result.output
  }

  @Test("accepts a scenario on both tracks, with slow disks, learners, pre-vote and bootstrap") func accepted() throws {
    let files = try TemporaryFiles()
    let clusters = [
      "", "slow-disks learners=1", "bootstrap", "classic bootstrap prevote checkquorum", "classic slow-disks volatile",
      "eager avoid-stalls votes-by-id merge-messages", "votes-by-id merge-messages", "tuned", "direct", "tuned direct slow-disks",
    ]
    for cluster in clusters {
      try files.write(try trace("nodes=3 \(cluster)", Self.story.replacing("drop all\n", with: "")), to: "a\(cluster)")
    }
    let result = try traces(clusters.map { files.file("a\($0)").path })
    #expect(result.status == 0 && result.output.hasPrefix("TLC accepts 10 traces"), "\(result.output)\(result.errors)")
  }

  @Test("accepts random schedules", arguments: [[], ["--classic"], ["--tuned"], ["--tuned", "--direct"]])
  func random(track: [String]) throws {
    let result = try traces(["--seeds", "3"] + track)
    #expect(result.status == 0 && result.output.contains("TLC accepts 3 traces"), "\(result.output)\(result.errors)")
  }

  @Test(
    "accepts the habits of applications",
    arguments: [
      ("a commit index that is not synced", "12"), ("founders that take effect together", "30"),
      ("a write that is cut short", "26 --classic"), ("a rejected change", "100 --classic"),
    ])
  func habits(habit: String, seed: String) throws {
    let result = try traces(["--seeds", "1", "--first-seed"] + seed.split(separator: " ").map(String.init))
    #expect(result.status == 0 && result.output.contains("TLC accepts 1 trace"), "\(result.output)\(result.errors)")
  }

  /// The lines of a classic run, up to the first `event` at `node` that contains `text`. A replacement takes the place of that text.
  private func classicRun(
    nodes: Int = 3, _ commands: String, upTo event: String, at node: Int, _ text: String, replacement: String? = nil
  ) throws -> String {
    let lines = try trace("nodes=\(nodes) classic", "campaign 1;settle;\(commands)".replacing(";", with: "\n")).split(separator: "\n")
    let position = try #require(lines.firstIndex { $0.hasPrefix(#"{"name":"\#(event)","nid":"\#(node)""#) && $0.contains(text) })
    return lines[..<position].joined(separator: "\n") + "\n" + lines[position].replacing(text, with: replacement ?? text) + "\n"
  }

  /// The line for a restart in term 1.
  private func restart(_ node: Int, commit: Int, last: Int, compacted: Int = 0, applied: Int = 1, voters: ClosedRange<Int> = 1...3)
    -> String
  {
    """
    {"name":"Start","nid":"\(node)","role":"StateFollower","state":{"term":1,"vote":"1","commit":\(commit),"incarnation":0,\
    "last":\(last),"lastTerm":1,"compacted":\(compacted),"frontier":\(commit),"slots":[]},"conf":[\(voters.map(String.init)),[]],\
    "prop":{"applied":\(applied)}}

    """
  }

  private func disk(term: Int = 1, vote: Int = 1, commit: Int, last: Int, lastTerm: Int = 1) -> String {
    #""disk":{"term":\#(term),"vote":"\#(vote)","commit":\#(commit),"incarnation":0,"last":\#(last),"lastTerm":\#(lastTerm)"#
  }

  @Test("rejects a part of a write that no crash could leave") func impossibleWrites() throws {
    let withoutCrash = try classicRun(
      "", upTo: "Persist", at: 1, disk(commit: 0, last: 1), replacement: disk(commit: 0, last: 0, lastTerm: 0))
    let nextEvent = #"{"name":"Ready","nid":"1"}"#
    let erasesOldEntry = try classicRun(
      "propose 1 x;settle", upTo: "Persist", at: 2, disk(commit: 2, last: 2), replacement: disk(commit: 1, last: 1))
    let commitsReplacedEntry = try classicRun(
      "isolate 1;propose 1 old;drop all;campaign 2;settle;drop all;heal;tick;settle", upTo: "Persist", at: 1,
      disk(term: 2, vote: 0, commit: 2, last: 2, lastTerm: 2), replacement: disk(term: 2, vote: 0, commit: 2, last: 2))
    try expectVerdicts([
      (withoutCrash + nextEvent, "only a crash"), (erasesOldEntry, "the disk has another log"),
      (commitsReplacedEntry, "before their commit index"),
    ])
  }

  @Test("rejects a restart that does not match the stored log and snapshot") func impossibleRestarts() throws {
    let twoChanges = try classicRun(
      nodes: 5, "isolate 5;remove 4;settle;drop all;remove 3;settle;drop all;heal;tick;settle", upTo: "Persist", at: 5,
      disk(commit: 3, last: 3), replacement: disk(commit: 1, last: 3))
    let snapshot = try classicRun(
      "isolate 3;propose 1 x;propose 1 y;settle;drop all;compact 1;heal;tick;settle", upTo: "Persist", at: 3, #""compacted":3"#)
    let noSnapshot = try classicRun("propose 1 x;settle", upTo: "Learn", at: 2, #""commit":2"#)
    try expectVerdicts([
      (twoChanges + restart(5, commit: 2, last: 3, voters: 1...5), ""),
      (twoChanges + restart(5, commit: 1, last: 3, voters: 1...5), "another commit index"),
      (snapshot + restart(3, commit: 3, last: 3, compacted: 3, applied: 3), ""),
      (snapshot + restart(3, commit: 1, last: 3), "the snapshot that was stored"),
      (noSnapshot + restart(2, commit: 1, last: 2), ""),
      (noSnapshot + restart(2, commit: 2, last: 2, compacted: 2), "the snapshot that was stored"),
    ])
  }

  @Test("rejects a membership change that only some servers reject") func disagreements() throws {
    let (changed, unchanged) = (#"[["1","2"],[]]"#, #"[["1","2","3"],[]]"#)
    let firstAnswer = /\{"name":"ApplyConfChange","nid":"1".*\n/
    let agreed = try classicRun("remove 3;settle", upTo: "ApplyConfChange", at: 2, changed)
    let disputed = try classicRun("remove 3;settle", upTo: "ApplyConfChange", at: 2, changed, replacement: unchanged)
    let restartWithChange = restart(1, commit: 2, last: 2, applied: 2, voters: 1...2)
    try expectVerdicts([
      (agreed, ""), (disputed, "D8"), (agreed.replacing(firstAnswer, with: restartWithChange), ""),
      (disputed.replacing(firstAnswer, with: restartWithChange), "D8"),
    ])
  }

  @Test(
    "checks that proposals are bounded",
    arguments: [
      ("loserAimsAgain", "propose 1 a\npropose 2 x\nsettle", "E4: a proposal targets only one index"),
      ("minorityRecovered", "propose 2 x\ndrop all\ntransfer 2\nsettle", "E5: a leader recovers only what a majority has reported"),
      (
        "staleSlotsCountAsFresh", "propose 2 x\ndeliver 2>3 MsgFastProp\ncrash 2\ncrash 3\ndrop all\nrestart 3\ntick\nsettle",
        "E5: a server votes only for proposals that it received in its term"
      ),
    ])
  func boundedProposals(mutant: String, lines: String, rule: String) throws {
    let files = try TemporaryFiles()
    try files.write(try trace("nodes=3 tuned", "campaign 1\nsettle\n\(lines)"), to: "sound")
    try files.write(try trace("nodes=3 tuned break=\(mutant)", "campaign 1\nsettle\n\(lines)"), to: "broken")
    let result = try traces([files.file("sound").path, files.file("broken").path])
    #expect(result.status == 1 && result.output.hasPrefix(files.file("broken").path) && result.output.contains(rule), "\(result.output)")
  }

  @Test("checks votes by content ID and merged messages") func optionalSettings() throws {
    // Both proposals are lost, and are retransmitted in one message.
    let story = "campaign 1\nsettle\npropose 2 x\npropose 2 y\ndrop all\nsettle\n"
    let whole = try trace("nodes=3 votes-by-id merge-messages", story)
    let missed = "campaign 1\nsettle\npropose 2 x\ndrop 2>1 MsgFastProp\n"
    let cases = [
      (whole, ""), (try trace("nodes=3 votes-by-id", missed + "settle"), ""),
      (whole.replacing(#","acceptsVotesByID":true"#, with: ""), "E2: payloads are omitted only"),
      (whole.replacing(#","merges":true"#, with: ""), "a message arrives only after it was sent"),
      (
        try trace("nodes=3 votes-by-id break=decidesWithoutPayload", missed + "step 4\nexpect violation content-identity"),
        "E2: a leader decides only"
      ),
    ]
    try expectVerdicts(cases)
  }

  @Test("checks direct commits, held reads and losses at compacted indexes") func directCommits() throws {
    func direct(_ cluster: String, _ commands: String) throws -> String {
      try trace("\(cluster) direct", "campaign 1;settle;\(commands)".replacing(";", with: "\n"))
    }
    let byVotes: String = try direct("nodes=5", "block 3>2 4>2 5>2 ack;put 2 k v;step 4;read 1 k;settle")
    var cases: [(trace: String, rule: String)] = [
      (byVotes, ""),
      (byVotes.replacing(#""released""#, with: #""other""#), "E6.1: a follower commits only"),
      (byVotes.replacing(#","direct":true"#, with: ""), "E2: payloads are omitted only"),
      (byVotes.replacing(#""name":"Read""#, with: #""name":"AnswerRead""#), "E6.4: a read waits"),
      (try direct("nodes=3 tuned", "cut 1>2 3>2;propose 1 a;step 6;compact 1;propose 2 x;step 4"), ""),
    ]
    for mutant in Self.directMutants {
      cases.append((try direct(mutant.cluster, mutant.commands), ""))
      cases.append((try direct("\(mutant.cluster) break=\(mutant.name)", mutant.commands), mutant.rule))
    }
    try expectVerdicts(cases)
  }

  /// Validates the traces in one run of TLC. Each must be rejected for its rule, or accepted if the rule is empty.
  private func expectVerdicts(_ cases: [(trace: String, rule: String)]) throws {
    let files = try TemporaryFiles()
    for (number, one) in cases.enumerated() { try files.write(one.trace, to: "\(number)") }
    let lines = try traces(cases.indices.map { files.file("\($0)").path }).output.split(separator: "\n")
    for (number, one) in cases.enumerated() {
      let line = lines.first { $0.hasPrefix(files.file("\(number)").path + ":") }
      #expect(one.rule.isEmpty ? line == nil : line?.contains(one.rule) == true, "\(number): \(line ?? "accepted")")
    }
  }

  @Test("rejects each kind of corruption with the matching reason") func damaged() throws {
    let files = try TemporaryFiles()
    let whole = try trace("nodes=3").split(separator: "\n").map(String.init)
    for (number, damage) in Self.damages.enumerated() {
      let pattern = try Regex(damage.pattern)
      let position = try #require(whole.firstIndex { $0.hasPrefix(#"{"name":"\#(damage.event)""#) && $0.contains(pattern) }, "\(damage)")
      let changed = damage.replacement.map { [whole[position].replacing(pattern, with: $0)] } ?? []
      try files.write((whole[..<position] + changed + whole[(position + 1)...].prefix(40)).joined(separator: "\n"), to: "\(number)")
    }
    let result = try traces(Self.damages.indices.map { files.file("\($0)").path })
    #expect(result.status == 1, "\(result.errors)")
    for (number, damage) in Self.damages.enumerated() {
      let line = result.output.split(separator: "\n").first { $0.hasPrefix(files.file("\(number):").path) }
      #expect(line?.contains(damage.verdict) == true, "\(damage): \(line ?? "accepted")")
    }
  }

  @Test("rejects exactly the scenarios with a disabled rule, at the offending event") func scenarios() throws {
    let list = try Fastraft.run(["run", "--list"]).output.split(separator: "\n").filter { $0.hasPrefix("  ") }
    let names = list.map { String($0.split(separator: " ")[0]) }
    let lines = try traces(names).output.split(separator: "\n").dropLast()
    #expect(lines.map { String($0.prefix { $0 != ":" }) } == names.filter { $0.hasPrefix("break-") })
    for (name, words) in [("m2", "R5"), ("m4", "Accept"), ("m5", "R9"), ("m16", "R12"), ("m23", "R16"), ("m26", "R18")] {
      #expect(lines.contains { $0.hasPrefix("break-\(name):") && $0.contains(words) }, "\(name)")
    }
  }

  @Test("reports a line with a missing field, and still checks the other traces") func unreadable() throws {
    let files = try TemporaryFiles()
    try files.write(try trace("nodes=1", "campaign 1").replacing("grants", with: "others"), to: "lacking")
    let lines = try traces(["fast-commit", files.file("lacking").path]).output.split(separator: "\n")
    #expect(
      lines.first?.contains("lacking:10: cannot be evaluated") == true && lines.last?.hasPrefix("TLC accepts 1 trace ") == true, "\(lines)")
  }

  @Test(
    "Rejects malformed or out-of-range values before they reach the model checker",
    arguments: [
      #"{"name":"a\" \\o"}"#, #"{"x |-> 1, y":1}"#, #"{"term":-1}"#, #"{"term":99999999999}"#, #"{"index":900000}"#, "{}", #"{"name":"#,
      "null",
    ])
  func hostile(line: String) throws {
    let result = try Fastraft.run(["validate", "/dev/stdin"], input: "{\"trace\":\"fastraft.1\"}\r\n\(line)\r\n")
    #expect(result.status == 2 && result.errors.hasPrefix("fastraft: /dev/stdin:2: expected an event"), "\(result.errors)")
  }
}
