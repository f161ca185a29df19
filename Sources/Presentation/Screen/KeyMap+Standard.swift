import TerminalUI

extension KeyMap {
  /// The built-in table.
  public static let standard = KeyMap(KeyBinding.table)

  /// The names of all actions, as a configuration file spells them, with their keys and what they do.
  public static var catalogue: [(name: String, keys: [String], help: String)] {
    KeyBinding.table.map { ($0.action.name, $0.keys.map(KeyName.text), $0.help) }
  }

  /// Checks that no key does two things in one pane.
  ///
  /// - Throws: ``KeyMapError`` naming both.
  public func checked() throws(KeyMapError) -> KeyMap {
    for pane in Pane.allCases {
      var owners: [(key: KeyEvent, action: Action)] = []
      for binding in bindings(in: pane) {
        for key in binding.keys {
          if let owner = owners.first(where: { $0.key == key }), owner.action != binding.action,
            !isBuiltIn(key, owner.action, binding.action)
          {
            throw KeyMapError("the key \(KeyName.text(key)) does two things: \(owner.action.name) and \(binding.action.name)")
          }
          owners.append((key, binding.action))
        }
      }
    }
    for component in Components.all { try check(component.allOffers, of: component) }
    return self
  }

  private func check(_ offers: [KeyOffer], of component: any Component.Type) throws(KeyMapError) {
    var owners: [KeyEvent: Action] = [:]
    for action in offers.flatMap(\.actions) {
      for key in keys(of: action) {
        if let owner = owners[key], owner != action, !isBuiltIn(key, owner, action) {
          throw KeyMapError("the key \(KeyName.text(key)) does two things in \(component.place): \(owner.name) and \(action.name)")
        }
        owners[key] = action
      }
    }
  }

  /// The built-in table lets a pane's own binding go before a general one with the same key.
  private func isBuiltIn(_ key: KeyEvent, _ first: Action, _ second: Action) -> Bool {
    let owners = KeyBinding.table.filter { $0.keys.contains(key) }.map(\.action)
    return owners.contains(first) && owners.contains(second)
  }
}
