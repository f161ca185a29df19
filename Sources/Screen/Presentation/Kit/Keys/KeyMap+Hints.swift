import TerminalUI

extension KeyMap {

  /// Returns the name of the first key bound to an action, for use in notices, or a placeholder if the action is unbound.
  func name(of action: Action) -> String {
    guard let key = keys(of: action).first else { return "[\(action.name): no key]" }
    return KeyName.text(key)
  }

  /// The key for the next message delay. An older configuration may have taken it, which leaves single steps.
  var steppingKeyName: String { name(of: keys(of: .nextWave).isEmpty ? .forward : .nextWave) }

  /// The first action in the hints that is bound to the key.
  func action(for key: KeyEvent, among keyHints: [KeyHintSpec]) -> Action? {
    let bound = actionsByKey[key] ?? []
    for position in keyHints.indices {
      if let action = keyHints[position].actions.first(where: bound.contains) { return action }
    }
    return nil
  }

  /// Returns the key to show for an action. This is the action's first key that is not also bound to an earlier action in `keyHints`.
  func shownKey(of action: Action, among keyHints: [KeyHintSpec]) -> KeyEvent? {
    if refusedActions.contains(action) { return nil }
    return keys(of: action).first { self.action(for: $0, among: keyHints) == action }
  }

  /// Builds the hint to display, such as `j k scroll`. Returns nil if none of the actions in `spec` is bound to a key.
  func hint(for spec: KeyHintSpec, among keyHints: [KeyHintSpec]) -> KeyActionHint? {
    if !spec.fixedKeys.isEmpty { return KeyActionHint(keyText: spec.fixedKeys, label: spec.label, keys: [KeyName.key(spec.fixedKeys)]) }
    let keys = spec.actions.compactMap { shownKey(of: $0, among: keyHints) }
    if keys.isEmpty { return nil }
    return KeyActionHint(keyText: keys.map(KeyName.text).joined(separator: " "), label: spec.label, keys: keys.map { $0 })
  }
}

/// A key hint as it is displayed.
struct KeyActionHint: Sendable {
  var keyText: String
  var label: String
  /// For each space-separated key name in `keyText`, the key press to simulate when the user clicks that name.
  var keys: [KeyEvent?]

  var text: String { "\(keyText) \(label)" }
}
