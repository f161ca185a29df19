import Foundation
import TestSupport
import Testing

/// Checks that the terminal is restored however a program ends. It uses terminal-probe, which can end in each of these ways.
@Suite("The terminal is restored", .needsTerminal, .serialized, .ownThread)
struct TerminalRestoreTests {
  private let probe = TerminalHarness.builtProgram("terminal-probe")

  private func started(width: Int = 100, height: Int = 24, _ arguments: String...) throws -> TerminalHarness {
    let terminal = try TerminalHarness(width: width, height: height)
    let theme = arguments.first ?? "dark"
    try terminal.start(probe, theme)
    try terminal.wait(for: "terminal-probe  \(width)×\(height)")
    return terminal
  }

  @Test("On quitting, with the mouse on and the cursor visible")
  func quitting() throws {
    let terminal = try started()
    try terminal.press("m", "c", "q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("on Ctrl-C")
  func interrupt() throws {
    let terminal = try started()
    try terminal.press("m", "C-c")
    #expect(try terminal.exitStatus() == 130)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("On termination signals", arguments: [(SIGTERM, 143), (SIGHUP, 129), (SIGINT, 130)] as [(Int32, Int32)])
  func signals(signal: Int32, status: Int32) throws {
    let terminal = try started()
    kill(try terminal.processIdentifier(), signal)
    #expect(try terminal.exitStatus() == status)
    #expect(try terminal.unrestoredState() == [])
  }

  @Test(
    "On a crash, leaving its message readable",
    arguments: Sample.take(
      2,
      of: [
        ("C", Int32(132), "Fatal error: deliberate crash"), ("A", 134, "a buffered line"), ("O", 139, "a buffered line"),
        ("E", 7, "a buffered line"),
      ]))
  func crashes(key: String, status: Int32, reason: String) throws {
    let terminal = try started()
    try terminal.press("m", "w", key)
    let expected = status == 132 ? [132, 133] : [status]  // ud2 is SIGILL on x86, brk is SIGTRAP on ARM
    #expect(expected.contains(try terminal.exitStatus()))
    try terminal.wait(for: "ready>")
    #expect(try terminal.screen().contains(reason))
    #expect(try terminal.unrestoredState() == [])
  }

  @Test("On Ctrl-Z; after resuming, the program uses the new size")
  func stopping() throws {
    let terminal = try started()
    try terminal.press("C-z")
    #expect(try terminal.exitStatus() == 148)
    #expect(try terminal.unrestoredState() == [])
    try terminal.resize(width: 80, height: 20)
    try terminal.resume()
    try terminal.wait(for: "terminal-probe  80×20")
    try terminal.press("x")
    try terminal.wait(for: "character(\"x\")")
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
    #expect(try terminal.unrestoredState() == [])
  }
}
