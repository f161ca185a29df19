import NcursesTerminal
import TerminalUI
import Testing

@Suite("Mapping characters to keys")
struct KeyDecodingTests {
  @Test(
    "control characters", arguments: [(0, "@"), (1, "a"), (3, "c"), (18, "r"), (26, "z"), (28, "\\"), (31, "_")] as [(UInt32, Character)])
  func control(value: UInt32, letter: Character) {
    #expect(KeyEvent(scalar: value) == .control(letter))
  }

  @Test("Named keys")
  func named() {
    #expect(KeyEvent(scalar: 9) == .tab)
    #expect(KeyEvent(scalar: 10) == .enter)
    #expect(KeyEvent(scalar: 13) == .enter)
    #expect(KeyEvent(scalar: 8) == .backspace)
    #expect(KeyEvent(scalar: 127) == .backspace)
    #expect(KeyEvent(scalar: 27) == .escape)
  }

  @Test("Other characters are text, except C1 controls and surrogates")
  func text() {
    #expect(KeyEvent(scalar: 0x20) == .character(" "))
    #expect(KeyEvent(scalar: 0x754C) == .character("界"))
    #expect(KeyEvent(scalar: 0x9B) == nil)
    #expect(KeyEvent(scalar: 0xD800) == nil)
  }
}
