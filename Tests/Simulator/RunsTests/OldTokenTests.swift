import Runs
import Simulation
import Testing

/// Tests share tokens that were created with behaviour version 1 against the scenarios that they were created from.
@Suite("Share tokens from an earlier version") struct OldTokenTests {
  struct Shared: Sendable, CustomTestStringConvertible {
    var scenario: String
    var token: String
    var testDescription: String { String(scenario.prefix { $0 != "\n" }) }
  }

  @Test(
    "A token opens with the same inputs as the scenario that it was made from",
    arguments: [
      everyInput, slowDisks,
    ])
  func opens(_ shared: Shared) throws {
    var scenario = try Scenario.parse(shared.scenario, file: "shared", rules: .ofUnmarkedFiles)
    scenario.settings.rules = .release10
    var runner = ScenarioRunner(scenario: scenario, file: "shared")
    runner.runToEnd()
    let run = runner.run
    let opened = try ShareToken.open(shared.token).run
    #expect(opened.cursor == run.cursor && opened.eventCount == run.eventCount)
    for event in 1...run.eventCount { #expect(opened.input(of: event) == run.input(of: event), "event \(event)") }
    #expect(opened.stateDigest() == run.stateDigest())
  }

  /// Together, this token and `slowDisks` cover every kind of input in behaviour version 1.
  private static let everyInput = Shared(
    scenario: #"""
      # Every input
      cluster nodes=5 seed=3 fast
      campaign 1
      settle
      propose 2 "naïve ≠ \"x\""
      put 3 key "two words"
      settle
      read 2 key
      step 3
      contend 2 x 3 y
      delay S2>S1 MsgFastProp by 25
      hold S2>S3 MsgFastProp
      duplicate S3>S1 MsgFastProp
      reorder S3>S4 MsgFastProp last
      reorder S3>S5 MsgFastProp first
      drop S2>S4 MsgFastProp
      deliver S3>S2 MsgFastProp
      release S2>S3 MsgFastProp
      play 20
      settle
      cut 1 2
      cut 3>4 4>5
      tick 2 at 3
      tick
      mend 1 2
      heal
      settle
      isolate 5
      heal
      crash 4
      propose leader z
      settle
      restart 4
      crash 5 before write
      crash 3 after write
      propose 2 w
      settle
      restart all
      settle
      fast off
      propose 3 classic
      settle
      fast on
      snapshot 2
      compact 2 to 3
      compact 3
      forget-leader 4
      settle
      transfer 2
      settle
      learner 6
      settle
      add 6
      settle
      remove 6
      settle
      joint add 6 remove 5
      settle
      joint add 5 learner 6 implicit
      settle
      joint remove 6 explicit
      settle
      leave
      settle
      """#,
    token: """
      fastraft1.AQEbY2x1c3RlciBub2Rlcz01IHNlZWQ9MyBmYXN0pQWvnfuRqvD7odsB0QESAQAYAgIObmHDr3ZlIOKJoCAieCIDAwNrZXkJdHdvIHdvcmRzAF
      IEAgNrZXkAAwICAXgCAwF5HgyowwEICQcHCwQKBQYFBQkJCAADAWYPAhIhDwI0RQwDDAMAARACEiERAAgPCBUlNUVRUlNUEQ0EAAIBAXoADA4EDQUBDQMCAg
      IBdwASDgMOBQAIFgIDB2NsYXNzaWMAERUXAhgCAxgDABQEAAkTAgAZGwYAJhkGACgaBgAkHAACGQYaBQBCHAECGQUbBgBIHAIBGgYAJB0AIKpdkvU
      """)

  private static let slowDisks = Shared(
    scenario: """
      # Slow disks
      cluster nodes=3 seed=5 fast slow-disks
      campaign 1
      settle
      apply 2 off
      propose 3 x
      persist 3
      step 12
      propose 1 y
      persist leader
      settle
      apply 2 on
      settle
      """,
    token: """
      fastraft1.AQEmY2x1c3RlciBub2Rlcz0zIHNlZWQ9NSBmYXN0IHNsb3ctZGlza3NGh4f7g_jHic1sFBIBABggAgIDAXgADQIBAXkAHCECUp0dog
      """)
}
