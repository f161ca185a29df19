import TestSupport
import Testing

/// Simulates a user's first five minutes with the built program in a real terminal.
@Suite("A user at the terminal", .needsTerminal, .serialized, .ownThread)
struct StoryTests {
  @Test(
    "Steps to a fast commit, crashes the leader, recovers, cuts and heals a link, and quits",
    arguments: Sample.take(1, of: [(80, 24), (120, 36), (200, 60)]))
  func story(width: Int, height: Int) throws {
    let screen = try LiveScreen(width: width, height: height)
    let terminal = screen.terminal
    try terminal.wait(for: "leader S1")
    // With the focus on the logs, no index is folded away.
    if width == 80 { try terminal.press("BTab") }

    // A follower proposes. Enter accepts the suggested value.
    try terminal.press("p")
    try terminal.wait(for: "propose at S2")
    try terminal.press("Enter")
    try terminal.wait(for: ":propose 2 x")
    // A self-approved entry has brackets or, as a tile, an outline.
    try screen.wait(for: #"\(x\)|│x│"#, inRowOf: "S2")
    try screen.step(until: "a fast commit at the leader") { try screen.row("S1").contains("xt1✓") }

    // The leader crashes while it is the only node that knows about the commit. The value must survive.
    try terminal.press("K")
    try terminal.wait(for: "no leader")
    #expect(try screen.row("S1").contains("CRASHED"))
    try terminal.press("t")
    try terminal.wait(for: ":campaign 2")
    // S2 may lose the election if other nodes have more of the old leader's log. In that case, keep stepping until another node wins.
    try screen.step(until: "a new leader") { try screen.status().contains("leader S") }
    #expect(try !screen.status().contains("leader S1"))
    try screen.command("settle")
    for node in ["S2", "S3", "S4", "S5"] { try screen.wait(for: #"x(t\d)?✓"#, inRowOf: node) }

    // Cut the link between S3 and S4 using the link matrix, then heal it.
    try terminal.press("c")
    try terminal.wait(for: "rows send, columns receive")
    try terminal.press("j", "j", "l", "l", "Enter")
    try terminal.wait(for: ":cut 3 4")
    try terminal.press("Escape")
    try terminal.waitUntilGone("rows send, columns receive")
    try terminal.press("C")
    try terminal.wait(for: ":heal")

    // S1 restarts and catches up.
    try screen.command("restart 1")
    try screen.command("settle")
    try screen.wait(for: "follower", inRowOf: "S1")
    try screen.wait(for: #"x(t\d)?✓"#, inRowOf: "S1")

    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Rewinds and acts, which starts a new branch and keeps the old one")
  func branches() throws {
    let screen = try LiveScreen()
    let end = try screen.events().last
    try screen.terminal.press("h", "h")
    try screen.terminal.wait(for: "event \(end - 2)/\(end)")
    try screen.terminal.press("x")
    try screen.terminal.wait(for: "started a new branch")
    try screen.terminal.wait(for: "event \(end - 1)/\(end - 1)")
    try screen.terminal.press("B")
    try screen.terminal.wait(for: "from event \(end - 2)")
    try screen.terminal.press("k", "Enter")
    try screen.terminal.wait(for: "event \(end)/\(end)")
    try screen.terminal.press("Q")
    #expect(try screen.terminal.exitStatus() == 0)
    #expect(try screen.terminal.unrestoredState() == [])
  }

  @Test("Resizes to 200×60, 80×24, 40×10 and back, and gets the same screen")
  func resizing() throws {
    let screen = try LiveScreen(width: 200, height: 60)
    let terminal = screen.terminal
    try terminal.press("P")
    try terminal.wait(for: ":contend")
    let before = try terminal.settledScreen()
    try terminal.resize(width: 80, height: 24)
    try terminal.wait(for: "Tab messages  ? help")
    try terminal.resize(width: 40, height: 10)
    for node in ["S1 LEAD", "S5 "] { try terminal.wait(for: node) }
    // The program must survive terminal sizes that are too small for its layout.
    for (width, height) in [(12, 2), (1, 1), (40, 10)] { try terminal.resize(width: width, height: height) }
    try terminal.wait(for: "S1 LEAD ")
    try terminal.resize(width: 200, height: 60)
    let _: Bool = try terminal.poll("the same screen as before") { try terminal.screen() == before ? true : nil }
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("opens a scenario and steps through it", .fullRunOnly)
  func scenario() throws {
    let screen = try LiveScreen("fast-commit")
    try screen.terminal.wait(for: "event 0/")
    let last = try screen.events().last
    try screen.step(until: "a leader") { try screen.status().contains("leader S1") }
    #expect(try screen.events().current < last)
    try screen.terminal.press("G")
    try screen.terminal.wait(for: "event \(last)/\(last)")
    try screen.terminal.press("q")
    #expect(try screen.terminal.exitStatus() == 0)
  }

  @Test("Saves the session as a scenario that passes")
  func saving() throws {
    let screen = try LiveScreen()
    let file = screen.terminal.file("mine.fastraft")
    try screen.command("propose 3 mine")
    try screen.command("settle")
    try screen.terminal.wait(for: "idle after")
    try screen.command("save \(file.path)")
    try screen.terminal.wait(for: "Saved ")
    try screen.command("save \(file.path)")
    try screen.terminal.wait(for: "already exists")
    try screen.terminal.press("q", "q")
    #expect(try screen.terminal.exitStatus() == 0)
    let run = try Fastraft.run(["run", file.path])
    #expect(run.errors == "")
    #expect(run.status == 0)
    #expect(run.output.contains("commits ‘mine’ at index 2"))
  }

  @Test("Gets ASCII with --ascii or an ASCII locale")
  func ascii() throws {
    for screen in [try LiveScreen("--ascii"), try LiveScreen(locale: "C")] {
      try screen.terminal.press("p", "Enter")
      try screen.terminal.wait(for: ":propose")
      let picture = try screen.terminal.screen()
      #expect(!picture.unicodeScalars.contains { !$0.isASCII }, "\(picture)")
      #expect(picture.contains("- Results"))
      try screen.terminal.press("Q")
      #expect(try screen.terminal.exitStatus() == 0)
    }
  }

  @Test("Clicks work without an option")
  func mouse() throws {
    let screen = try LiveScreen(width: 80, height: 24)
    try screen.terminal.press("p", "Enter", "p", "Enter", "p", "Enter")
    try screen.terminal.wait(for: ":propose 2 z")
    // tmux uses X10 mouse reports, which have one byte each for the button, the column and the row. Coordinates are 1-based, and 32 is
    // added to each byte. `:` is column 26, where the logs are.
    let lines = try screen.terminal.screen().split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(lines.firstIndex { $0.contains("S3 follower") })
    let code = try #require(Unicode.Scalar(UInt32(row + 1 + 32)))
    try screen.terminal.send("\u{1B}[M :\(Character(code))")
    try screen.terminal.wait(for: "▸S3")
    // Send a mouse press and its release together, as a tap on a touchpad does.
    let moved = try screen.terminal.settledScreen().split(separator: "\n", omittingEmptySubsequences: false)
    let below = try #require(moved.firstIndex { $0.contains("S4 follower") }.flatMap { Unicode.Scalar(UInt32($0 + 1 + 32)) })
    try screen.terminal.send("\u{1B}[M :\(Character(below))\u{1B}[M#:\(Character(below))")
    try screen.terminal.wait(for: "▸S4")
    try screen.terminal.press("Q")
    #expect(try screen.terminal.exitStatus() == 0)
    #expect(try screen.terminal.unrestoredState() == [])
  }
}
