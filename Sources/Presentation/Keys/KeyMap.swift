import TerminalUI
import TextFormats

/// Which key does what: the built-in table, with a person's own changes.
public struct KeyMap: Sendable {
  /// The bindings, in the order of the help.
  package private(set) var bindings: [KeyBinding]
  /// The keys of each action. A frame asks for them some hundred times.
  private var keysByAction: [Action: [KeyEvent]]

  /// The actions whose keys the user chose.
  private var rebound: Set<Action> = []

  init(_ bindings: [KeyBinding]) {
    self.bindings = bindings
    keysByAction = Dictionary(bindings.map { ($0.action, $0.keys) }) { first, _ in first }
  }

  /// The keys of an action, the first of them the one that is shown.
  func keys(of action: Action) -> [KeyEvent] { keysByAction[action] ?? [] }

  /// Gives an action other keys than the built-in ones.
  ///
  /// - Throws: ``KeyMapError`` for an unknown action, an unknown key, no key for what is needed to leave, or a key that does two things in
  ///   one pane.
  public mutating func rebind(_ name: String, to names: [String]) throws(KeyMapError) {
    let actions: [String] = bindings.map(\.action.name)
    guard let position: Int = Keyword.match(name, in: actions).flatMap(actions.firstIndex) else {
      throw KeyMapError(
        "unknown action \"\(name)\"; \(Keyword.hint(for: name, in: actions, otherwise: "fastraft config lists the actions"))")
    }
    var keys: [KeyEvent] = []
    for keyName in names {
      guard let key = KeyName.key(keyName) else {
        throw KeyMapError("unknown key \"\(keyName)\" for \(name); expected \(KeyName.accepted)")
      }
      // What the built-in table has can stay where it is.
      if let obstacle = KeyName.obstacle(key), !bindings[position].keys.contains(key) {
        throw KeyMapError("the key \"\(keyName)\" of \(name) cannot be bound: \(obstacle)")
      }
      keys.append(key)
    }
    if keys.isEmpty && bindings[position].action == .quit { throw KeyMapError("quit needs a key") }
    bindings[position].keys = keys
    keysByAction[bindings[position].action] = keys
    rebound.insert(bindings[position].action)
  }

  /// Settles a conflict in favour of the user's binding, so that a new default key never breaks an existing configuration.
  ///
  /// - Returns: False if the user bound the key to both actions, or to neither.
  mutating func dropDefault(_ key: KeyEvent, sharedBy first: Action, and second: Action) -> Bool {
    guard rebound.contains(first) != rebound.contains(second) else { return false }
    let loser: Action = rebound.contains(first) ? second : first
    for position in bindings.indices where bindings[position].action == loser { bindings[position].keys.removeAll { $0 == key } }
    keysByAction[loser]?.removeAll { $0 == key }
    return true
  }

  /// The key that is meant: with Shift an arrow or a key like it is what it is without, unless a person has bound it.
  func meant(_ key: KeyEvent) -> KeyEvent {
    guard case .modified(.shift, let plain) = key, !bindings.contains(where: { $0.keys.contains(key) }) else { return key }
    return [.up, .down, .left, .right, .home, .end, .pageUp, .pageDown, .insert, .delete].contains(plain) ? plain : key
  }

  /// What a key does while `pane` has the focus.
  func action(for key: KeyEvent, in pane: Pane) -> Action? {
    bindings.first { $0.keys.contains(key) && ($0.panes?.contains(pane) ?? true) }?.action
  }

  /// The bindings that work in `pane`.
  func bindings(in pane: Pane) -> [KeyBinding] { bindings.filter { $0.panes?.contains(pane) ?? true } }
}

/// Why keys cannot be bound as asked.
public struct KeyMapError: Error, Hashable, Sendable, CustomStringConvertible {
  /// What was wrong and what is accepted, in one line.
  public var description: String

  init(_ description: String) { self.description = description }
}
