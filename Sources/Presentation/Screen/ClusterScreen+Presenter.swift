import TerminalUI

extension ClusterScreen {
  /// Turns presenter mode on or off.
  public mutating func present(_ isOn: Bool) {
    presenter = Presenter()
    presenter.isOn = isOn
    notice = isOn ? Notice(text: "Presenter mode shows the keys that you press.", kind: .information) : nil
    focus.showsWelcome = false
  }

  /// The name of the first key that does something, as messages call it.
  func keyName(of action: Action) -> String { keyMap.name(of: action) }

  /// Whether keys are letters of a text.
  var isTyping: Bool { stack.last?.isTyping ?? false }
}
