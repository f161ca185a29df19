import Presentation
import RaftSimulation
import TerminalUI
import Testing

@Suite("Searching from the state at the cursor") struct ExploreScreenTests {
  /// A scenario with a rule switched off, a few events before the violation.
  private func stage(eventsBefore count: Int) throws -> Stage {
    let stage = try Stage()
    stage.command("open break-m2")
    stage.type("G")
    let event = try #require(stage.application.run.cluster.violations.first?.event)
    stage.command("goto \(event - count)")
    return stage
  }

  /// Runs the search to completion, as the program does between key presses.
  private func letItRun(_ stage: Stage) {
    while stage.application.wakeAfterMilliseconds == 1 { _ = stage.application.elapse(milliseconds: 1) }
  }

  @Test("A counterexample is listed step by step, and Enter replays it on a new branch")
  func findsAndFollows() throws {
    let stage = try stage(eventsBefore: 3)
    let end = stage.application.run.eventCount
    stage.command("explore steps=3 crashes=0")
    #expect(stage.shows("Searching for a schedule that violates an invariant"))
    letItRun(stage)
    #expect(stage.shows("Violation after"))
    stage.press(.enter)
    #expect(stage.shows("Violated: leader-completeness"))
    #expect(stage.application.run.cluster.violations.count == 1)
    #expect(stage.application.run.branches.count == 2 && stage.application.run.branches[0].eventCount == end)
    stage.command("explore")
    #expect(stage.shows("leader-completeness was already violated at event"))
  }

  @Test("A search reports whether it was exhaustive, or which limit it hit")
  func findsNothing() throws {
    let stage = try Stage()
    stage.command("explore steps=1")
    letItRun(stage)
    #expect(stage.shows("Search complete: no schedule within these bounds violates an invariant"))
    stage.press(.escape)
    stage.command("explore states=40")
    letItRun(stage)
    #expect(stage.shows("Search incomplete: no violation in the first 40 states") && stage.shows("Enter continue to 160 states"))
    stage.press(.enter)
    letItRun(stage)
    #expect(stage.shows("no violation in the first 160 states"))
    stage.press(.escape)
    #expect(!stage.shows("Search incomplete"))
  }

  @Test("Esc stops a search and leaves the run unchanged")
  func stops() throws {
    let stage = try Stage()
    let digest = stage.application.run.cluster.digest
    stage.command("explore")
    _ = stage.application.elapse(milliseconds: 1)
    stage.press(.escape)
    #expect(stage.shows("Search stopped after"))
    #expect(stage.application.wakeAfterMilliseconds == nil)
    #expect(stage.application.run.cluster.digest == digest && stage.application.run.isAtHead)
  }

  @Test("An unknown setting is reported, and the palette completes valid ones")
  func objections() throws {
    let stage = try Stage()
    stage.command("explore deep")
    #expect(stage.shows("\"deep\": expected steps=N terms=N proposals=N crashes=N restarts=N heartbeats=N reads=N changes=N ticks=N"))
    stage.command("explore steps=none")
    #expect(stage.shows("\"steps=none\": expected steps=N"))
    stage.command("explore steps=0")
    #expect(stage.shows("steps=0: expected a number from 1 to 64"))
    stage.command("explore states=0")
    #expect(stage.shows("states=0: expected a number from 1 to 2000000"))
    stage.type(":explore cr")
    #expect(stage.shows("explore crashes="))
    #expect(stage.shows("maximum crashes with a restart"))
  }
}
