import TerminalUI

extension KeyMap {
  /// The default key bindings.
  package static let standard = KeyMap(KeyBinding.table)

  /// The name of each action in a configuration file, with its keys and help text.
  package static var catalogue: [(name: String, keys: [String], help: String)] {
    KeyBinding.table.map { ($0.action.name, $0.keys.map(KeyName.text), $0.help) }
  }

  /// Returns the key map with conflicts resolved. A key that the user bound is removed from any conflicting default binding.
  ///
  /// - Throws: ``KeyMapError`` if the user bound one key to two actions in the same pane or dialog.
  package func checked() throws(KeyMapError) -> KeyMap {
    for pane in Pane.allCases {
      var owners: [KeyEvent: Action] = [:]
      for binding in bindings(in: pane) {
        for key in binding.keys {
          let owner = owners[key] ?? binding.action
          if owner != binding.action && !isBuiltIn(key, owner, binding.action) {
            return try resolving(key, owner, binding.action, place: "")
          }
          owners[key] = owner
        }
      }
    }
    for component in Components.all {
      var owners: [KeyEvent: Action] = [:]
      for action in component.allKeyHints.flatMap({ $0.actions }) {
        for key in keys(of: action) {
          if let owner = owners[key], owner != action, !isBuiltIn(key, owner, action) {
            return try resolving(key, owner, action, place: " in \(component.place)")
          }
          owners[key] = action
        }
      }
    }
    return self
  }

  private func resolving(_ key: KeyEvent, _ first: Action, _ second: Action, place: String) throws(KeyMapError) -> KeyMap {
    var map: KeyMap = self
    guard map.dropDefault(key, sharedBy: first, and: second) else {
      throw KeyMapError("the key \(KeyName.text(key)) is bound to two actions\(place): \(first.name) and \(second.name)")
    }
    return try map.checked()
  }

  /// Whether the default bindings already give this key to both actions. That isn't a conflict, because a pane's own binding takes
  /// precedence.
  private func isBuiltIn(_ key: KeyEvent, _ first: Action, _ second: Action) -> Bool {
    let owners = KeyBinding.table.filter { $0.keys.contains(key) }.map { $0.action }
    return owners.contains(first) && owners.contains(second)
  }
}

extension KeyMap {
  /// The key bindings in a browser, where Ctrl-r reloads the page and there is nothing to quit.
  package static let page: KeyMap = {
    var map: KeyMap = .standard
    try? map.rebind(Action.redo.name, to: ["Z"])
    try? map.rebind(Action.quit.name, to: ["Q"])
    try? map.rebind(Action.help.name, to: ["?"])
    map.describe(.share, as: "Copy a link to this state.")
    map.describe(.leave, as: HelpText("Close the current view", "If none is open, return to where you came from (except with Esc)."))
    map.describe(.quit, as: "Start again.")
    return map
  }()
}
