import Foundation
import TestSupport
import Testing

@Suite("fastraft as a terminal program", .needsTerminal, .serialized, .ownThread)
struct TerminalProgramTests {
  @Test(
    "A termination signal ends it with the matching status",
    arguments: Sample.take(2, of: [(SIGTERM, 143), (SIGINT, 130), (SIGHUP, 129), (SIGQUIT, 131)] as [(Int32, Int32)]))
  func signals(signal: Int32, status: Int32) throws {
    let terminal = try LiveScreen("--mouse").terminal
    kill(try terminal.processIdentifier(), signal)
    #expect(try terminal.exitStatus() == status)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Ctrl-C quits, even while playing and with a prompt open")
  func interrupt() throws {
    let terminal = try LiveScreen().terminal
    try terminal.press("Space")
    try terminal.wait(for: "playing")
    try terminal.press("p")
    try terminal.wait(for: "propose at")
    try terminal.press("C-c")
    #expect(try terminal.exitStatus() == 130)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Ctrl-Z restores the terminal, and fg restores the screen")
  func stopping() throws {
    let screen = try LiveScreen()
    let terminal = screen.terminal
    try terminal.press("P")
    try terminal.wait(for: ":contend")
    let before = try terminal.settledScreen()
    for _ in 0..<2 {
      try terminal.press("C-z")
      #expect(try terminal.exitStatus() == 148)
      #expect(try terminal.unrestoredState() == [])
      try terminal.resume()
      let _: Bool = try terminal.poll("the same screen as before") { try terminal.screen() == before ? true : nil }
    }
    try terminal.press("Q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Ctrl-L redraws a corrupted screen")
  func redrawing() throws {
    let terminal = try LiveScreen("--no-motion").terminal
    let before = try terminal.settledScreen()
    try terminal.writeOverScreen("garbage from elsewhere")
    try terminal.wait(for: "garbage from elsewhere")
    try terminal.press("C-l")
    let _: Bool = try terminal.poll("the same screen as before") { try terminal.screen() == before ? true : nil }
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test(
    "It sleeps without a timeout unless it is playing",
    .enabled(if: SystemSupport.canInspectSyscalls, SystemSupport.tellsNoCalls))
  func idle() throws {
    let terminal = try LiveScreen().terminal
    let process = try terminal.processIdentifier()
    // /proc shows the system call that the process is blocked in. The fifth argument of pselect6 is the timeout, or 0 for none.
    func waitUntilAsleep(limited: Bool) throws {
      let _: Bool = try terminal.poll("the program to sleep \(limited ? "for a while" : "without a limit")") {
        let words = try? String(contentsOfFile: "/proc/\(process)/syscall", encoding: .utf8).split(separator: " ")
        guard let words, words.count > 5, ["270", "72"].contains(words[0]) else { return nil }
        return (words[5] != "0x0") == limited ? true : nil
      }
    }
    try waitUntilAsleep(limited: false)
    try terminal.press("Space")
    try terminal.wait(for: "playing")
    try waitUntilAsleep(limited: true)
    try terminal.press("Space")
    try terminal.wait(for: "paused")
    try waitUntilAsleep(limited: false)
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }

  @Test(
    "An unusable terminal gets a one-line error and status 2, and nothing is drawn",
    arguments: [
      (
        "dumb",
        "TERM is 'dumb', which lacks cursor addressing; set it to the terminal's type, such as xterm-256color; "
          + "use --plain for text output"
      ),
      ("", "TERM is not set; set it to the terminal's type, such as xterm-256color"),
    ])
  func unusable(term: String, message: String) throws {
    let terminal = try TerminalHarness(width: 180, height: 10)
    let errors = terminal.file("errors")
    try terminal.start("sh", "-c", "\(Fastraft.path) 2> \(errors.path)", environment: ["TERM": term])
    #expect(try terminal.exitStatus() == 2)
    #expect(try String(contentsOf: errors, encoding: .utf8) == "fastraft: \(message)\n")
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("Running without a terminal gives a one-line error and status 2")
  func noTerminal() throws {
    let result = try Fastraft.run([])
    #expect(result.errors == "fastraft: standard input is not a terminal; the interactive screen needs a terminal to read keys\n")
    #expect(result.output == "")
    #expect(result.status == 2)
    let terminal = try TerminalHarness(width: 180, height: 10)
    let (output, errors) = (terminal.file("output"), terminal.file("errors"))
    try terminal.start("sh", "-c", "\(Fastraft.path) > \(output.path) 2> \(errors.path)")
    #expect(try terminal.exitStatus() == 2)
    #expect(
      try String(contentsOf: errors, encoding: .utf8)
        == "fastraft: standard output is not a terminal; the interactive screen needs a terminal to draw on\n")
    #expect(try Data(contentsOf: output).isEmpty)
    #expect(try terminal.unrestoredState() == [])
  }
}
