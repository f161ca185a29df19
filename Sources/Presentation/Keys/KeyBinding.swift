import TerminalUI

/// One line of the key table, from which keys are looked up and help and hints are made.
package struct KeyBinding: Sendable {
  /// Where the line stands in the help.
  package enum Group: String, CaseIterable, Sendable {
    case time = "Time"
    case cluster = "Cluster"
    case network = "Network"
    case view = "Navigation"
    case program = "Program"
    case overlays = "Dialogs, lists and races"
  }

  var keys: [KeyEvent]
  var action: Action
  package var group: Group
  /// A word or two for the hint bar.
  var hint: String
  /// A sentence for the help.
  package var help: String
  /// The panes where the key works; nil for all. One that works only in what lies on top has none.
  package var panes: [Pane]?

  init(
    _ keys: [KeyEvent], _ action: Action, _ group: Group, _ hint: String, _ help: String, panes: [Pane]? = nil
  ) {
    self.keys = keys
    self.action = action
    self.group = group
    self.hint = hint
    self.help = help
    self.panes = panes
  }

  /// A key that works only in what lies on top.
  init(onTop keys: [KeyEvent], _ action: Action, _ help: String) {
    self.init(keys, action, .overlays, "", help, panes: [])
  }

  /// The keys as they are shown, such as `l →`.
  package var keyText: String { keys.map(KeyName.text).joined(separator: " ") }

  /// Where it works, behind the help: ` (in In flight)`; empty where that is everywhere, or said by the group.
  package var placeText: String {
    guard let panes, !panes.isEmpty else { return "" }
    return " (in \(panes.map(\.title).joined(separator: ", ")))"
  }
}
