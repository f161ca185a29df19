import NcursesTerminal
import TerminalUI
import Testing

@Suite("Terminal colour numbers")
struct ColorNumbersTests {
  @Test("24-bit colour is used only if terminfo supports it")
  func depths() {
    #expect(ColorNumbers(count: 1 << 24, isDirect: true).depth(wanted: .trueColor) == .trueColor)
    #expect(ColorNumbers(count: 256, isDirect: false).depth(wanted: .trueColor) == .indexed256)
    #expect(ColorNumbers(count: 8, isDirect: false).depth(wanted: .trueColor) == .ansi16)
    #expect(ColorNumbers(count: 256, isDirect: false).depth(wanted: .monochrome) == .monochrome)
  }

  @Test("Direct colours avoid the numbers reserved for ANSI colours")
  func direct() {
    let numbers = ColorNumbers(count: 1 << 24, isDirect: true)
    #expect(numbers.background(.rgb(RGB(hex: "#E69F00")!)).number == 0xE69F00)
    #expect(numbers.background(.rgb(RGB(hex: "#000003")!)).number == 8)
    #expect(numbers.background(.rgb(RGB(hex: "#000000")!)).number == 0)
    #expect(numbers.background(.terminalDefault).number == -1)
  }

  @Test("Bright colours fall back to the eight basic ones, and grey stays visible on its background")
  func eightColors() {
    let numbers = ColorNumbers(count: 8, isDirect: false)
    #expect(numbers.background(.ansi(.brightCyan)).number == 6)
    #expect(numbers.foreground(.ansi(.brightBlack), on: .init(number: -1)) == .init(number: -1, attributes: .dim))
    #expect(numbers.foreground(.ansi(.brightBlack), on: .init(number: 0)).number == 7)
    #expect(numbers.foreground(.ansi(.brightBlack), on: .init(number: 7)).number == 0)
    #expect(ColorNumbers(count: 16, isDirect: false).foreground(.ansi(.brightBlack), on: .init(number: 0)).number == 8)
  }
}
