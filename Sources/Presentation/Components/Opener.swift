import TerminalUI

/// The key of the main screen that opens a component.
struct Opener: Sendable {
  let binding: KeyBinding
  /// Opens it, or says why not.
  let orders: @Sendable (Scene) -> [Order]

  init(
    _ keys: [KeyEvent], _ action: Action, _ group: KeyBinding.Group, _ hint: String, _ help: String,
    orders: @escaping @Sendable (Scene) -> [Order]
  ) {
    binding = KeyBinding(keys, action, group, hint, help)
    self.orders = orders
  }
}
