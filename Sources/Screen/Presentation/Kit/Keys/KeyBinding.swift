import TerminalUI

/// An entry in the key table, which drives key lookup, the help and the footer.
package struct KeyBinding: Sendable {
  /// The section of the help that lists the binding.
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
  /// A short label for the footer.
  var hint: String
  var helpText: HelpText
  package var help: String { helpText.text }
  /// The panes in which the key works: nil for all panes, or empty if it works only in overlays.
  package var panes: [Pane]?
  /// Whether the key is refused in a read-only source. Attaching a handler that takes a simulation sets it.
  private(set) var needsSimulation: Bool = false

  init(
    _ keys: [KeyEvent], _ action: Action, _ group: Group, _ hint: String, _ help: HelpText, panes: [Pane]? = nil
  ) {
    self.keys = keys
    self.action = action
    self.group = group
    self.hint = hint
    helpText = help
    self.panes = panes
  }

  /// Creates a binding that works only in overlays.
  init(onTop keys: [KeyEvent], _ action: Action, _ help: HelpText) {
    self.init(keys, action, .overlays, "", help, panes: [])
  }

  var onlyInSimulations: KeyBinding {
    var binding = self
    binding.needsSimulation = true
    return binding
  }

  /// The keys formatted for display, such as `l →`.
  package var keyText: String { keys.map(KeyName.text).joined(separator: " ") }

  /// A suffix for the help text, such as ` (in Messages)`. Empty if the key works in every pane or only in overlays.
  package var placeText: String {
    guard let panes, !panes.isEmpty else { return "" }
    return " (in \(panes.map { $0.title }.joined(separator: ", ")))"
  }
}
