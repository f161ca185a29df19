import TerminalUI
import TextFormats

/// The default key bindings, with the user's overrides applied.
package struct KeyMap: Sendable {
  /// The bindings, in the order in which the help lists them.
  package private(set) var bindings: [KeyBinding]
  /// The keys of each action, derived from `bindings`. They are cached because drawing a frame looks up keys hundreds of times.
  private var keysByAction: [Action: [KeyEvent]] { didSet { indexKeys() } }
  /// Each list is in no particular order.
  private(set) var actionsByKey: [KeyEvent: [Action]] = [:]

  /// The actions that would be refused now, so that no hint offers them.
  var refusedActions: [Action] = []

  /// The actions that the user has rebound.
  private var rebound: Set<Action> = []

  /// A configuration file of release 0.11 or earlier may still name them.
  private static let formerActions: [String] = ["quit-anyway", "save-first"]

  init(_ bindings: [KeyBinding]) {
    self.bindings = bindings
    keysByAction = Dictionary(keepingFirst: bindings.map { ($0.action, $0.keys) })
    indexKeys()
  }

  private mutating func indexKeys() {
    actionsByKey = [:]
    for (action, keys) in keysByAction {
      for key in keys { actionsByKey[key, default: []].append(action) }
    }
  }

  /// The keys bound to an action. Hints show the first one.
  func keys(of action: Action) -> [KeyEvent] { keysByAction[action] ?? [] }

  /// Replaces the keys of an action. ``checked()`` resolves conflicts afterwards.
  ///
  /// - Throws: If the action is unknown, a key can't be bound, or `quit` would be left without a key.
  package mutating func rebind(_ name: String, to names: [String]) throws(KeyMapError) {
    if Self.formerActions.contains(name) { return }
    let actions: [String] = bindings.map { $0.action.name }
    guard let position: Int = Keyword.match(name, in: actions).flatMap(actions.firstIndex) else {
      throw KeyMapError(
        "unknown action \"\(name)\"; \(Keyword.hint(for: name, in: actions, otherwise: "fastraft config lists the actions"))")
    }
    var keys: [KeyEvent] = []
    for keyName in names {
      guard let key = KeyName.key(keyName) else {
        throw KeyMapError("unknown key \"\(keyName)\" for \(name); expected \(KeyName.accepted)")
      }
      // Allow a reserved key if the action is already bound to it by default.
      if let obstacle = KeyName.obstacle(key), !bindings[position].keys.contains(key) {
        throw KeyMapError("the key \"\(keyName)\" cannot be bound to \(name): \(obstacle)")
      }
      keys.append(key)
    }
    if keys.isEmpty && bindings[position].action == .quit { throw KeyMapError("the quit action must have at least one key") }
    bindings[position].keys = keys
    keysByAction[bindings[position].action] = keys
    rebound.insert(bindings[position].action)
  }

  /// Replaces an action's sentence in the help.
  mutating func describe(_ action: Action, as help: HelpText) {
    for position in bindings.indices where bindings[position].action == action { bindings[position].helpText = help }
  }

  /// Resolves a conflict between two actions that share a key, by removing the key from the action that the user didn't rebind. This way a
  /// newly added default binding never breaks an existing configuration.
  ///
  /// - Returns: False if the user bound the key to both actions, or to neither.
  mutating func dropDefault(_ key: KeyEvent, sharedBy first: Action, and second: Action) -> Bool {
    guard rebound.contains(first) != rebound.contains(second) else { return false }
    let loser: Action = rebound.contains(first) ? second : first
    for position in bindings.indices where bindings[position].action == loser { bindings[position].keys.removeAll { $0 == key } }
    keysByAction[loser]?.removeAll { $0 == key }
    return true
  }

  /// Returns the key without Shift if it is a shifted navigation key that has no binding of its own. Returns any other key unchanged.
  func meant(_ key: KeyEvent) -> KeyEvent {
    guard case .modified(.shift, let plain) = key, !bindings.contains(where: { $0.keys.contains(key) }) else { return key }
    return [.up, .down, .left, .right, .home, .end, .pageUp, .pageDown, .insert, .delete].contains(plain) ? plain : key
  }

  /// What a key does while `pane` has the focus.
  func action(for key: KeyEvent, in pane: Pane) -> Action? {
    bindings.first { $0.keys.contains(key) && ($0.panes?.contains(pane) ?? true) }?.action
  }

  /// The first of some actions to which the user has bound a key.
  func reboundAction(for key: KeyEvent, among actions: [Action]) -> Action? {
    actions.first { rebound.contains($0) && keys(of: $0).contains(key) }
  }

  func binding(of action: Action) -> KeyBinding? { bindings.first { $0.action == action } }

  func bindings(in pane: Pane) -> [KeyBinding] { bindings.filter { $0.panes?.contains(pane) ?? true } }
}

package struct KeyMapError: Error, Hashable, Sendable, CustomStringConvertible {
  package var description: String

  init(_ description: String) { self.description = description }
}
