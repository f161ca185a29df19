/// The concrete colours and attributes to send to the terminal for a style.
public struct ResolvedStyle: Hashable, Sendable {
  public var foreground: ResolvedColor
  public var background: ResolvedColor
  public var attributes: Attributes

  public init(foreground: ResolvedColor = .terminalDefault, background: ResolvedColor = .terminalDefault, attributes: Attributes = []) {
    self.foreground = foreground
    self.background = background
    self.attributes = attributes
  }
}
