import Presentation
import RaftExplanation
import RaftSimulation
import TerminalUI
import Testing

@Suite("Branches, comparisons, the network and members at the keyboard") struct TravelTests {
  /// Two branches that fork at event 28. S4 crashes on the second.
  private func branched() throws -> Stage {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("4l2h")
    stage.command("crash 4")
    return stage
  }

  @Test("= compares two branches and names their first difference, and Enter goes there")
  func compareBranches() throws {
    let stage = try branched()
    stage.type("Bk=")
    #expect(stage.shows("event 29 of branch 1  versus  event 29 of main"))
    #expect(stage.shows("they diverge at event 29: branch 1 continues with :crash 4, main continues with :deliver 29"))
    #expect(stage.shows("first difference  S1 votes counted: 2: x by S1 vs. 2: x by S1 and S2"))
    stage.press(.enter)
    #expect(stage.application.run.cursor == 29 && stage.application.run.branch == 1)
    stage.type("B=")
    #expect(stage.shows("event 29 of branch 1  versus  event 29 of main"), "one's own branch is compared with the one that it left")
    stage.press(.escape)
    stage.type("Bk")
    stage.press(.enter)
    stage.type("B=")
    #expect(stage.shows("This is the current branch"))
  }

  @Test(":compare takes two events or a branch, and rejects anything else")
  func compareByCommand() throws {
    let stage = try branched()
    stage.command("compare 27 28")
    #expect(stage.shows("event 27 of branch 1  versus  event 28 of branch 1"))
    stage.press(.escape)
    stage.command("branch what if")
    stage.type("B")
    #expect(stage.shows("└─ what if"))
    stage.press(.escape)
    stage.command("compare main")
    #expect(stage.shows("event 29 of what if  versus  event 29 of main"))
    stage.press(.escape)
    stage.command("compare 0")
    #expect(stage.shows("of main"))
    stage.press(.escape)
    stage.command("compare nothing")
    #expect(stage.shows("No branch named \"nothing\". Branches: main, what if"))
    stage.command("compare 5 5000")
    #expect(stage.shows("This branch has events 0 to 29"))
    stage.command("compare")
    #expect(stage.shows("Usage: compare EVENT EVENT"))
  }

  @Test("any past event is reached by count, number, mark, milestone, search, and a drag along the timeline")
  func everyWayBack() throws {
    let stage = try Stage()
    let end = stage.application.run.eventCount
    stage.type("10h")
    #expect(stage.application.run.cursor == end - 10)
    stage.type("7g")
    #expect(stage.application.run.cursor == 7)
    stage.command("goto 9")
    #expect(stage.application.run.cursor == 9)
    stage.type("mxG'x")
    #expect(stage.application.run.cursor == 9)
    stage.type("GH")
    let milestone = stage.application.run.cursor
    #expect(stage.application.run.milestones.contains { $0.event == milestone } && milestone < end)
    let rows = stage.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(rows.firstIndex { $0.contains("━") && $0.contains("S1 elected") })
    var reached: [Int] = []
    for column in stride(from: 2, through: 110, by: 30) {
      let action: MouseEvent.Action = column == 2 ? .press(.left) : .drag
      stage.application.handle(.mouse(MouseEvent(action, at: Point(x: column, y: row))))
      reached.append(stage.application.run.cursor)
    }
    #expect(reached == reached.sorted() && Set(reached).count == 4)
  }

  @Test("u undoes one action at a time, Ctrl-r redoes it, and acting in between loses nothing")
  func undo() throws {
    let stage = try Stage()
    let start = stage.application.run.cursor
    stage.command("crash 4")
    stage.command("crash 5")
    let digest = stage.application.run.stateDigest()
    stage.type("uu")
    #expect(stage.application.run.cursor == start)
    stage.press(.control("r"), .control("r"))
    #expect(stage.application.run.stateDigest() == digest)
    stage.press(.control("r"))
    #expect(stage.shows("Nothing to redo"))
    stage.type("u")
    stage.command("crash 3")
    #expect(stage.application.run.branches.count == 2)
    stage.type("B")
    stage.type("k")
    stage.press(.enter)
    #expect(stage.application.run.stateDigest() == digest)
  }

  @Test("S steps only the selected node, + delays a message, and each shows its command")
  func surgery() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("jS")
    #expect(stage.shows(":step at 3"))
    #expect(stage.application.run.input(of: stage.application.run.cursor).map { "\($0)".hasPrefix("deliver") } == true)
    #expect(stage.application.run.view().rows[2].cells.count == 2)
    let before = stage.application.run.view().flow[0]
    stage.press(.tab)
    stage.type("5+")
    #expect(stage.shows(":delay \(before.number) by 50"))
    let after = try #require(stage.application.run.view().flow.first { $0.number == before.number })
    #expect(after.item.dueAt == before.item.dueAt + 50_000)
  }

  @Test("the link matrix counts the messages of each link and holds, releases, delivers or drops them all")
  func linkMessages() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("cj")
    stage.type("h")
    #expect(stage.shows("→2"))
    stage.type("s")
    #expect(stage.shows(":hold all from 2 to 1   2 events"))
    stage.type("S")
    #expect(stage.shows(":release all from 2 to 1   2 events"))
    stage.type("e")
    #expect(stage.shows(":deliver all from 2 to 1   2 events"))
    stage.type("ll")
    stage.type("d")
    #expect(stage.shows(":drop all from 2 to 3"))
    #expect(stage.application.run.view().flow.allSatisfy { $0.from != 2 || $0.to != 1 && $0.to != 3 })
  }

  @Test("a joint configuration shows both halves and how it ends, with learners and the fast barrier")
  func membership() throws {
    let stage = try Stage()
    stage.command("joint add 6 remove 2 explicit")
    #expect(stage.shows("+S6,-S2 is pending at index 2"))
    stage.command("settle")
    #expect(stage.shows("Joint configuration: new S1,S3-S6, old S1-S5; :leave ends it"))
    stage.type("M")
    #expect(stage.shows("leave the joint configuration"))
    stage.press(.escape)
    stage.command("leave")
    stage.command("settle")
    #expect(!stage.shows("Joint configuration"))
    #expect(stage.shows("not a member"))
  }

  @Test("a learner and the barrier after a change are visible at every size")
  func learnerAndBarrier() throws {
    for (width, height) in ScreenTests.sizes {
      let stage = try Stage()
      stage.command("learner 6")
      stage.command("deliver all MsgApp")
      stage.command("deliver all MsgAppResp")
      stage.command("deliver all to 6")
      let text = stage.picture(width, height)
      #expect(text.contains("learners: S6; fast track waits for index 3"))
      stage.command("settle")
      #expect(!stage.picture(width, height).contains("waits for index"))
      #expect(stage.picture(width, height).contains("S6 learner"))
    }
  }

  @Test("Space scrolls a long explanation to the rule at its end")
  func longReasons() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7lw")
    #expect(!stage.picture(80, 24).contains("R5, the fast commit"))
    stage.type("    ")
    #expect(stage.picture(80, 24).contains("R5, the fast commit"))
    stage.type("j")
    #expect(stage.picture(80, 24).contains("Why, event 33"))
    #expect(stage.picture(80, 24).contains("33     S1 receives"))
    stage.press(.escape)
    stage.type("KtW")
    stage.press(.tab)
    stage.type("    ")
    #expect(stage.picture(80, 24).contains("R3, the leader's gate"))
  }

  @Test("in the recovery view a digit goes to that node's response, and every election is listed")
  func answers() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7l")
    for line in ["crash leader", "drop all", "campaign 5", "settle"] { stage.command(line) }
    stage.type("R")
    #expect(stage.shows("election 2 of 2"))
    #expect(stage.picture(80, 24).contains("1-9 go to a vote"))
    let report = try #require(stage.application.run.recovery())
    let grant = try #require(report.grants.first { $0.voter == 3 })
    #expect(stage.shows("message \(grant.messages[0]), event \(grant.event)"))
    stage.type("3")
    #expect(stage.application.run.cursor == grant.event)
    #expect(stage.application.run.input(of: grant.event) == .deliver(grant.messages[0]))
    stage.type("GR9")
    #expect(stage.shows("S9 did not respond in this election"))
  }

  @Test("at 80x24 a race shows both lanes, who is ahead and each reason in full")
  func smallRace() throws {
    let stage = try Stage()
    stage.type("FpLPL")
    let text = stage.picture(80, 24)
    #expect(text.contains("Fast track") && text.contains("Classic Raft"))
    #expect(text.contains("committed: fast 3, classic 3 of 3   overall, classic leads by"))
    #expect(text.contains("the last 2 of 3") && text.contains("CLASSIC by 47 ms") && stage.shows("FAST by 11 ms"))
    // The same in message delays, then a rerun from the start.
    stage.type("a")
    #expect(stage.picture(80, 24).contains("Message delays until") && stage.shows("FAST by 1 delay"))
    stage.type("ag")
    #expect(stage.picture(80, 24).contains("starts the race"))
    stage.type("LLL")
    #expect(stage.picture(80, 24).split(separator: "\n")[2..<14] == text.split(separator: "\n")[2..<14])
  }
}
