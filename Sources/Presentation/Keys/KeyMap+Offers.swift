import TerminalUI

extension KeyMap {
  /// The name of the first key that does something, as messages call it; where it has no key, that is said.
  func name(of action: Action) -> String {
    guard let key = keys(of: action).first else { return "[\(action.name): no key]" }
    return KeyName.text(key)
  }

  /// What a key does where these offers are made; the first one that fits is taken.
  func action(for key: KeyEvent, among offers: [KeyOffer]) -> Action? {
    for offer in offers {
      if let action = offer.actions.first(where: { keys(of: $0).contains(key) }) { return action }
    }
    return nil
  }

  /// The key that is shown for an action: the first that no other offer takes.
  private func shownKey(of action: Action, among offers: [KeyOffer]) -> KeyEvent? {
    keys(of: action).first { self.action(for: $0, among: offers) == action }
  }

  /// An offer as it is told, with where each of its keys stands: `j k scroll`. Nil when none of its actions has a key.
  func hint(for offer: KeyOffer, among offers: [KeyOffer]) -> OfferHint? {
    if !offer.fixedKeys.isEmpty { return OfferHint(keyText: offer.fixedKeys, label: offer.label, keys: [KeyName.key(offer.fixedKeys)]) }
    let keys = offer.actions.compactMap { shownKey(of: $0, among: offers) }
    if keys.isEmpty { return nil }
    return OfferHint(keyText: keys.map(KeyName.text).joined(separator: " "), label: offer.label, keys: keys)
  }
}

/// An offer as it is told.
struct OfferHint: Sendable {
  /// Its keys as they are written.
  var keyText: String
  /// What they do.
  var label: String
  /// What a click on each of the words of the key text presses.
  var keys: [KeyEvent?]

  /// How it is written.
  var text: String { "\(keyText) \(label)" }
}
