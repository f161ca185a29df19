import TerminalUI

/// A button that stands in for a key.
package struct Control: Hashable, Sendable {
  package let label: String
  let key: KeyEvent
  var action: Action?
  /// Whether it is the button that moves the user on.
  package var isPrimary: Bool = false
  /// The stage's action that the button performs instead of pressing its key.
  var stageActionName: String?

  /// The name of that action, or else of the key.
  package var name: String { stageActionName ?? KeyName.text(key) }
}

/// Makes buttons from key hints, so that a new dialog or key gets its button without further work.
struct ControlMaker {
  let keys: KeyMap
  let nodeCount: Int
  /// The action that moves the user on, besides Enter.
  var primary: Action = .confirm

  /// The labels of actions that share a hint.
  private static let directions: [Action: String] = [
    .rowDown: "down", .rowUp: "up", .columnLeft: "left", .columnRight: "right", .forward: "step", .nextMilestone: "next milestone",
    .previousMilestone: "previous milestone",
  ]

  func controls(for keyHints: [KeyHintSpec]) -> [Control] {
    keyHints.filter { $0.place != .help && $0.actions != [.help] }.flatMap { (spec: KeyHintSpec) -> [Control] in
      if !spec.fixedKeys.isEmpty { return controls(forRange: spec) ?? controls(forNamedKeys: spec) }
      return spec.actions.compactMap { action in
        let label = spec.actions.count == 1 ? spec.label : Self.directions[action] ?? action.name
        return keys.shownKey(of: action, among: keyHints).map { control(label, $0, action) }
      }
    }
  }

  /// Keeps a dialog's common buttons in the same places: the way back, the way on, and then up and down.
  func dialogControls(for keyHints: [KeyHintSpec]) -> [Control] {
    let places: [(Control) -> Bool] = [{ $0.key == .escape }, { $0.isPrimary }, { $0.action == .rowUp }, { $0.action == .rowDown }]
    var rest = controls(for: keyHints)
    var first: [Control] = []
    for belongsHere in places {
      first += rest.filter(belongsHere)
      rest.removeAll(where: belongsHere)
    }
    return first + rest
  }

  private func control(_ label: String, _ key: KeyEvent, _ action: Action?) -> Control {
    // A hint may go on to explain itself after a semicolon.
    let short = label.prefix { $0 != ";" }
    let capitalized = short.count == 1 ? String(short) : short.prefix(1).uppercased() + short.dropFirst()
    return Control(label: capitalized, key: key, action: action, isPrimary: key == .enter || action == primary)
  }

  private func controls(forNamedKeys spec: KeyHintSpec) -> [Control] {
    let arrows: [KeyEvent: Action] = [.up: .rowUp, .down: .rowDown]
    let names = spec.fixedKeys.split(separator: " ").map { String($0) }
    return names.compactMap { name in
      guard let key = KeyName.key(name) else { return nil }
      let direction = arrows[key].flatMap { Self.directions[$0] }
      return control(names.count == 1 ? spec.label : direction ?? name, key, arrows[key])
    }
  }

  /// Returns a button for each node in a range such as `1-9`, or nil if the hint is not a range. Letters need the keyboard.
  private func controls(forRange spec: KeyHintSpec) -> [Control]? {
    let ends = Array(spec.fixedKeys.utf8)
    guard ends.count == 3, ends[1] == UInt8(ascii: "-") else { return nil }
    guard ends[0] == UInt8(ascii: "1") else { return [] }
    return stride(from: ends[0], through: ends[2], by: 1).prefix(nodeCount).map { digit in
      let character = Character(Unicode.Scalar(digit))
      return Control(label: String(character), key: .character(character))
    }
  }
}
