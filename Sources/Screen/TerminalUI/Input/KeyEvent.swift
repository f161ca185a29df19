/// An input event from the user or the terminal window.
package enum KeyEvent: Hashable, Sendable {
  case character(Character)
  /// Control pressed together with a lowercase letter or one of `@[\]^_`.
  case control(Character)
  /// Alt plus a character, or Escape immediately followed by the character.
  case alt(Character)
  case enter
  /// Escape on its own, not as the start of a sequence.
  case escape
  case tab
  /// Shift-Tab.
  case backTab
  case backspace
  case delete
  case insert
  case up
  case down
  case left
  case right
  case home
  case end
  case pageUp
  case pageDown
  case function(Int)
  /// A key with modifiers, such as Control-Right. Not used for combinations that have their own case.
  indirect case modified(KeyModifiers, KeyEvent)
  /// A complete paste, with line endings normalized to line feeds.
  case paste(String)
  /// The terminal was resized to the given size.
  case resize(Size)
  /// A mouse event. Delivered only if mouse reporting is enabled.
  case mouse(MouseEvent)
}
