/// Text attributes other than colour.
@usableFromInline
package struct Attributes: OptionSet, Hashable, Sendable {
  @usableFromInline package let rawValue: UInt8

  @usableFromInline
  package init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Bold text. In the logs pane, it marks committed entries.
  package static let bold = Attributes(rawValue: 1)
  /// Underlined text. In the logs pane, it marks entries written by the current event.
  package static let underline = Attributes(rawValue: 2)
  /// Swaps the foreground and background colours.
  package static let reverse = Attributes(rawValue: 4)
  package static let dim = Attributes(rawValue: 8)
  /// Cancels ``reverse`` where the text has no colour, for a block that only its colour would tell from another.
  package static let plainWithoutColor = Attributes(rawValue: 16)
  /// Draws in the colour of the role's background, so that a half block can extend a surface by half a row.
  package static let extendsSurface = Attributes(rawValue: 32)
  /// Marks a half block that extends reversed text by half a row. It changes nothing on the screen.
  package static let extendsReversed = Attributes(rawValue: 64)

  /// The attribute names used in theme files, in bit order.
  package static let named: [(name: String, attribute: Attributes)] = [
    ("bold", .bold), ("underline", .underline), ("reverse", .reverse), ("dim", .dim),
  ]
}
