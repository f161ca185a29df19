import TerminalUI

extension ClusterScreen {
  /// Turns presenter mode on or off.
  public mutating func present(_ isOn: Bool) {
    presenter = Presenter()
    presenter.isOn = isOn
    notice = isOn ? Notice(text: "Presenter mode shows the keys that you press.", kind: .information) : nil
    focus.showsWelcome = false
  }

  /// The display name of the first key bound to an action.
  func keyName(of action: Action) -> String { keyMap.name(of: action) }

  /// Whether key presses are treated as text input.
  var isTyping: Bool { stack.last?.isTyping ?? false }
}
