/// Maps each style role to colours and attributes.
package struct Theme: Hashable, Sendable {
  package var name: String
  /// A one-line description.
  package var summary: String
  private var styles: [StyleRole: RoleStyle]

  /// Roles missing from `styles` use the terminal's default colours and no attributes.
  package init(name: String, summary: String = "", styles: [StyleRole: RoleStyle] = [:]) {
    self.name = name
    self.summary = summary
    self.styles = styles
  }

  package subscript(role: StyleRole) -> RoleStyle {
    get { styles[role] ?? role.fallback.map { self[$0] } ?? RoleStyle() }
    set { styles[role] = newValue }
  }

  /// Resolves a style to concrete colours and attributes at the given colour depth.
  ///
  /// If the style has a `surface` role, the background comes from that role. The result also inherits the surface's reverse and underline
  /// attributes, but not bold. If neither the style's `role` nor its `surface` sets a colour, the theme's `text` role supplies it.
  package func resolve(_ style: Style, at depth: ColorDepth) -> ResolvedStyle {
    let look = self[style.role]
    let ground = self[style.surface ?? style.role]
    let plain = self[.text]
    var attributes = look.attributes(at: depth).union(style.attributes)
    if style.surface != nil { attributes.formUnion(ground.attributes(at: depth).intersection([.reverse, .underline])) }
    attributes.remove(.extendsReversed)
    let ink = attributes.remove(.extendsSurface) == nil ? look.foreground : look.background
    let foreground = Self.firstColor(of: [ink, ground.foreground, plain.foreground], at: depth)
    let background = Self.firstColor(of: [ground.background, plain.background], at: depth)
    let hasColor = foreground != .terminalDefault
    if attributes.remove(.plainWithoutColor) != nil && !hasColor { attributes.remove(.reverse) }
    return ResolvedStyle(foreground: foreground, background: background, attributes: attributes)
  }

  /// Whether panels can be told from the screen by their background alone, and the theme's text can be read on them.
  package func shadesPanels(at depth: ColorDepth) -> Bool {
    let panel = self[.panel].background
    guard depth >= .indexed256, let shade = panel.trueColor, panel != self[.text].background else { return false }
    // A theme that turns a dark one into a light one may not know about the panels that it inherits.
    guard let ink = self[.text].foreground.trueColor else { return true }
    return ink.distance(to: shade) >= Self.legibleDistance
  }

  /// The distance between black and a dark grey.
  private static let legibleDistance: Int = RGB(red: 0, green: 0, blue: 0).distance(to: RGB(red: 80, green: 80, blue: 80))

  /// The first of the colours that has a value at this depth.
  private static func firstColor(of colors: [ThemeColor], at depth: ColorDepth) -> ResolvedColor {
    colors.first { $0.resolved(at: depth) != .terminalDefault }?.resolved(at: depth) ?? .terminalDefault
  }
}
