import Presentation
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI
import Testing

@Suite("A session at the keyboard") struct SessionTests {
  @Test("p, Enter, l…: a follower's proposal is self-approved, voted for and committed fast")
  func fastCommit() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    #expect(stage.block(2, 2) == "(x)")
    stage.type("7l")
    #expect(stage.block(1, 2) == "xt1✓")
    #expect(stage.shows("S1 commits ‘x’ on the fast track. 4 of 5 nodes hold it, and a fast quorum is 4."))
  }

  @Test("f sends proposals the classic way, f again the fast way")
  func classicSwitch() throws {
    let stage = try Stage()
    stage.type("fp")
    stage.press(.enter)
    stage.command("settle")
    #expect(stage.shows("S1 commits x, 3 delays"))
    stage.type("fp")
    stage.press(.enter)
    stage.command("settle")
    #expect(stage.shows("S1 commits y FAST, 2 delays"))
  }

  @Test("K kills the leader, t elects another one, which recovers what was committed")
  func killAndRecover() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7lK")
    #expect(stage.shows("CRASHED"))
    #expect(stage.shows("no leader"))
    stage.type("t")
    stage.command("settle")
    #expect(stage.shows("term 3   leader S4"))
    let held = stage.application.run.view().rows.filter(\.isAlive).map { $0.cells[1] }
    for case .entry(let entry) in held { #expect(entry.tag == "x" && entry.track == .fast && entry.isCommitted) }
    #expect(held.count == 4)
    stage.type("kX")
    stage.command("settle")
    #expect(!stage.shows("CRASHED"))
  }

  @Test("acting in the past starts a branch, and the old future stays reachable")
  func branches() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7l")
    let old = stage.application.run.eventCount
    stage.type("5h")
    stage.type("x")
    #expect(stage.application.run.branches.count == 2)
    #expect(stage.application.run.branch == 1)
    stage.type("Bk")
    stage.press(.enter)
    #expect(stage.application.run.branch == 0)
    #expect(stage.application.run.cursor == old)
  }

  @Test("The link matrix marks lossy, slow and blocked links, and describes the selected one")
  func impairedLinks() throws {
    let stage = try Stage()
    for line in ["loss 1>2 30", "latency 1>2 250", "cut 1>2 MsgApp", "loss 3>4 10"] { stage.command(line) }
    stage.type("c")
    #expect(stage.shows("S1   ·    ~→"))
    #expect(stage.shows("S1>S2: drops 30% of messages, takes 250 ms, blocks MsgApp"))
    stage.type("jj")
    #expect(!stage.shows("S1>S2: drops"))
    stage.type("ll")
    #expect(stage.shows("S3>S4: drops 10% of messages"))
  }

  @Test("the link matrix cuts one way with Space, both ways with Enter, and C heals")
  func links() throws {
    let stage = try Stage()
    stage.type("c ")
    stage.press(.escape)
    #expect(stage.shows("Cut: S1→S2"))
    stage.type("c")
    stage.press(.enter)
    stage.press(.escape)
    #expect(!stage.shows("Cut: S1→S2"))
    stage.type("c")
    stage.press(.enter)
    stage.press(.escape)
    #expect(stage.shows("Cut: S1↔S2"))
    stage.type("C")
    #expect(!stage.shows("Cut: S1↔S2"))
  }

  @Test("d drops, D duplicates, and s holds and releases the selected message")
  func messages() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.press(.tab)
    let count = stage.application.run.view().flow.count
    stage.type("D")
    #expect(stage.application.run.view().flow.count == count + 1)
    stage.type("d")
    #expect(stage.application.run.view().flow.count == count)
    stage.type("s")
    #expect(stage.application.run.view().flow.count { $0.status == .held } == 1)
    stage.type("s")
    #expect(stage.application.run.view().flow.allSatisfy { $0.status != .held })
    stage.press(.enter)
    #expect(stage.application.run.view().flow.contains { $0.kind == .fastVote })
  }

  @Test("every key's command does the same when it is typed")
  func commandsAreShown() throws {
    let stage = try Stage()
    stage.type("K")
    #expect(stage.shows(":crash 1"))
    let other = try Stage()
    other.command("crash 1")
    #expect(other.application.run.stateDigest() == stage.application.run.stateDigest())
  }

  @Test("w shows the numbers behind a commit, and Enter walks back to its causes")
  func why() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7lw")
    #expect(stage.shows("Why, event"))
    let event = stage.application.run.cursor
    stage.press(.enter)
    #expect(stage.application.run.cursor <= event)
    stage.press(.escape)
    #expect(!stage.shows("Why, event"))
  }

  @Test("W says what would be enough, and Enter does it: the index commits")
  func whyNot() throws {
    let stage = try Stage()
    stage.type("P5lW")
    #expect(stage.shows("One from each line is enough"))
    stage.press(.enter)
    #expect(stage.application.run.view().rows.contains { max($0.commit, $0.fast) >= 2 })
  }

  @Test("R shows every election, slot by slot")
  func recovery() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7l")
    stage.command("crash leader")
    stage.command("drop all")
    stage.command("campaign 5")
    stage.command("settle")
    stage.type("R")
    #expect(stage.shows("self-approved"))
    #expect(stage.shows("must be chosen; appended in term 2"))
    stage.type("h")
    #expect(stage.shows("term 1"))
  }

  @Test("F races both tracks: an uncontended proposal wins by one delay, and a contended one says why it fell back")
  func race() throws {
    let stage = try Stage()
    let digest = stage.application.run.stateDigest()
    stage.type("FpL")
    #expect(stage.shows("FAST by 11 ms"))
    stage.type("PL")
    #expect(stage.shows("fell back"))
    stage.type("q")
    #expect(stage.application.run.stateDigest() == digest)
    // An empty race starts with a proposal.
    stage.type("FL")
    #expect(stage.shows(":propose 2 x") && stage.shows("FAST by 11 ms"))
  }

  @Test("y gives a token that restores the state, :explain defines words and rules, and :export writes files")
  func sharing() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("5ly")
    #expect(stage.shows("This command opens the same state"))
    let token = try ShareToken(stage.application.run)
    #expect(stage.effects().contains(.copy("fastraft \(token.text)")))
    let opened = try ShareToken.open(token.text)
    #expect(opened.run.stateDigest() == stage.application.run.stateDigest())
    #expect(opened.difference == nil)
    stage.press(.escape)
    stage.command("explain joint configuration")
    #expect(stage.shows("joint configuration"))
    stage.press(.escape)
    stage.command("explain R10")
    #expect(stage.shows("R10"))
    stage.press(.escape)
    stage.command("export mermaid /tmp/never-written.mmd")
    guard case .save(_, let text)? = stage.effects().first else {
      Issue.record("nothing was to be saved")
      return
    }
    #expect(text.hasPrefix("sequenceDiagram") || text.contains("sequenceDiagram"))
  }

  @Test(":export svg, text and asciicast ask for a picture in the size and the theme of the screen")
  func pictures() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("2l")
    stage.command("export svg screen.svg")
    #expect(stage.effects() == [.picture(path: "screen.svg", .svg, of: nil)])
    let (size, theme) = (Size(width: 100, height: 30), Theme(name: "light"))
    let text = stage.application.picture(.text, of: nil, size: size, glyphs: .unicode, theme: theme)
    #expect(text == stage.picture(100, 30))
    let picture = stage.application.picture(.svg, of: nil, size: size, glyphs: .unicode, theme: theme)
    let svg = try #require(picture)
    #expect(svg.contains("propose") && svg.contains("fill=\"#ffffff\""))
    let recording = stage.application.picture(.asciicast, of: nil, size: size, glyphs: .unicode, theme: theme)
    let cast = try #require(recording)
    let lines = cast.split(separator: "\n")
    #expect(lines[0].contains("\"version\":2") && lines[0].contains("\"width\":100"))
    #expect(lines.contains { $0.contains("\"m\"") && $0.contains("election") })
    stage.command("export svg")
    #expect(stage.shows("the file's name is missing, as in: export svg run.svg"))
    stage.command("export")
    #expect(stage.shows("Usage: export jsonl|shiviz|mermaid|html|trace|asciicast|svg|text [logs|votes|messages|race] FILE"))
  }

  @Test(":export writes one part of the screen, as the command line does; a file may have the name of a part")
  func parts() throws {
    let stage = try Stage()
    for part in ScreenPart.allCases {
      stage.command("export svg \(part.rawValue) my picture.svg")
      #expect(stage.effects() == [.picture(path: "my picture.svg", .svg, of: part)])
      let (size, theme) = (Size(width: 120, height: 36), Theme(name: "light"))
      let text = stage.application.picture(.text, of: part, size: size, glyphs: .unicode, theme: theme)
      #expect(text?.isEmpty == false && text != stage.picture(120, 36))
    }
    stage.command("export text logs")
    #expect(stage.effects() == [.picture(path: "logs", .text, of: nil)])
    stage.command("export asciicast votes votes.cast")
    #expect(stage.effects() == [] && stage.shows("asciicast cannot show only the votes; use svg or text"))
    stage.command("export html race race.html")
    guard case .save("race.html", let page)? = stage.effects().first else {
      Issue.record("no page was to be saved")
      return
    }
    #expect(page.contains("Fast track or classic Raft?"))
  }

  @Test("O opens the gallery: lessons and scenarios, each with one line; Enter opens one, a lesson with its text beside the cluster")
  func gallery() throws {
    let stage = try Stage()
    stage.type("O")
    for lesson in BuiltInLesson.all { #expect(stage.shows(lesson.name)) }
    let position = try #require(BuiltInLesson.all.firstIndex { $0.name == "the-fast-track" })
    for _ in 0..<position { stage.press(.down) }
    stage.press(.enter)
    #expect(stage.shows("Enter continue") && stage.shows("The fast track"))
    stage.type("O")
    for _ in 0...BuiltInLesson.all.count { stage.press(.down) }
    stage.press(.enter)
    #expect(stage.shows("Press l to step") && !stage.shows("Enter continue"))
    stage.command("lesson leader-election")
    #expect(stage.shows("Leader election · Terms"))
    stage.command("lesson nothing")
    #expect(stage.shows("unknown lesson \"nothing\""))
  }

  @Test("marks, search, milestones and undo move through time")
  func travel() throws {
    let stage = try Stage()
    stage.type("ma")
    let marked = stage.application.run.cursor
    stage.type("p")
    stage.press(.enter)
    stage.type("7l'a")
    #expect(stage.application.run.cursor == marked)
    stage.type("L")
    #expect(stage.application.run.cursor > marked)
    stage.type("g/")
    stage.type("fast track: 4 of 5")
    stage.press(.enter)
    #expect(stage.application.run.lines(of: stage.application.run.cursor).contains { $0.kind == .fastCommit })
    stage.type("u")
    #expect(stage.application.run.cursor == marked)
    stage.press(.control("r"))
    #expect(stage.application.run.cursor == marked + 1)
  }

  @Test("A search wraps around at the last event, and says so")
  func searchAround() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("LL/proposes ‘x’")
    let end = stage.application.run.cursor
    stage.press(.enter)
    let found = stage.application.run.cursor
    #expect(found < end && stage.shows("event \(found), wrapped to the start"))
    stage.type("n")
    #expect(stage.application.run.cursor == found && stage.shows("No other event matches \"proposes ‘x’\""))
    stage.type("/S9")
    stage.press(.enter)
    #expect(stage.application.run.cursor == found && stage.shows("No event matches \"S9\""))
    stage.type("/applies")
    stage.press(.enter)
    stage.type("gN")
    #expect(stage.shows(", wrapped to the end"))
  }

  @Test("L at the end runs until the next milestone, and reports when there is no quorum")
  func milestonesAhead() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    let proposed = stage.application.run.eventCount
    stage.type("L")
    #expect(stage.application.run.milestones.last == Milestone(event: stage.application.run.cursor, kind: .decision))
    #expect(stage.shows(":step \(stage.application.run.cursor - proposed)"))
    stage.type("L")
    #expect(stage.application.run.milestones.last?.kind == .commitFast)
    for node in 1...3 { stage.command("crash \(node)") }
    let crashed = stage.application.run.eventCount
    stage.type("L")
    #expect(stage.shows("Nothing new is going to happen. Press p to propose a value."))
    #expect(stage.application.run.eventCount == crashed, "heartbeats and timeouts of a cluster that gets nowhere are no part of the run")
    stage.type("gH")
    #expect(stage.shows("There is no earlier milestone"))
  }

  @Test("playback runs at the chosen speed, and any jump pauses it")
  func play() throws {
    let stage = try Stage()
    stage.type(" ")
    #expect(stage.application.wakeAfterMilliseconds == 200)
    let before = stage.application.run.cursor
    let hasMoved = stage.application.elapse(milliseconds: 1000)
    #expect(hasMoved)
    #expect(stage.application.run.cursor == before + 5)
    stage.type("h")
    #expect(stage.application.wakeAfterMilliseconds == nil)
  }

  @Test("a wrong command says what is wrong and changes nothing")
  func wrongCommand() throws {
    let stage = try Stage()
    let digest = stage.application.run.stateDigest()
    stage.command("delivver 3")
    #expect(stage.shows("delivver"))
    #expect(stage.application.run.stateDigest() == digest)
  }

  @Test("q closes what is open, and quits at the top level")
  func quit() throws {
    let stage = try Stage()
    stage.type("?q")
    #expect(stage.effects().isEmpty)
    stage.type("q")
    #expect(stage.effects() == [.quit])
    stage.press(.control("c"))
    #expect(stage.effects() == [.quit])
  }
}
