import Foundation
import TestSupport
import Testing

@Suite("In a terminal, what the program says about a session is true", .needsTerminal, .ownThread)
struct AutosaveTests {
  private let terminal: TerminalHarness

  init() throws { terminal = try TerminalHarness(width: 200) }

  private func propose(_ value: String) throws {
    try terminal.type(":propose 2 \(value)")
    try terminal.wait(for: "‘\(value.prefix(3))")
  }

  private func expectResumed(_ value: String) throws {
    try terminal.type("clear")
    try terminal.start(Fastraft.path)
    try terminal.wait(for: "Resume your last session?")
    try terminal.press("y")
    try terminal.wait(for: value)
    try terminal.press("Q")
  }

  @Test func aFullDiskKeepsTheLastWholeState() throws {
    try terminal.start("/bin/sh", "-c", "trap '' XFSZ; ulimit -f 2; exec \"$0\"", Fastraft.path)
    try terminal.wait(for: " event ")
    try propose("precious")
    try terminal.type(":propose 2 " + String(repeating: "long", count: 600))
    try terminal.wait(for: "Autosave failed")
    try terminal.press("C-c")
    try terminal.wait(for: "your latest changes are not saved")
    #expect(try !terminal.screen().contains("your session is saved"))
    try expectResumed("precious")
  }

  @Test func aDeletedFolderIsWrittenAgain() throws {
    try terminal.start(Fastraft.path)
    try terminal.wait(for: " event ")
    try propose("precious")
    try FileManager.default.removeItem(at: terminal.file(".local"))
    kill(try terminal.processIdentifier(), SIGTERM)
    try terminal.wait(for: "your session is saved")
    try expectResumed("precious")
  }

  @Test func aSuspendedProgramCanBeKilled() throws {
    try terminal.start(Fastraft.path)
    try terminal.wait(for: " event ")
    try propose("precious")
    try terminal.press("C-z")
    #expect(try terminal.exitStatus() == 148)
    // This is what bash sends for `kill %1`.
    for signal in [SIGTERM, SIGCONT] { kill(try terminal.processIdentifier(), signal) }
    try terminal.wait(for: "your session is saved")
    // The shell reports the job's end before a prompt. That report must not fall into the output of the next command.
    for _ in 0..<100 {
      try terminal.type("")
      Thread.sleep(forTimeInterval: 0.1)
      if try terminal.screen().contains(/Done\(143\)|Exit 143/) { break }
    }
    #expect(try terminal.unrestoredState() == [])
  }
}
