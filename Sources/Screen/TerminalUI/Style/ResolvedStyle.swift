/// The concrete colours and attributes to send to the terminal for a style.
package struct ResolvedStyle: Hashable, Sendable {
  package var foreground: ResolvedColor
  package var background: ResolvedColor
  package var attributes: Attributes

  package init(foreground: ResolvedColor = .terminalDefault, background: ResolvedColor = .terminalDefault, attributes: Attributes = []) {
    self.foreground = foreground
    self.background = background
    self.attributes = attributes
  }
}
