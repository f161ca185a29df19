/// The semantic style of a cell: its role, the role of its background surface, and any extra attributes.
public struct Style: Hashable, Sendable {
  /// Determines the foreground.
  public var role: StyleRole
  /// Determines the background for text on a surface such as the status bar. If nil, writing preserves the cell's existing surface.
  public var surface: StyleRole?
  /// Added to the attributes that the theme assigns to the role.
  public var attributes: Attributes

  public init(_ role: StyleRole, _ attributes: Attributes = [], on surface: StyleRole? = nil) {
    self.role = role
    self.surface = surface
    self.attributes = attributes
  }

  public static let text = Style(.text)

  /// Returns this style with a different surface.
  public func on(_ surface: StyleRole?) -> Style { Style(role, attributes, on: surface) }
}
