import TerminalUI
import Testing

@Suite("Choosing the colour depth")
struct ColorChoiceTests {
  private func depth(_ choice: ColorChoice, _ variables: [String: String] = [:], colors: Int) -> ColorDepth {
    choice.depth(environment: { variables[$0] }, terminalColorCount: colors)
  }

  @Test("auto uses the terminal's depth")
  func automatic() {
    #expect(depth(.auto, colors: -1) == .monochrome)
    #expect(depth(.auto, colors: 8) == .ansi16)
    #expect(depth(.auto, colors: 256) == .indexed256)
    #expect(depth(.auto, ["COLORTERM": "truecolor"], colors: 256) == .trueColor)
    #expect(depth(.auto, ["COLORTERM": "yes"], colors: 256) == .indexed256)
    #expect(depth(.auto, colors: 1 << 24) == .trueColor)
    #expect(depth(.auto, ["COLORTERM": "truecolor"], colors: 8) == .ansi16)
  }

  @Test("NO_COLOR disables colour unless it is empty or overridden by the option")
  func noColor() {
    #expect(depth(.auto, ["NO_COLOR": "1"], colors: 256) == .monochrome)
    #expect(depth(.auto, ["NO_COLOR": ""], colors: 256) == .indexed256)
    #expect(depth(.always, ["NO_COLOR": "1"], colors: 256) == .indexed256)
    #expect(depth(.ansi16, ["NO_COLOR": "1"], colors: 256) == .ansi16)
  }

  @Test("The option is an upper limit, and cannot add colour to a monochrome terminal")
  func choices() {
    #expect(depth(.never, colors: 256) == .monochrome)
    #expect(depth(.ansi16, ["COLORTERM": "truecolor"], colors: 256) == .ansi16)
    #expect(depth(.indexed256, ["COLORTERM": "truecolor"], colors: 256) == .indexed256)
    #expect(depth(.indexed256, colors: 8) == .ansi16)
    #expect(depth(.trueColor, colors: 256) == .trueColor)
    #expect(depth(.trueColor, colors: 0) == .monochrome)
  }

  @Test("An unknown choice is rejected with the accepted values")
  func unknown() throws {
    #expect(try ColorChoice(parsing: "256") == .indexed256)
    let error = #expect(throws: ColorChoiceError.self) { try ColorChoice(parsing: "blue") }
    #expect(error?.description == "--color 'blue' is unknown; expected one of auto, always, never, 16, 256, true")
  }
}
