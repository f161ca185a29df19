/// The range of colours available for rendering.
package enum ColorDepth: Int, CaseIterable, Comparable, Hashable, Sendable {
  /// No colour. Text attributes alone convey meaning.
  case monochrome
  /// The 16 ANSI colours.
  case ansi16
  /// The xterm 256-colour palette.
  case indexed256
  case trueColor

  package static func < (left: ColorDepth, right: ColorDepth) -> Bool { left.rawValue < right.rawValue }
}
