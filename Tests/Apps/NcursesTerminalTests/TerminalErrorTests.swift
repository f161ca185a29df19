import NcursesTerminal
import Testing

@Suite("Terminal errors")
struct TerminalErrorTests {
  @Test("A malformed TERM cannot put line breaks or escapes into the message")
  func hostileNames() {
    let message = TerminalError.typeUnknown("x\n\u{1B}[2J" + String(repeating: "y", count: 100)).description
    #expect(!message.contains("\n") && !message.contains("\u{1B}"))
    #expect(message.count < 200)
  }

  @Test("Signals map to the shell's exit statuses")
  func statuses() {
    #expect([ExitSignal.hangup, .interrupt, .quit, .terminate].map(\.exitStatus) == [129, 130, 131, 143])
    #expect(TerminalError.typeNotSet.exitStatus == 2)
  }
}

@Suite struct GNUScreenTests {
  @Test(arguments: [(["TERM": "xterm-256color", "STY": "1.pts"], true), (["TERM": "screen.xterm"], true), (["TERM": "screen"], false)])
  func itIsKnownUnderAnyTerminalType(environment: [String: String], isScreen: Bool) {
    #expect(Terminal.isGNUScreen { environment[$0] } == isScreen)
  }
}
