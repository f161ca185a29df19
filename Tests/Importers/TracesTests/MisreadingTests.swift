import Testing
import Traces

@Suite("Output that is easy to misread")
struct MisreadingTests {
  private static let healthy: Script = "\(leading(entries: 1)); \(replicate(1, to: 1)); 0 state commit:1; 0 apply index:1"

  private static let refusals: [(String, String)] = [
    (healthy.lines.flatMap { [$0, $0] }.joined(separator: "\n"), "every event seems to be printed twice"),
    (
      healthy.lines.map { $0.replacing(" to:", with: " to:1") }.joined(separator: "\n"),
      #""to" is "11", but no node prints under that name"#
    ),
    (
      Script(
        "\(leading(entries: 3)); \(replicate(3, to: 1)); 0 state commit:2; 0 apply index:1; 0 apply index:2; 0 snapshot index:2 term:1; 0 state commit:0; 0 state commit:1; 0 apply index:3"
      ).text, "the commit index seems to count from the snapshot"
    ),
    (#"0 state role:"leader" term:1 vote:"Some(0)""#, #"f0:1: "vote" is "Some(0)", but no node prints under that name"#),
    (#"0 state role:"follower" curTerm:1"#, #"f0:1: no state event has "term"; print "curTerm" under that name"#),
    (#"0 state term:1 committed:0"#, #"no state event has "commit""#),
    (#"0 state term:1 status:"Follower""#, #"no state event has "role""#),
  ]

  @Test("A mistake in the printing is named", arguments: refusals)
  func refused(text: String, cause: String) throws {
    let error = #expect(throws: TraceError.self) { try read(text).checked(isComplete: true) }
    #expect(error?.description.contains(cause) == true, "\(error?.description ?? "")")
  }

  private static let correct: [Script] = [
    healthy, "0 state term:1 lastLogTerm:0 lastCommitTime:5",
    // The entry of term 0 cannot be a placeholder, since another node prints none.
    "0 log from:1 entries:[{term:1}]; 1 log from:1 entries:[{term:0}]",
    // Only one node's file.
    "0 is follower 1 1; 0 receive id:7; 0/1 VR term:1 granted:true; 0 is candidate 2 0; 0/1 V term:2; 0/2 V term:2",
    // The beginning of the run is cut off.
    "0 is leader 3 0 2; 0 apply index:2; 0 log from:1 entries:[{term:1},{term:3},{term:3}]",
    "0 is follower 1 1; 1>0 A term:1 prevIndex:1 prevTerm:1 entries:0; 0>1 AR term:1 success:true; 0 log from:1 entries:[{term:1}]",
    "0 is leader 3 0 0; 0 state commit:1; 0 apply index:1; 0 crash; 0 restart; 0 log from:1 entries:[{term:3}]",
  ]

  @Test("A partial trace is not refused or accused", arguments: correct)
  func accepted(script: Script) throws { try script.expect([]) }

  @Test("Every event of a JSON array is read") func array() throws {
    let events = [2, 2, 1].map { #"{"node": 0, "event": "state", "term": \#($0)}"# }
    #expect(try findings("[" + events.joined(separator: ", ") + "]") == ["1 terms-never-decrease"])
  }

  @Test("A truncation at the end of an append is not taken for compaction") func truncation() throws {
    let script: Script = """
      \(leading(entries: 2)); \(replicate(2, to: 1)); 0 state commit:2; 0>1 A term:1 prevIndex:1 prevTerm:1 entries:0
      1 log from:2 entries:[]; 1>0 AR term:1 success:true; 1 apply index:2
      """
    #expect(try script.runs().first?.firstViolation?.rule == .truncateOnConflict)
  }
}
