import TerminalUI

extension KeyMap {
  /// The name of an action's first key for messages, or a placeholder if it has none.
  func name(of action: Action) -> String {
    guard let key = keys(of: action).first else { return "[\(action.name): no key]" }
    return KeyName.text(key)
  }

  /// The first of the offered actions that is bound to the key.
  func action(for key: KeyEvent, among offers: [KeyOffer]) -> Action? {
    for offer in offers {
      if let action = offer.actions.first(where: { keys(of: $0).contains(key) }) { return action }
    }
    return nil
  }

  /// The first key of an action that no earlier offer shadows.
  private func shownKey(of action: Action, among offers: [KeyOffer]) -> KeyEvent? {
    keys(of: action).first { self.action(for: $0, among: offers) == action }
  }

  /// The hint for an offer, such as `j k scroll`. Nil if none of its actions has a key.
  func hint(for offer: KeyOffer, among offers: [KeyOffer]) -> KeyActionHint? {
    if !offer.fixedKeys.isEmpty { return KeyActionHint(keyText: offer.fixedKeys, label: offer.label, keys: [KeyName.key(offer.fixedKeys)]) }
    let keys = offer.actions.compactMap { shownKey(of: $0, among: offers) }
    if keys.isEmpty { return nil }
    return KeyActionHint(keyText: keys.map(KeyName.text).joined(separator: " "), label: offer.label, keys: keys)
  }
}

/// A key hint as it is displayed.
struct KeyActionHint: Sendable {
  var keyText: String
  var label: String
  /// The key that a click on each word of `keyText` presses.
  var keys: [KeyEvent?]

  var text: String { "\(keyText) \(label)" }
}
