import TerminalUI

extension ClusterScreen {
  /// Turns presenter mode on or off.
  public mutating func present(_ isOn: Bool) {
    presenter = Presenter()
    presenter.isOn = isOn
    // What was chosen may be in a pane that is not there any more.
    if !panes.contains(focus) { focus = lesson == nil ? .matrix : .lesson }
    notice = Notice(
      text: isOn
        ? "presenter mode: keys are shown; \(keyName(of: .present)) leaves it, \(keyName(of: .autoplay)) plays by itself" : welcome,
      kind: .information)
  }

  /// The name of the first key that does something, as messages call it.
  func keyName(of action: Action) -> String { keyMap.name(of: action) }

  /// Whether keys are letters of a text.
  var isTyping: Bool { stack.last?.isTyping ?? false }
}
