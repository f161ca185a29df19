import ClusterViewBuilder
import Explanations
import Narration
import Presentation
import Simulation
import TerminalUI
import Testing

@Suite("Branches, comparisons, the network and members at the keyboard") struct TravelTests {
  /// Returns a run with two branches that fork at event 28. S4 crashes on the second branch.
  private func branched() throws -> ScreenDriver {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("4l2h")
    driver.command("crash 4")
    return driver
  }

  @Test("The hints at 80x24 lead to the comparison of two branches' ends, and Enter goes to where they part")
  func compareBranches() throws {
    let driver = try branched()
    #expect(driver.picture(80, 24).contains("B branches"))
    driver.type("B")
    #expect(driver.picture(80, 24).contains("= compare ends"))
    driver.type("=")
    for text in ["The ends of main and branch 1", "They part after event 28", "branch 1: S4 crashes.", "S1 leads term 1.", "Still waiting"]
    {
      #expect(driver.picture(80, 24).contains(text))
    }
    driver.press(.enter)
    #expect(driver.application.run.cursor == 28)
    driver.type("Bk\nB=")
    #expect(driver.application.run.branch == 0)
    #expect(driver.shows("The ends of main and branch 1"))
  }

  @Test(":compare takes two events or a branch, and rejects anything else")
  func compareByCommand() throws {
    let driver = try branched()
    driver.command("compare 27 28")
    #expect(driver.shows("Events 27 and 28 of branch 1"))
    driver.press(.escape)
    driver.command("branch what if")
    driver.type("B")
    #expect(driver.shows("└─ what if"))
    driver.press(.escape)
    driver.command("compare main")
    #expect(driver.shows("The ends of main and what if"))
    driver.press(.escape)
    driver.command("compare 0")
    #expect(driver.shows("of main"))
    driver.press(.escape)
    driver.command("compare nothing")
    #expect(driver.shows("No branch named \"nothing\". Branches: main, what if"))
    driver.command("compare 5 5000")
    #expect(driver.shows("This branch has events 0 to 29"))
    driver.command("compare")
    #expect(driver.shows("Usage: compare EVENT EVENT"))
  }

  @Test("any past event is reached by count, number, mark, milestone, search, and a drag along the timeline")
  func navigation() throws {
    let driver = try ScreenDriver()
    let end = driver.application.run.eventCount
    driver.type("10h")
    #expect(driver.application.run.cursor == end - 10)
    driver.type("7g")
    #expect(driver.application.run.cursor == 7)
    driver.command("goto 9")
    #expect(driver.application.run.cursor == 9)
    driver.type("mxG'x")
    #expect(driver.application.run.cursor == 9)
    driver.type("GH")
    let milestone = driver.application.run.cursor
    #expect(driver.application.run.milestones.contains { $0.event == milestone } && milestone < end)
    let rows = driver.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(rows.firstIndex { $0.contains("━") && $0.contains("S1 elected") })
    var reached: [Int] = []
    for column in stride(from: 2, through: 110, by: 30) {
      let action: MouseEvent.Action = column == 2 ? .press(.left) : .drag
      driver.application.handle(.mouse(MouseEvent(action, at: Point(x: column, y: row))))
      reached.append(driver.application.run.cursor)
    }
    #expect(reached == reached.sorted() && Set(reached).count == 4)
  }

  @Test("u undoes one action at a time, Ctrl-r redoes it, and acting in between loses nothing")
  func undo() throws {
    let driver = try ScreenDriver()
    let start = driver.application.run.cursor
    driver.command("crash 4")
    driver.command("crash 5")
    let digest = driver.application.run.stateDigest()
    driver.type("uu")
    #expect(driver.application.run.cursor == start)
    driver.press(.control("r"), .control("r"))
    #expect(driver.application.run.stateDigest() == digest)
    driver.press(.control("r"))
    #expect(driver.shows("Nothing to redo"))
    driver.type("u")
    driver.command("crash 3")
    #expect(driver.application.run.branches.count == 2)
    driver.type("B")
    driver.type("k")
    driver.press(.enter)
    #expect(driver.application.run.stateDigest() == digest)
  }

  @Test("S steps only the selected node, + delays a message, and each shows its command")
  func stepAndDelay() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("jS")
    #expect(driver.shows(":step at 3"))
    #expect(driver.application.run.input(of: driver.application.run.cursor).map { "\($0)".hasPrefix("deliver") } == true)
    #expect(driver.application.run.clusterView().nodes[2].cells.count == 2)
    let before = driver.application.run.messagesInFlight[0]
    driver.press(.tab)
    driver.type("5+")
    #expect(driver.shows(":delay \(before.number) by 50"))
    let after = try #require(driver.application.run.messagesInFlight.first { $0.number == before.number })
    #expect(after.dueAt == before.dueAt + 50_000)
  }

  @Test("the link matrix counts the messages of each link and holds, releases, delivers or drops them all")
  func linkMessages() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("cj")
    driver.type("h")
    #expect(driver.shows("→2"))
    driver.type("s")
    #expect(driver.shows(":hold all from 2 to 1   2 events"))
    driver.type("S")
    #expect(driver.shows(":release all from 2 to 1   2 events"))
    driver.type("e")
    #expect(driver.shows(":deliver all from 2 to 1   2 events"))
    driver.type("ll")
    driver.type("d")
    #expect(driver.shows(":drop all from 2 to 3"))
    #expect(driver.application.run.messagesInFlight.allSatisfy { $0.sender != 2 || ![1, 3].contains($0.message.to) })
  }

  @Test("A joint configuration shows both halves ")
  func membership() throws {
    let driver = try ScreenDriver()
    driver.command("joint add 6 remove 2 explicit")
    #expect(driver.shows("[+S6,-S2"))
    driver.command("settle")
    #expect(driver.shows("old S1-S5, new S1,S3-S6"))
    driver.type("M")
    #expect(driver.shows("leave the joint configuration"))
    driver.press(.escape)
    driver.command("leave")
    driver.command("settle")
    #expect(!driver.shows("Joint configuration"))
    #expect(driver.shows("outside"))
  }

  @Test("Learners and the closed fast track after a membership change are visible at every size")
  func learnerAndBarrier() throws {
    for (width, height) in ScreenTests.sizes {
      let driver = try ScreenDriver()
      driver.command("learner 6")
      driver.command("deliver all MsgApp")
      driver.command("deliver all MsgAppResp")
      driver.command("deliver all to 6")
      let text = driver.picture(width, height)
      #expect(text.contains("S6 learner"))
      #expect(text.contains("fast track closed"))
      driver.command("settle")
      #expect(!driver.picture(width, height).contains("fast track closed"))
      #expect(driver.picture(width, height).contains("S6 learner"))
    }
  }

  @Test("Page Down scrolls a long explanation to the rule at its end")
  func longReasons() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7lw")
    #expect(!driver.picture(80, 24).contains("Rule R5 (fast commit)"))
    driver.press(.pageDown, .pageDown, .pageDown, .pageDown)
    #expect(driver.picture(80, 24).contains("Rule R5 (fast commit)"))
    driver.type("j")
    #expect(driver.picture(80, 24).contains("Why, event 33"))
    #expect(driver.picture(80, 24).contains("33     S1 receives"))
    driver.press(.escape)
    driver.type("Kt2W")
    #expect(!driver.picture(80, 24).contains("Rule R8 (comparing logs)"))
    driver.press(.pageDown, .pageDown, .pageDown, .pageDown)
    #expect(driver.picture(80, 24).contains("Rule R8 (comparing logs)"))
  }

  @Test("in the recovery view a digit goes to that node's response, and every election is listed")
  func answers() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7l")
    for line in ["crash leader", "drop all", "campaign 5", "settle"] { driver.command(line) }
    driver.type("R")
    #expect(driver.shows("election 2 of 2"))
    #expect(driver.picture(80, 24).contains("1-9 go to a vote"))
    let report = try #require(driver.application.run.recovery())
    let grant = try #require(report.grants.first { $0.voter == 3 })
    #expect(driver.picture(120, 60).contains("message \(grant.messages[0]), event \(grant.event)"))
    driver.type("3")
    #expect(driver.application.run.cursor == grant.event)
    #expect(driver.application.run.input(of: grant.event) == .deliver(grant.messages[0]))
    driver.press(.backspace, .character("9"))
    #expect(driver.shows("S9 did not respond in this election"))
  }

  @Test("at 80x24 a race shows both lanes, who is ahead and each reason in full")
  func smallRace() throws {
    let driver = try ScreenDriver()
    driver.type("FEp\nLPL")
    let text = driver.picture(80, 24)
    #expect(text.contains("Fast Raft") && text.contains("Classic Raft"))
    #expect(text.contains("committed: Fast Raft 3/3, classic 3/3"))
    for words in ["Raft wins: mean", "classic Raft wins by 43 ms"] { #expect(text.contains(words), "\(text)") }
    #expect(driver.shows("Fast Raft wins by 10 ms"))
    // Switch the comparison of the two tracks from milliseconds to message delays, then rerun it from the start.
    driver.type("a")
    #expect(driver.picture(80, 24).contains("a for time") && driver.shows("Fast Raft wins by 1 delay"))
    driver.type("ag")
    #expect(driver.picture(80, 24).contains("Press Space or l to start."))
    driver.type("LLL")
    #expect(driver.picture(80, 24).split(separator: "\n")[2..<14] == text.split(separator: "\n")[2..<14])
  }
}
