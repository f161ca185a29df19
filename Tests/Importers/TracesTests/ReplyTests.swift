import Testing
import Traces

@Suite("Replies and applies are checked against Figure 2")
struct ReplyTests {
  private static let asked = "1 is candidate 1 1; 1>0 V term:1 lastIndex:0 lastTerm:0"
  private static let askedAgain = "\(leading()); \(heartbeat(to: 2)); 1 is candidate 2 1; 1>2 V term:2 lastIndex:0 lastTerm:0"
  private static let committed = "\(leading(entries: 3)); \(replicate(3, to: 1)); 0 is leader 1 0 3"
  private static let staleAppend = "0>2 A term:1 prevIndex:0 prevTerm:0 entries:0 commit:0"
  private static let ignored = "\(staleAppend); 2>0 AR term:3 success:false"
  private static let rejected = "0>2 A term:1 prevIndex:1 prevTerm:1 entries:0 commit:0; 2>0 AR term:1 success:false"
  private static let restarted = "1 crash; 1 restart; 1 is follower 1 0 0"

  private static let guilty: [(Script, [String])] = [
    ("start; \(asked); 0 is follower 1 -1; !0>1 VR term:1 granted:false", ["grant-vote"]),
    ("start; \(asked); 0 is follower 1 -1; !0>1 VR term:1 granted:false; --- PASS: TestA", ["grant-vote warning"]),
    ("\(askedAgain); !2 is follower 2 0; 2>1 VR term:2 granted:false", ["clear-vote"]),
    ("start; \(asked); !0>1 VR term:0 granted:false", ["adopt-term"]),
    ("\(leading()); 2 is candidate 3 2; \(ignored); !\(ignored); \(ignored)", ["adopt-term"]),
    ("\(leading()); 2 is candidate 2 2; \(staleAppend); !2>0 AR term:2 success:true", ["reject-old-term"]),
    (
      "\(leading(entries: 2)); 0>1 A term:1 prevIndex:1 prevTerm:1 entries:1 commit:0; !1>0 AR term:1 success:true", ["match-previous"]
    ),
    ("\(leading(entries: 1)); 0>1 A term:1 prevIndex:0 prevTerm:0 entries:1 commit:0; !1>0 AR term:1 success:true", ["store-entries"]),
    ("\(leading(entries: 1)); \(rejected); !\(times(8) { _ in rejected })", ["lower-next-index"]),
    ("\(leading(entries: 1)); \(replicate(1, to: 2)); \(times(8) { _ in rejected })", ["match-previous"]),
    ("\(leading(entries: 1)); !0 is leader 1 0 2", ["commit-within-log"]),
    ("\(leading(entries: 1)); !0 is leader 1 0 1", ["commit-quorum"]),
    ("\(leading()); elect 1 2; !0>2 A term:2 prevIndex:0 prevTerm:0 entries:0 commit:0", ["only-leader-appends"]),
    ("\(committed); 0 apply index:1; 0 apply index:3; !0 apply index:2", ["apply-in-order"]),
    ("\(committed); 0 apply index:1; 0 apply index:2; !0 apply index:1", ["apply-in-order"]),
    ("\(committed); 0 apply index:1; 0 apply index:2; 1 apply index:1; !1 apply index:3", ["apply-in-order"]),
    ("\(leading(entries: 1)); !0 apply index:1; \(replicate(1, to: 1)); 0 is leader 1 0 1", ["apply-committed"]),
    (
      "\(committed); 0>2 S term:1; 2 snapshot index:3 term:1; 2>0 SR term:1; 0>2 S term:1; !2 snapshot index:2 term:1", ["snapshot-forward"]
    ),
    ("\(committed); 0 apply index:1; 0 apply index:2; !0 apply index:1 snapshot:true", ["snapshot-forward"]),
    ("\(leading()); !1 is follower 1 -1; 1>0 AR term:1", ["keep-vote warning"]),
    ("\(leading()); !1 is follower 1 -1; 1>0 AR term:1; 1 is follower 1 2; 1/2 VR term:1 granted:true", ["keep-vote warning", "one-vote"]),
    ("\(committed); 1 snapshot index:2 term:1; \(restarted); !1 log from:3 entries:[{term:1}]", ["durable-log warning"]),
    ("\(committed); \(restarted); !1 log from:1 entries:[]", ["durable-log warning"]),
    (
      "\(committed); 0>2 S term:1; 2 snapshot index:3 term:1; 2>0 SR term:1; 2 restart; 2 is follower 1 0 0; !2 log from:1 entries:[]",
      ["durable-log warning"]
    ),
    ("\(askedAgain); 2 is follower 2 1; !2>1 VR term:1 granted:true; 1 is leader 2 1", ["reply-term warning"]),
    (
      """
      \(leading()); 2 is candidate 2 2; 2/0 V term:2; 2 crash; 2 restart; 2 is follower 1 0 0; 2 log from:1 entries:[]
      1 is candidate 2 1; 1>2 V term:2; !2 is follower 2 1; 2>1 VR term:2 granted:true
      """, ["durable-vote warning"]
    ),
  ]

  @Test("A wrong step is named at its line", arguments: guilty)
  func wrong(script: Script, expected: [String]) throws { try script.expect(expected) }

  private static let innocent: [Script] = [
    // A lease, and a node that knows the term's leader.
    "\(askedAgain); 2>1 VR term:1 granted:false",
    """
    start; 1 is candidate 1 1; 0 is candidate 1 0; 0>1 V term:1; 1>0 VR term:1 granted:false; 0>2 V term:1; 2 is follower 1 0
    2>0 VR term:1 granted:true; 0 is leader 1 0; 1>2 V term:1 lastIndex:0 lastTerm:0; 2>1 VR term:1 granted:false
    """,
    // Pre-votes, with and without a type of their own.
    "start; 1>0 P term:1 lastIndex:0 lastTerm:0; 0>1 PR term:0 granted:false",
    "start; 1>0 V term:1 lastIndex:0 lastTerm:0; 0>1 VR term:0 granted:false",
    // The voter's log is more up to date.
    "\(leading(entries: 1)); 1 is candidate 2 1; 1>0 V term:2 lastIndex:0 lastTerm:0; 0 is follower 2 -1; 0>1 VR term:2 granted:false",
    // Two requests are handled at once, and the later one gets the vote.
    """
    start; \(asked); 2 is candidate 1 2; 2>0 V term:1 lastIndex:0 lastTerm:0; 0 is follower 1 2; 0>1 VR term:1 granted:false
    0>2 VR term:1 granted:true
    """,
    // A kept vote that the node never acts on.
    "\(askedAgain); 2 is follower 2 0; 2 is follower 2 1; 2>1 VR term:2 granted:true",
    "\(leading()); 1 is candidate 2 0; 1>2 V term:2; 2 is follower 2 1; 2>1 VR term:2 granted:true; 1 is leader 2 1",
    // Other threads send appends while the higher term waits for the lock.
    "\(leading()); 2 is candidate 3 2; \(ignored); 0/1 A term:1 prevIndex:0; 0/2 A term:1 prevIndex:0; 0 is follower 3 -1",
    // The replies answer requests of an earlier term.
    "\(leading()); 2 is candidate 3 2; 0 is follower 2 -1; \(times(6) { _ in ignored })",
    // The append was accepted before the term changed, but its reply is printed afterwards.
    "\(leading()); \(staleAppend); 2 is candidate 2 2; 2>0 AR term:1 success:true",
    "\(leading()); 2 is candidate 2 2; \(staleAppend); 2>0 AR term:2 success:true index:0",
    // The leader backs up late, or sends a snapshot instead.
    "\(leading(entries: 1)); \(times(8) { _ in rejected }); \(replicate(1, to: 2))",
    "\(committed); \(times(4) { _ in "\(rejected); \(rejected); 0/2 S term:1" })",
    // An append that a snapshot covers is accepted.
    "\(committed); 0>2 S term:1; 2 snapshot index:3 term:1; 2>0 SR term:1; \(heartbeat(to: 2, after: 1))",
    // A leader that has stepped down sends an append that it built before.
    "\(leading()); elect 1 2; 0/2 A term:1 prevIndex:0 prevTerm:0 entries:0 commit:0",
    // A no-op is skipped, a restart applies again, and a snapshot skips ahead.
    "\(committed); 0 apply index:1; 0 apply index:3; 1 apply index:1; 1 apply index:3",
    "\(committed); 1 apply index:1; 1 apply index:2; \(restarted); 1 apply index:3; 1 apply index:1; 1 apply index:2",
    """
    \(committed); 0 apply index:1; 0 apply index:2; 0 apply index:3; 2 apply index:1; 0>2 S term:1; 2 snapshot index:2 term:1
    2 apply index:3
    """,
    // The apply is printed before the commit index.
    "\(leading(entries: 1)); \(replicate(1, to: 1)); 0 apply index:1; 0 is leader 1 0 1",
    // The node was cut off before it stored the entry that it then lost.
    """
    \(leading(entries: 1)); 0>1 A term:1 prevIndex:0 prevTerm:0 entries:1; 1 log from:1 entries:[{term:1}]
    1/0 AR term:1 success:true; \(restarted); 1 log from:1 entries:[]
    """,
    // A thread of the killed leader prints its state after the restart.
    "\(leading()); 0 crash; 0 restart; 0 is follower 1 0; elect 1 2; 0 is leader 1 0; 0/1 A term:1 prevIndex:0; 0>1 AR term:2",
    // The voter never prints its reply.
    """
    start; 1>2 V term:1; 2>1 VR term:1 granted:false; 0 is candidate 2 0; 0>1 V term:2; 1 is follower 2 0; 0 receive id:999
    0 is leader 2 0
    """,
    // A follower truncates its log and prints it again entry by entry, in one step.
    """
    \(leading(entries: 50)); \(replicate(50, to: 1)); 0 is leader 1 0 50; \(replicate(50, to: 1)); \(restarted)
    \(times(50) { "1 log from:\($0) entries:[{term:1}]" })
    """,
  ]

  @Test("What correct programs do is not reported", arguments: innocent)
  func correct(script: Script) throws { try script.expect([]) }

  @Test("A quorum is only a warning if a node joins later") func joining() throws {
    let alone = "0 is leader 1 0 0; 0 log from:1 entries:[{term:1}]; 0 is leader 1 0 1"
    try Script("\(alone); 1 log from:1 entries:[]; 0>1 A term:1").expect(["commit-quorum warning"])
    try Script("1 log from:1 entries:[]; \(alone)").expect(["commit-quorum"])
  }
}
