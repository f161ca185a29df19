/// The colours and attributes that a theme assigns to one role.
package struct RoleStyle: Hashable, Sendable {
  package var foreground: ThemeColor
  package var background: ThemeColor
  /// The attributes used when colour is available.
  package var attributes: Attributes
  /// The attributes used in monochrome, to preserve distinctions that colour would otherwise convey.
  package var monochromeAttributes: Attributes

  /// `monochromeAttributes` defaults to `attributes`.
  package init(
    foreground: ThemeColor = .terminalDefault, background: ThemeColor = .terminalDefault, attributes: Attributes = [],
    monochromeAttributes: Attributes? = nil
  ) {
    self.foreground = foreground
    self.background = background
    self.attributes = attributes
    self.monochromeAttributes = monochromeAttributes ?? attributes
  }

  func attributes(at depth: ColorDepth) -> Attributes { depth == .monochrome ? monochromeAttributes : attributes }
}
