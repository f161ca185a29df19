/// The semantic style of a terminal cell: the roles of its text and background, and any extra attributes.
@usableFromInline
package struct Style: Hashable, Sendable {
  /// The role that determines the foreground colour.
  @usableFromInline package var role: StyleRole
  /// The role that determines the background, such as the status bar. If nil, writing text preserves the cell's existing background.
  @usableFromInline package var surface: StyleRole?
  /// Attributes to apply in addition to those that the theme assigns to the role.
  @usableFromInline package var attributes: Attributes

  package init(_ role: StyleRole, _ attributes: Attributes = [], on surface: StyleRole? = nil) {
    self.role = role
    self.surface = surface
    self.attributes = attributes
  }

  package static let text = Style(.text)

  /// Written out so that other modules can inline it. The painter compares the styles of every cell.
  @inlinable package static func == (one: Style, other: Style) -> Bool {
    one.role == other.role && one.surface == other.surface && one.attributes == other.attributes
  }

  /// Returns this style with a different background role.
  package func on(_ surface: StyleRole?) -> Style { Style(role, attributes, on: surface) }
}
