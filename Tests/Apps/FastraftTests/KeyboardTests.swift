import Foundation
import TestSupport
import Testing

/// Tests escape sequences, pastes and destructive actions in a real terminal.
@Suite("Keyboard input never crashes the program, runs a command by accident or loses a file", .needsTerminal, .serialized, .ownThread)
struct KeyboardTests {
  @Test("An existing file is overwritten only after confirmation, also with ~ in its path")
  func files() throws {
    let screen = try LiveScreen()
    let terminal = screen.terminal
    let keep = terminal.file("keep.txt")
    try "mine".write(to: keep, atomically: true, encoding: .utf8)
    for line in ["save ~/keep.txt", "export svg ~/keep.txt", "save \(keep.path)"] {
      try screen.command(line)
      try terminal.wait(for: "already exists")
      try terminal.press("Escape")
      try terminal.waitUntilGone("already exists")
      #expect(try String(contentsOf: keep, encoding: .utf8) == "mine")
    }
    try screen.command("save \"\"")
    try terminal.wait(for: "the file name is empty")
    try terminal.press("Escape")
    try terminal.waitUntilGone(":save")
    try screen.command("save ~/keep.txt")
    try terminal.wait(for: "already exists")
    try terminal.press("y")
    try terminal.wait(for: "Saved \(keep.path)")
    #expect(try String(contentsOf: keep, encoding: .utf8).contains("campaign 1"))
    try terminal.press("g")
    try terminal.wait(for: "event 0/")
    try screen.command("open ~/keep.txt")
    try terminal.waitUntilGone("event 0/")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("y copies the share token to the clipboard, and it is printed in full on exit")
  func copying() throws {
    let screen = try LiveScreen()
    let terminal = screen.terminal
    try terminal.press("y")
    try terminal.wait(for: "This command opens the same state")
    let line = try terminal.clipboard()
    #expect(line.hasPrefix("fastraft fastraft1."))
    let opened = try Fastraft.run(["share", "--decode", String(line.dropFirst("fastraft ".count))])
    #expect(opened.status == 0 && opened.output.contains("campaign 1"), "\(opened)")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.screen().replacing("\n", with: "").contains(line))
  }

  @Test(
    "Escape sequences that are not in terminfo trigger no action", arguments: Sample.take(1, of: ["screen-256color", "xterm-256color"]))
  func sequences(term: String) throws {
    let screen = try LiveScreen(term: "screen-256color", environment: ["TERM": term])
    let terminal = screen.terminal
    try screen.command("cut 1 2")
    try terminal.wait(for: "Cut: S1↔S2")
    let before = try terminal.settledScreen()
    // Send focus events, a colour report, a cursor report, a key release and a version report, both whole and split into pieces.
    for sequence in [
      "\u{1B}[I", "\u{1B}[O", "\u{1B}]11;rgb:ffff/ffff/ffff\u{7}", "\u{1B}[24;80R", "\u{1B}[97;1:3u", "\u{1B}P>|term\u{1B}\\",
    ] {
      try terminal.send(sequence)
      let middle = sequence.index(sequence.startIndex, offsetBy: 3)
      try terminal.send(String(sequence[..<middle]))
      usleep(60_000)
      try terminal.send(String(sequence[middle...]))
    }
    #expect(try terminal.settledScreen() == before)
    for (sequence, key) in [("\u{1B}[1;5C", "Ctrl-→"), ("\u{1B}[101;6u", "Ctrl-Shift-e"), ("\u{1B}[1;3A", "Alt-↑")] {
      try terminal.send(sequence)
      try terminal.wait(for: "\(key) does nothing here")
    }
    try terminal.press("c")
    try terminal.wait(for: "╭─ Links")
    try terminal.press("Escape")
    // A key immediately after Escape would be read as Alt plus that key.
    try terminal.waitUntilGone("╭─ Links")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("Pasted text is never treated as keys: the screen ignores it, and the palette asks first")
  func pasting() throws {
    let screen = try LiveScreen()
    let terminal = screen.terminal
    let event = try screen.events().last
    try terminal.paste("The Quick brown fox\nKills Q\n")
    try terminal.wait(for: "Pasted text was ignored")
    #expect(try screen.events().last == event)
    try terminal.press(":")
    try terminal.paste("crash 4\ncrash 5\nQ\n")
    try terminal.wait(for: "Run 3 pasted lines?")
    #expect(try screen.events().last == event)
    try terminal.press("Escape")
    try terminal.waitUntilGone("Run 3 pasted lines?")
    try terminal.press(":")
    try terminal.paste("crash 4\ncrash 5\n")
    try terminal.wait(for: "Run 2 pasted lines?")
    try terminal.press("y")
    try screen.wait(for: "CRASHED", inRowOf: "S5")
    try screen.wait(for: "CRASHED", inRowOf: "S4")
    try terminal.press("p")
    try terminal.paste(String(repeating: "long ", count: 20_000))
    try terminal.wait(for: "long long")
    try terminal.press("Escape")
    try terminal.waitUntilGone("long long")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("The terminal's real size overrides LINES and COLUMNS")
  func size() throws {
    let screen = try LiveScreen(width: 100, height: 30, environment: ["LINES": "24", "COLUMNS": "80"])
    #expect(try screen.terminal.screen().split(separator: "\n", omittingEmptySubsequences: false)[29].contains("? help"))
    try screen.terminal.resize(width: 120, height: 40)
    let _: Bool = try screen.terminal.poll("the new size") {
      try screen.terminal.screen().split(separator: "\n", omittingEmptySubsequences: false).dropFirst(39).first?.contains("? help") == true
        ? true : nil
    }
    try screen.terminal.press("Q")
  }

  @Test("Ctrl-\\, Ctrl-S, Ctrl-Q and Ctrl-V reach the program instead of the terminal driver")
  func controlKeys() throws {
    let terminal = try LiveScreen().terminal
    for (key, name) in [("C-\\", "Ctrl-\\"), ("C-s", "Ctrl-s"), ("C-q", "Ctrl-q"), ("C-v", "Ctrl-v")] {
      try terminal.press(key)
      try terminal.wait(for: "\(name) does nothing here")
    }
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("After a crash the path of the saved session is printed, and the next start offers to resume it")
  func crash() throws {
    let screen = try LiveScreen()
    let terminal = screen.terminal
    try screen.command("propose 3 precious")
    try screen.command("settle")
    try terminal.wait(for: "idle after")
    try terminal.press("l")
    try terminal.press("K")
    try screen.wait(for: "CRASHED", inRowOf: "S1")
    // Opening the contents brings the copies up to date.
    try terminal.press("O")
    try terminal.wait(for: "Contents")
    kill(try terminal.processIdentifier(), SIGSEGV)
    #expect(try terminal.exitStatus() == 139)
    try terminal.wait(for: "your session is saved in \(terminal.directory.path)")
    #expect(try terminal.unrestoredState() == [])
    try terminal.start(Fastraft.path)
    try terminal.wait(for: "Reopen a cluster of 5")
    try terminal.press("Enter")
    try screen.wait(for: "CRASHED", inRowOf: "S1")
    try screen.wait(for: "precious", inRowOf: "S2")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("The program resumes correctly after SIGSTOP, even if the terminal modes were changed")
  func outsideStop() throws {
    let terminal = try LiveScreen().terminal
    kill(try terminal.processIdentifier(), SIGSTOP)
    #expect(try terminal.exitStatus() == 147)
    // The shell inherits the program's terminal modes, in which Return does not end a line.
    try terminal.send("stty sane; clear\n")
    // The output may follow the prompt if this is typed before the screen is cleared, so it has to differ from the command.
    try terminal.type("echo modes''-restored")
    try terminal.wait(for: "modes-restored")
    try terminal.resume()
    try terminal.wait(for: " event ")
    try terminal.press("?")
    try terminal.wait(for: "╭─ Actions")
    try terminal.press("Escape")
    try terminal.waitUntilGone("╭─ Actions")
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("The hidden cursor follows the selection, for screen readers and braille displays")
  func cursor() throws {
    let terminal = try LiveScreen(width: 80, height: 24).terminal
    for node in 2...4 {
      let _: Bool = try terminal.poll("the cursor to be at S\(node)") {
        let lines = try terminal.screen().split(separator: "\n", omittingEmptySubsequences: false)
        return lines[try terminal.cursorRow()].contains("▸S\(node)") ? true : nil
      }
      try terminal.press("j")
    }
    try terminal.press("Q")
  }

  @Test("The theme follows the terminal's background")
  func background() throws {
    let light = try LiveScreen(style: "fg=black,bg=white").terminal
    #expect(try light.coloredScreen().contains("48;5;231"))
    try light.press("Q")
    for (value, isLight) in [("0;15", true), ("15;0", false)] {
      let told = try LiveScreen(environment: ["COLORFGBG": value]).terminal
      #expect(try told.coloredScreen().contains("48;5;231") == isLight)
      try told.press("Q")
    }
  }
}
