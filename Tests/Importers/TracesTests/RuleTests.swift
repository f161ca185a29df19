import Testing
import Traces

@Suite("The rules, on short traces")
struct RuleTests {
  /// Checks a trace whose lines are separated by semicolons, and returns the findings.
  private static func check(_ text: String) throws -> [String] { try findings(text.replacing("; ", with: "\n")) }

  private static let brokenTraces: [(String, [String])] = [
    (#"0 state role:"leader" term:2; 0 state role:"follower" term:3; 1 state role:"leader" term:2"#, ["3 one-leader"]),
    (
      #"0 send id:1 to:2 type:"AppendEntries" term:2 prevIndex:0; 1 send id:2 to:2 type:"AppendEntries" term:2 prevIndex:0"#,
      ["2 one-leader"]
    ),
    ("0 state term:1 vote:1; 0 state term:1 vote:2", ["2 one-vote"]),
    // The node loses no entries when it restarts, so the only violation is that two nodes later apply different values at index 1.
    (
      "0 log from:1 entries:[{term:1},{term:1}]; 0 send id:1 to:1 success:true; 0 restart; 0 log from:1 entries:[{term:1},{term:1}]; "
        + "0 log from:1 entries:[{term:2}]; 0 send id:2 to:2 success:true; 1 apply index:1 value:1; 2 apply index:1 value:2",
      ["8 applied-values"]
    ),
    (#"0 send id:1 to:1 type:"Vote" term:1 granted:true; 0 send id:2 to:2 type:"Vote" term:1 granted:true"#, ["2 one-vote"]),
    ("0 state term:3; 0 state term:2", ["2 terms-never-decrease"]),
    ("0 state term:3; 0 send id:1 to:1 term:3; 0 crash; 0 restart; 0 state term:2", ["5 terms-never-decrease"]),
    ("0 state term:1 vote:1; 0 send id:1 to:1 term:1 granted:true; 0 restart; 0 state term:1 vote:null", ["4 durable-vote"]),
    (#"0 state role:"leader" term:1; 0 log from:1 entries:[{term:1},{term:1}]; 0 log from:2 entries:[]"#, ["3 leader-append-only"]),
    ("0 log from:1 entries:[{term:1,value:1}]; 1 log from:1 entries:[{term:1,value:2}]", ["2 log-matching"]),
    ("0 log from:1 entries:[{term:1},{term:3}]; 1 log from:1 entries:[{term:2},{term:3}]", ["2 log-matching"]),
    (
      #"0 log from:1 entries:[{term:1}]; 0 state term:1 commit:1; 1 log from:1 entries:[]; 1 state role:"leader" term:2"#,
      ["4 leader-completeness"]
    ),
    ("0 log from:1 entries:[{term:1}]; 0 state commit:1; 0 apply index:1; 0 log from:1 entries:[{term:2}]", ["4 committed-entries"]),
    ("0 log from:1 entries:[{term:1}]; 0 state commit:1; 1 log from:1 entries:[{term:2}]; 1 state commit:1", ["4 committed-entries"]),
    (#"0 apply index:4 value:"x"; 1 apply index:4 value:"y""#, ["2 applied-values"]),
    (#"0 apply index:1 value:"\u00e9"; 1 apply index:1 value:"e\u0301""#, ["2 applied-values"]),
    (
      #"1 send id:1 to:0 term:1 granted:false; 2 send id:2 to:0 term:1 granted:false; 0 state role:"leader" term:1"#,
      ["3 election-quorum"]
    ),
    (#"0 config voters:[0,1]; 1 send id:1 to:0 term:1 granted:false; 0 state role:"leader" term:1"#, ["3 election-quorum"]),
    (
      #"0 config voters:[0,1]; 1 log from:1 entries:[]; 0 state role:"leader" term:1 commit:0; 0 log from:1 entries:[{term:1}]; 0 state commit:1"#,
      ["5 commit-quorum"]
    ),
    (
      "0 log from:1 entries:[{term:1,value:1}]; 0 send id:1 to:1 success:true; 0 restart; 0 log from:1 entries:[]; 0 send id:2 to:1; "
        + "1 log from:1 entries:[{term:1,value:2}]", ["4 durable-log?", "6 log-matching"]
    ),
  ]

  @Test("Each rule can be broken", arguments: brokenTraces)
  func broken(text: String, expected: [String]) throws { #expect(try Self.check(text) == expected) }

  private static let correctTraces: [String] = [
    // The traced node prints its whole state each time it sets a field, so the trace includes intermediate states.
    #"0 state role:"leader" term:1 vote:0; 1 state role:"leader" term:2; 0 state role:"leader" term:2 vote:0; "#
      + #"0 state role:"follower" term:2 vote:0; 0 state role:"follower" term:2 vote:-1; 0 state role:"follower" term:2 vote:1; 0 send id:1 to:1"#,
    // A restart loses a term, a vote and an entry. This is safe because the node has not sent any message that depends on them.
    "0 state term:1; 0 send id:1 to:1 term:1; 0 state term:2 vote:1; 0 log from:1 entries:[{term:2}]; 0 crash; 0 restart; "
      + "0 state term:1 vote:null; 0 log from:1 entries:[]; 0 state term:2 vote:2; 0 send id:2 to:2 term:2 granted:true",
    // The node's constructor prints its state before reading the disk.
    "0 state term:2 vote:1; 0 send id:1 to:1 term:2 granted:true; 0 restart; 0 state term:0 vote:-1; 0 state term:2; 0 state vote:1",
    // The node's old process keeps printing after the restart.
    "0 state term:5 incarnation:1; 0 restart incarnation:2; 0 state term:6 incarnation:2; 0 state term:5 incarnation:1",
    "0 state term:1; 0 crash; 0 state term:9; 0 send id:1 to:1 term:9; 0 restart; 0 state term:1",
    // A vote of 0 means no vote, unless there is a node 0.
    "1 state term:1 vote:0; 1 send id:1 to:2; 1 state vote:2; 1 send id:2 to:2",
    // Pre-votes are not votes.
    #"0 send id:1 to:1 type:"PreVoteReply" term:2 granted:true; 0 send id:2 to:2 type:"PreVoteReply" term:2 granted:true"#,
    #"0 state term:1; 0 send id:1 to:1 type:"VoteReply" term:2 granted:true; 0 send id:2 to:2 type:"VoteReply" term:2 granted:true"#,
    // A candidate that lost the election records the winner as its vote.
    #"0 state term:1 vote:0; 0 send id:1 to:1 type:"RequestVote" term:1; 1 state role:"leader" term:1; 0 state vote:1"#,
    // Logged values are compared only with logged values, and applied values with applied ones. Missing values and JSON formatting are
    // ignored.
    #"0 log from:1 entries:[{term:1,value:"put"}]; 1 log from:1 entries:[{term:1}]; 0 apply index:1 value:{a:1,b:2.0}; "#
      + "1 apply index:1 value:{b:2,a:1}; 2 apply index:1",
    // A node becomes the leader of term 2 after another node has already reached term 3.
    #"0 log from:1 entries:[{term:3}]; 0 state term:3 commit:1; 1 log from:1 entries:[]; 1 state role:"leader" term:2"#,
    // A leader raises its commit index one entry at a time.
    #"1 state term:2; 0 state role:"leader" term:2 commit:0; 0 log from:1 entries:[{term:1},{term:2}]; 0 state commit:1; 0 apply index:1; "#
      + "0 state commit:2",
    // A snapshot covers the entries that are missing from the leader's log.
    #"0 log from:1 entries:[{term:1}]; 0 state term:1 commit:1; 1 log from:1 entries:[]; 1 snapshot index:1 term:1; 1 state role:"leader" term:2"#,
    // In Fast Raft, a committed entry may be rewritten with the same value and a later term.
    "0 slot index:1 value:7; 0 log from:1 entries:[{term:1,value:7}]; 0 state commit:1; 0 apply index:1; 0 log from:1 entries:[{term:2,value:7}]",
    // Each test run in the output is checked independently.
    #"0 state role:"leader" term:1; === RUN   TestB; 1 state role:"leader" term:1; 1 reset; 2 state role:"leader" term:1"#,
  ]

  @Test("Valid output of a correct implementation gets no findings", arguments: correctTraces)
  func allowed(text: String) throws { #expect(try Self.check(text) == []) }

  @Test("The report lists the checks that could not run, with what they need")
  func coverage() throws {
    let lines = TraceReport(try read(#"0 state role:"leader" term:1"#).runs()).lines
    #expect(lines.contains("Checked: terms-never-decrease, one-leader"))
    #expect(lines.contains("Not run: one-vote (needs state.vote)") && lines.contains("Not run: applied-values (needs apply.value)"))
  }
}
