import ClusterViewBuilder
import Explanations
import Lessons
import Narration
import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("A session at the keyboard") struct SessionTests {
  @Test("After p, Enter and a few steps, a follower's proposal is self-approved and then fast-committed")
  func fastCommit() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    #expect(driver.block(2, 2) == "(x)")
    driver.type("7l")
    #expect(driver.block(1, 2) == "xt1✓")
    #expect(driver.words(120, 36).contains("S1 commits ‘x’ on the fast track after 2 delays. Classic Raft needs 3."))
  }

  @Test("f switches proposals between the classic track and the fast track")
  func classicSwitch() throws {
    let driver = try ScreenDriver()
    driver.press(.tab)
    driver.type("fp")
    driver.press(.enter)
    driver.command("settle")
    #expect(driver.shows("S1 commits x, 3 delays"))
    driver.type("fp")
    driver.press(.enter)
    driver.command("settle")
    #expect(driver.shows("S1 commits y FAST, 2 delays"))
  }

  @Test("K crashes the leader, and t elects a new one, which recovers the committed value")
  func killAndRecover() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7lK")
    #expect(driver.shows("CRASHED"))
    #expect(driver.shows("no leader"))
    driver.type("t")
    driver.command("settle")
    #expect(driver.shows("term 3   leader S4"))
    let held = driver.application.run.clusterView().nodes.filter { $0.role != .crashed }.map { $0.cells[1] }
    #expect(held.allSatisfy { $0.value == "x" && $0.state == .committed })
    #expect(held.count == 4 && driver.application.run.cluster.commits[2]?.track == .fast)
    driver.type("kX")
    driver.command("settle")
    #expect(!driver.shows("CRASHED"))
  }

  @Test("acting in the past starts a branch, and the old future stays reachable")
  func branches() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7l")
    let old = driver.application.run.eventCount
    driver.type("5h")
    driver.type("x")
    #expect(driver.application.run.branches.count == 2)
    #expect(driver.application.run.branch == 1)
    driver.type("Bk")
    driver.press(.enter)
    #expect(driver.application.run.branch == 0)
    #expect(driver.application.run.cursor == old)
  }

  @Test("The link matrix marks lossy, slow and blocked links, and describes the selected one")
  func impairedLinks() throws {
    let driver = try ScreenDriver()
    for line in ["loss 1>2 30", "latency 1>2 250", "cut 1>2 MsgApp", "loss 3>4 10"] { driver.command(line) }
    driver.type("c")
    #expect(driver.shows("S1    ·   ~→"))
    #expect(driver.shows("S1>S2: drops 30% of messages, takes 250 ms, blocks MsgApp"))
    driver.type("jj")
    #expect(!driver.shows("S1>S2: drops"))
    driver.type("ll")
    #expect(driver.shows("S3>S4: drops 10% of messages"))
  }

  @Test("the link matrix cuts one way with Space, both ways with Enter, and C heals")
  func links() throws {
    let driver = try ScreenDriver()
    driver.type("c ")
    driver.press(.escape)
    #expect(driver.shows("Cut: S1→S2"))
    driver.type("c")
    driver.press(.enter)
    driver.press(.escape)
    #expect(!driver.shows("Cut: S1→S2"))
    driver.type("c")
    driver.press(.enter)
    driver.press(.escape)
    #expect(driver.shows("Cut: S1↔S2"))
    driver.type("C")
    #expect(!driver.shows("Cut: S1↔S2"))
  }

  @Test("d drops, D duplicates, and s holds and releases the selected message")
  func messages() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.press(.tab)
    let count = driver.application.run.messagesInFlight.count
    driver.type("D")
    #expect(driver.application.run.messagesInFlight.count == count + 1)
    driver.type("d")
    #expect(driver.application.run.messagesInFlight.count == count)
    driver.type("s")
    #expect(driver.application.run.messagesInFlight.count(where: \.isHeld) == 1)
    driver.type("s")
    #expect(driver.application.run.messagesInFlight.allSatisfy { !$0.isHeld })
    driver.press(.enter)
    #expect(driver.application.run.messagesInFlight.contains { $0.message.kind == .fastVote })
  }

  @Test("every key's command does the same when it is typed")
  func commandsAreShown() throws {
    let driver = try ScreenDriver()
    driver.type("K")
    #expect(driver.shows(":crash 1"))
    let other = try ScreenDriver()
    other.command("crash 1")
    #expect(other.application.run.stateDigest() == driver.application.run.stateDigest())
  }

  @Test("w shows the numbers behind a commit, and Enter walks back to its causes")
  func why() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7lw")
    #expect(driver.shows("Why, event"))
    let event = driver.application.run.cursor
    driver.press(.enter)
    #expect(driver.application.run.cursor <= event)
    driver.press(.escape)
    #expect(!driver.shows("Why, event"))
  }

  @Test("W gives the commands that would commit an index, and Enter runs them")
  func whyNot() throws {
    let driver = try ScreenDriver()
    driver.type("P5lW")
    #expect(driver.shows("Run  :"))
    driver.press(.enter)
    #expect(driver.application.run.cluster.commits.lastIndex >= 2)
  }

  @Test("R shows every election, slot by slot")
  func recovery() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7l")
    driver.command("crash leader")
    driver.command("drop all")
    driver.command("campaign 5")
    driver.command("settle")
    driver.type("R")
    #expect(driver.shows("S5 kept ‘x’ at index 2."))
    #expect(driver.shows("That is a majority"))
    driver.type("h")
    #expect(driver.shows("term 1"))
  }

  @Test("F races both tracks: an uncontended proposal wins by one delay, and a contended one says why it fell back")
  func race() throws {
    let driver = try ScreenDriver()
    let digest = driver.application.run.stateDigest()
    driver.type("Fp\nL")
    #expect(driver.shows("Fast Raft wins"))
    driver.type("PLE")
    #expect(driver.shows("fell back"))
    driver.type("q")
    #expect(driver.application.run.stateDigest() == digest)
    // If nothing has been proposed yet, the comparison of the classic and fast tracks proposes a value first.
    driver.type("FL")
    #expect(driver.shows(":propose 2 x") && driver.shows("Fast Raft wins"))
  }

  @Test("y gives a token that restores the state, :explain defines words and rules, and :export writes files")
  func sharing() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("5ly")
    #expect(driver.shows("This command opens the same state"))
    let token = try ShareToken(driver.application.run)
    #expect(driver.effects().contains(.copy("fastraft \(token.text)")))
    let opened = try ShareToken.open(token.text)
    #expect(opened.run.stateDigest() == driver.application.run.stateDigest())
    #expect(opened.difference == nil)
    driver.press(.escape)
    driver.command("explain joint configuration")
    #expect(driver.shows("joint configuration"))
    driver.press(.escape)
    driver.command("explain R10")
    #expect(driver.picture(120, 36).ranges(of: "Rule R10 (recovery):").count == 1)
    driver.press(.escape)
    driver.command("export mermaid /tmp/never-written.mmd")
    guard case .save(_, let text)? = driver.effects().first else {
      Issue.record("nothing was to be saved")
      return
    }
    #expect(text.hasPrefix("sequenceDiagram") || text.contains("sequenceDiagram"))
  }

  @Test(":export svg, text and asciicast use the screen's size and theme")
  func pictures() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("2l")
    driver.command("export svg screen.svg")
    #expect(driver.effects() == [.picture(path: "screen.svg", .svg, of: nil)])
    let (size, theme) = (Size(width: 100, height: 30), Theme(name: "light"))
    let text = driver.application.picture(.text, of: nil, size: size, glyphs: .unicode, theme: theme)
    // An exported headline suggests no key.
    let rows = driver.picture(100, 30).split(separator: "\n", omittingEmptySubsequences: false)
    #expect(text?.hasPrefix(rows[0]) == true && text?.contains(rows[3..<15].joined(separator: "\n")) == true)
    let picture = driver.application.picture(.svg, of: nil, size: size, glyphs: .unicode, theme: theme)
    let svg = try #require(picture)
    #expect(svg.contains("propose") && svg.contains("fill=\"#ffffff\""))
    let recording = driver.application.picture(.asciicast, of: nil, size: size, glyphs: .unicode, theme: theme)
    let cast = try #require(recording)
    let lines = cast.split(separator: "\n")
    #expect(lines[0].contains("\"version\":2") && lines[0].contains("\"width\":100"))
    #expect(lines.contains { $0.contains("\"m\"") && $0.contains("election") })
    driver.command("export svg")
    #expect(driver.shows(":export svg run.svg"))
    driver.press(.escape)
    driver.command("export")
    #expect(driver.shows("Usage: export FORMAT [PART] FILE"))
    #expect(driver.words().contains("jsonl, shiviz, mermaid, html, trace, asciicast, svg, text, animation. Parts: logs, votes"))
  }

  @Test(":export writes one part of the screen, as the command line does; a file may have the name of a part")
  func parts() throws {
    let driver = try ScreenDriver()
    for part in ScreenPart.allCases {
      driver.command("export svg \(part.rawValue) my picture.svg")
      #expect(driver.effects() == [.picture(path: "my picture.svg", .svg, of: part)])
      let (size, theme) = (Size(width: 120, height: 36), Theme(name: "light"))
      let text = driver.application.picture(.text, of: part, size: size, glyphs: .unicode, theme: theme)
      #expect(text?.isEmpty == false && text != driver.picture(120, 36))
    }
    driver.command("export text logs")
    #expect(driver.effects() == [.picture(path: "logs", .text, of: nil)])
    driver.command("export asciicast votes votes.cast")
    #expect(driver.effects() == [] && driver.shows("asciicast cannot export the votes alone; use svg or text"))
    driver.press(.escape)
    driver.command("export html race race.html")
    guard case .save("race.html", let page)? = driver.effects().first else {
      Issue.record("no page was to be saved")
      return
    }
    #expect(page.contains("Fast track or classic Raft?"))
  }

  @Test("The palette opens a lesson by its name")
  func openingALesson() throws {
    let driver = try ScreenDriver()
    driver.command("lesson leader-election")
    #expect(driver.shows("Leader election") && driver.shows("Terms"))
    driver.command("lesson nothing")
    #expect(driver.shows("unknown lesson \"nothing\""))
  }

  @Test("marks, search, milestones and undo move through time")
  func travel() throws {
    let driver = try ScreenDriver()
    driver.type("ma")
    let marked = driver.application.run.cursor
    driver.type("p")
    driver.press(.enter)
    driver.type("7l'a")
    #expect(driver.application.run.cursor == marked)
    driver.type("L")
    #expect(driver.application.run.cursor > marked)
    driver.type("g/")
    driver.type("fast track: it has 4 of 5")
    driver.press(.enter)
    #expect(driver.application.run.lines(of: driver.application.run.cursor).contains { $0.kind == .fastCommit })
    driver.type("u")
    #expect(driver.application.run.cursor == marked)
    driver.press(.control("r"))
    #expect(driver.application.run.cursor == marked + 1)
  }

  @Test("A search finds the headline of a command, and shows it again")
  func searchHeadline() throws {
    let driver = try ScreenDriver(isFast: false)
    driver.type(":propose 1 a\n}:propose 1 b\n:settle\ng/commits a and b\n")
    #expect(driver.shows("S1 commits ‘a’ and ‘b’"))
    #expect(driver.shows("match 1 of 1"))
  }

  @Test("A search wraps around at the last event, and says so")
  func searchAround() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("LL/proposes ‘x’")
    let end = driver.application.run.cursor
    driver.press(.enter)
    let found = driver.application.run.cursor
    #expect(found < end && driver.shows("match 1 of 1, wrapped to the start"))
    driver.type("n")
    #expect(driver.application.run.cursor == found && driver.shows("match 1 of 1"))
    driver.type("/S9")
    driver.press(.enter)
    #expect(driver.application.run.cursor == found && driver.shows("No event matches \"S9\""))
    driver.type("/applies")
    driver.press(.enter)
    driver.type("gN")
    #expect(driver.shows(", wrapped to the end"))
  }

  @Test("L at the end runs until the next milestone, and reports when there is no quorum")
  func milestonesAhead() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    let proposed = driver.application.run.eventCount
    driver.type("L")
    #expect(driver.application.run.milestones.last?.event == driver.application.run.cursor)
    #expect(driver.application.run.milestones.last?.kind == .decision)
    #expect(driver.shows(":step \(driver.application.run.cursor - proposed)"))
    driver.type("L")
    #expect(driver.application.run.milestones.last?.kind == .commitFast)
    driver.type("L")
    #expect(driver.application.run.messagesInFlight.isEmpty)
    driver.type("L")
    #expect(driver.shows("The cluster is idle. Press p to propose a value."))
    for node in 3...5 { driver.command("crash \(node)") }
    let crashed = driver.application.run.eventCount
    driver.type("L")
    #expect(driver.shows("There is no quorum. Press W to see what is missing."))
    #expect(driver.application.run.eventCount == crashed, "the idle events of a stalled cluster are not added to the run")
    driver.type("KL")
    #expect(driver.shows("S2 did not win term 2: it had 1 of the 3 votes needed."))
    #expect(driver.picture(200, 60).contains("There is no quorum, so nobody can win."))
    driver.type("gH")
    #expect(driver.shows("There is no earlier milestone."))
  }

  @Test("playback runs at the chosen speed, and any jump pauses it")
  func play() throws {
    let (driver, faster) = (try ScreenDriver(), try ScreenDriver())
    let before = driver.application.run.cursor
    driver.type(" ")
    faster.type("] ")
    driver.wait(4000)
    faster.wait(2000)
    #expect(driver.application.run.cursor > before && driver.application.run.cursor == faster.application.run.cursor)
    driver.type("h")
    #expect(driver.application.wakeAfterMilliseconds == nil)
  }

  @Test("a wrong command says what is wrong and changes nothing")
  func wrongCommand() throws {
    let driver = try ScreenDriver()
    let digest = driver.application.run.stateDigest()
    driver.command("delivver 3")
    #expect(driver.shows("delivver"))
    #expect(driver.application.run.stateDigest() == digest)
  }

  @Test("q closes what is open, and quits at the top level")
  func quit() throws {
    let driver = try ScreenDriver()
    driver.type("?q")
    #expect(driver.effects().isEmpty)
    driver.type("q")
    #expect(driver.effects() == [.quit])
    driver.press(.control("c"))
    #expect(driver.effects() == [.quit])
  }
}
