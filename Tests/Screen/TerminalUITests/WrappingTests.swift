import TerminalUI
import Testing

@Suite("Word wrapping")
struct WrappingTests {
  @Test("Lines break at spaces, and inside a word only if it is longer than a line")
  func words() {
    let text = StyledText("a node votes only while unreasonably-long it may")
    #expect(text.wrapped(toColumns: 10).map(\.plain) == ["a node", "votes only", "while", "unreasonab", "ly-long it", "may"])
  }

  @Test("Newlines always break, and leading spaces after them are kept")
  func newlines() {
    #expect(StyledText("one\n\n  two").wrapped(toColumns: 8).map(\.plain) == ["one", "", "  two"])
  }

  @Test("Continuation lines get a hanging indent, and words keep their styles")
  func hanging() {
    let text = StyledText("R2 ", .key) + StyledText("the voter's gate", .explanation)
    let lines = text.wrapped(toColumns: 10, hangingIndent: 3)
    #expect(lines.map(\.plain) == ["R2 the", "   voter's", "   gate"])
    #expect(lines[1].spans.last?.style == Style(.explanation))
  }

  @Test("No line exceeds the width", arguments: 1...12)
  func neverTooWide(width: Int) {
    let text = StyledText("界界 wide and e\u{301}e\u{301} narrow  words-that-are-long 界界界界界界界 end")
    for line in text.wrapped(toColumns: width, hangingIndent: 2) { #expect(line.columns <= max(2, width)) }
  }

  @Test("A width of zero gives no lines")
  func noWidth() {
    #expect(StyledText("x").wrapped(toColumns: 0).isEmpty)
  }
}
