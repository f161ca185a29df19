/// A theme colour, with one value per colour depth. A nil value selects the terminal's default colour.
package struct ThemeColor: Hashable, Sendable {
  /// The colour to use on terminals with 24-bit colour.
  package var trueColor: RGB?
  /// The xterm palette index, for terminals with 256 colours.
  package var indexed: UInt8?
  /// The colour to use on terminals with 16 colours.
  package var ansi: ANSIColor?

  package init(trueColor: RGB?, indexed: UInt8?, ansi: ANSIColor?) {
    self.trueColor = trueColor
    self.indexed = indexed
    self.ansi = ansi
  }

  /// Creates a colour from a 24-bit value, using the nearest matches for the lower depths.
  package init(_ color: RGB) { self.init(trueColor: color, indexed: color.nearestIndexed, ansi: color.nearestANSI) }

  package static let terminalDefault = ThemeColor(trueColor: nil, indexed: nil, ansi: nil)

  package func resolved(at depth: ColorDepth) -> ResolvedColor {
    switch depth {
    case .monochrome: .terminalDefault
    case .ansi16: ansi.map(ResolvedColor.ansi) ?? .terminalDefault
    case .indexed256: indexed.map(ResolvedColor.indexed) ?? .terminalDefault
    case .trueColor: trueColor.map(ResolvedColor.rgb) ?? .terminalDefault
    }
  }
}
