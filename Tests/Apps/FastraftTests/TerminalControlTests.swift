import Foundation
import TestSupport
import Testing

@Suite("A session in a real terminal", .needsTerminal, .serialized, .ownThread)
struct TerminalControlTests {
  private let probe = TerminalHarness.builtProgram("terminal-probe")

  @Test("Every key is decoded correctly")
  func keys() throws {
    let terminal = try TerminalHarness(width: 100, height: 50)
    try terminal.start(probe)
    try terminal.wait(for: "depth")
    let keys = [
      ("Up", "up"), ("Down", "down"), ("Left", "left"), ("Right", "right"), ("Home", "home"), ("End", "end"), ("PageUp", "pageUp"),
      ("PageDown", "pageDown"), ("IC", "insert"), ("DC", "delete"), ("BSpace", "backspace"), ("Tab", "tab"), ("BTab", "backTab"),
      ("Enter", "enter"), ("F1", "function(1)"), ("F12", "function(12)"), ("C-r", "control(\"r\")"), ("M-x", "alt(\"x\")"),
      ("Space", "character(\" \")"),
    ]
    for (key, event) in keys {
      try terminal.press(key)
      try terminal.wait(for: "\(event) ")
    }
    try terminal.send("界é")
    try terminal.wait(for: "character(\"界\")")
    try terminal.wait(for: "character(\"é\")")
    try terminal.press("Escape")
    try terminal.wait(for: "escape ")
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  /// Runs a program on a terminal of its own, and passes on all of its output but the queries. An empty read would end it.
  private let withoutQueries = #"""
    import os, pty, re, sys
    def read(terminal): return re.sub(rb"\x1b\]11;\?\x1b\\|\x1b\[c", b"\0", os.read(terminal, 65536))
    pty.spawn(["sh", "-c", 'stty rows 36 cols 120; exec "$@"', "sh"] + sys.argv[1:], read)
    """#

  @Test("Esc cancels a search on a terminal that answers no queries")
  func silentTerminal() throws {
    let terminal = try TerminalHarness(width: 120, height: 36)
    let script = terminal.file("silent.py")
    try withoutQueries.write(to: script, atomically: true, encoding: .utf8)
    try terminal.start("python3", script.path, Fastraft.path, "--nodes", "9")
    try terminal.wait(for: " event ")
    try terminal.send(":find violation")
    try terminal.press("Enter")
    try terminal.wait(for: "Esc cancel")
    try terminal.press("Escape")
    try terminal.wait(for: "Cancelled the search")
  }

  @Test("Mouse events arrive when the mouse is enabled")
  func mouse() throws {
    let terminal = try TerminalHarness(width: 180, height: 24)
    try terminal.start(probe)
    try terminal.wait(for: "depth")
    try terminal.press("m")
    try terminal.wait(for: "character(\"m\")")
    // tmux uses X10 mouse reports: three bytes for the button and the 1-based column and row, each plus 32.
    try terminal.send("\u{1B}[M +(")
    try terminal.wait(for: "press")
    #expect(try terminal.screen().contains("x: 10, y: 7"))
    // A drag adds another 32 to the button byte. Mouse motion is not reported unless a button is held down.
    try terminal.send("\u{1B}[M@,(")
    try terminal.wait(for: "drag")
    #expect(try terminal.screen().contains("x: 11, y: 7"))
    try terminal.send("\u{1B}[M#,(")
    try terminal.wait(for: "release")
    // A mouse press and a release that arrive in a single read are both delivered, in order.
    try terminal.send("\u{1B}[M -(\u{1B}[M#-(")
    try terminal.wait(for: "release(TerminalUI.MouseEvent.Button.left), position: TerminalUI.Point(x: 12")
    let heard = try terminal.screen()
    let press = try #require(heard.range(of: "press(TerminalUI.MouseEvent.Button.left), position: TerminalUI.Point(x: 12"), "\(heard)")
    let release = try #require(heard.range(of: "release(TerminalUI.MouseEvent.Button.left), position: TerminalUI.Point(x: 12"), "\(heard)")
    #expect(press.lowerBound < release.lowerBound)
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("A resize redraws at once, however small the new size")
  func resizing() throws {
    let terminal = try TerminalHarness(width: 120, height: 36)
    try terminal.start(probe)
    for (width, height) in [(120, 36), (200, 60), (80, 24), (40, 10), (20, 3), (200, 60)] {
      try terminal.resize(width: width, height: height)
      // At the narrowest size the status line is truncated.
      try terminal.wait(for: width < 40 ? " term…" : " terminal-probe  \(width)×\(height)")
    }
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Only changed cells are written")
  func difference() throws {
    let terminal = try TerminalHarness(width: 120, height: 36)
    try terminal.start(probe)
    try terminal.wait(for: "depth")
    try terminal.recordOutput()
    try terminal.press("x")
    try terminal.wait(for: "character(\"x\")")
    let bytes = try terminal.poll("output to be recorded") { terminal.bytesRecorded() > 0 ? terminal.bytesRecorded() : nil }
    #expect(bytes < 300)
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test("An idle program sleeps without a timeout", .enabled(if: SystemSupport.canInspectSyscalls, SystemSupport.tellsNoCalls))
  func idle() throws {
    let terminal = try TerminalHarness()
    try terminal.start(probe)
    try terminal.wait(for: "depth")
    let process = try terminal.processIdentifier()
    // /proc shows the system call that the process is blocked in. The fifth argument of pselect6 is the timeout.
    let call: [Substring] = try terminal.poll("the program to sleep") {
      let words = try? String(contentsOfFile: "/proc/\(process)/syscall", encoding: .utf8).split(separator: " ")
      return words.flatMap { $0.count > 5 && ["270", "72"].contains($0[0]) ? $0 : nil }
    }
    #expect(call[5] == "0x0")
  }

  @Test(
    "The colour depth is limited by both the option and the terminal",
    arguments: Sample.take(
      3,
      of: [
        ("auto", [:], "indexed256"), ("auto", ["NO_COLOR": "1"], "monochrome"), ("16", ["NO_COLOR": "1"], "ansi16"),
        ("never", [:], "monochrome"), ("auto", ["TERM": "xterm-ghostty"], "indexed256"), ("auto", ["TERM": "nonsense"], "indexed256"),
        ("auto", ["TERM": "screen"], "ansi16"), ("auto", ["TERM": "vt100"], "monochrome"), ("always", ["TERM": "vt100"], "monochrome"),
      ]))
  func colors(choice: String, environment: [String: String], depth: String) throws {
    let terminal = try TerminalHarness(environment: environment)
    try terminal.start(probe, "dark", choice)
    try terminal.wait(for: "depth \(depth)")
    try terminal.press("t", "t", "q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("24-bit colour is sent with semicolons, and needs no terminfo entry of its own", arguments: ["tmux-256color", "xterm-256color"])
  func trueColor(type: String) throws {
    let terminal = try TerminalHarness(environment: ["COLORTERM": "truecolor", "TERM": type])
    try terminal.recordOutput()
    try terminal.start(probe)
    #if os(Linux)
      try terminal.wait(for: "depth trueColor")
      let _: Bool = try terminal.poll("a 24-bit colour") {
        let output = String(decoding: (try? Data(contentsOf: terminal.file("output"))) ?? Data(), as: UTF8.self)
        return output.contains("[38;2;") ? true : nil
      }
    #else
      try terminal.wait(for: "depth ")
    #endif
    try terminal.press("t", "t", "q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("In GNU screen, which holds back Esc while the mouse is on, the mouse starts off")
  func gnuScreen() throws {
    let terminal = try TerminalHarness(environment: ["TERM": "screen-256color", "STY": "1.pts-0.host"])
    try terminal.start(Fastraft.path)
    try terminal.wait(for: " event ")
    #expect(try !terminal.isMouseOn())
    try terminal.type(":mouse on")
    let _: Bool = try terminal.poll("the mouse") { try terminal.isMouseOn() ? true : nil }
  }

  @Test("An ASCII or unknown locale gets ASCII", arguments: ["C", "xx_YY.nonsense"])
  func ascii(locale: String) throws {
    let terminal = try TerminalHarness(locale: locale)
    try terminal.start(probe)
    try terminal.wait(for: "+- Votes . index 7 ---")
    #expect(try terminal.screen().contains("ceil(3*5/4)"))
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test(
    "An unusable terminal gets a one-line error, and nothing is drawn",
    arguments: [
      ("dumb", "TERM is 'dumb', which lacks cursor addressing; set it to the terminal's type, such as xterm-256color"),
      ("", "TERM is not set; set it to the terminal's type, such as xterm-256color"),
    ])
  func unusable(term: String, message: String) throws {
    let terminal = try TerminalHarness(width: 180, height: 10)
    try terminal.start("sh", "-c", "\(probe) 2> \(terminal.file("errors").path)", environment: ["TERM": term])
    #expect(try terminal.exitStatus() == 2)
    #expect(try String(contentsOf: terminal.file("errors"), encoding: .utf8) == "terminal-probe: \(message)\n")
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Running without a terminal gives a one-line error")
  func noTerminal() throws {
    let terminal = try TerminalHarness(width: 180, height: 10)
    try terminal.start("sh", "-c", "\(probe) < /dev/null")
    #expect(try terminal.exitStatus() == 2)
    try terminal.wait(for: "terminal-probe: standard input is not a terminal; the interactive screen needs a terminal to read keys")
    try terminal.start("sh", "-c", "\(probe) | cat; exec \(probe) > /dev/null")
    #expect(try terminal.exitStatus() == 2)
    try terminal.wait(for: "terminal-probe: standard output is not a terminal; the interactive screen needs a terminal to draw on")
    #expect(try terminal.unrestoredState() == [])
  }
}
