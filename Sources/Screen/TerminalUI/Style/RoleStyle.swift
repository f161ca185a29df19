/// The colours and attributes that a theme assigns to one role.
public struct RoleStyle: Hashable, Sendable {
  public var foreground: ThemeColor
  public var background: ThemeColor
  /// The attributes used when colour is available.
  public var attributes: Attributes
  /// The attributes used in monochrome, to preserve distinctions that colour would otherwise convey.
  public var monochromeAttributes: Attributes

  /// `monochromeAttributes` defaults to `attributes`.
  public init(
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
