import TerminalUI

/// Maps colours to the colour numbers of a particular terminal type.
package struct ColorNumbers: Hashable, Sendable {
  /// A colour number (-1 for the terminal's default), plus any attributes needed to approximate an unavailable colour.
  package struct Answer: Hashable, Sendable {
    package var number: Int32
    /// Attributes, such as dim, that approximate a colour that the terminal lacks.
    package var attributes: Attributes = []

    package init(number: Int32, attributes: Attributes = []) {
      self.number = number
      self.attributes = attributes
    }
  }

  /// The number of colours that the terminal supports.
  package var count: Int
  /// Whether colour numbers are 24-bit RGB values.
  package var isDirect: Bool

  package init(count: Int, isDirect: Bool) {
    self.count = count
    self.isDirect = isDirect
  }

  /// Returns the closest supported colour depth. 24-bit colour is used only if terminfo advertises it. It is never emulated by redefining
  /// the palette, because resetting the palette afterwards would discard the user's own colours.
  package func depth(wanted: ColorDepth) -> ColorDepth {
    if wanted == .trueColor && !isDirect { return count >= 256 ? .indexed256 : .ansi16 }
    return wanted
  }

  /// Returns the number of a foreground colour. Eight-colour terminals have no grey, so the substitute depends on the background: the
  /// dimmed default colour on the default background, dimmed white on a black background, and black on any other.
  package func foreground(_ color: ResolvedColor, on background: Answer) -> Answer {
    guard case .ansi(.brightBlack) = color, count < 16 else { return Answer(number: number(color)) }
    switch background.number {
    case -1: return Answer(number: -1, attributes: .dim)
    case 0: return Answer(number: Int32(ANSIColor.white.rawValue), attributes: .dim)
    default: return Answer(number: Int32(ANSIColor.black.rawValue))
    }
  }

  /// Returns the colour number for a background. On eight-colour terminals, which have no grey, the default background replaces grey.
  package func background(_ color: ResolvedColor) -> Answer {
    if case .ansi(.brightBlack) = color, count < 16 { return Answer(number: -1) }
    return Answer(number: number(color))
  }

  private func number(_ color: ResolvedColor) -> Int32 {
    switch color {
    case .terminalDefault: -1
    case .ansi(let color): Int32(count < 16 ? color.rawValue % 8 : color.rawValue)
    case .indexed(let index): Int32(index)
    case .rgb(let color):
      // Direct-colour terminals treat the numbers 0–7 as ANSI colours rather than RGB values. The RGB values 1–7 are almost black, so use 8
      // instead. 0 needs no change, because it is black in both interpretations.
      color.value == 0 ? 0 : Int32(max(8, color.value))
    }
  }
}
