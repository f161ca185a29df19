import TerminalUI

/// A search string that filters the rows of a list.
struct ListFilter: Hashable, Sendable {
  /// The search string, or nil if no filter is active.
  private(set) var text: String?
  /// Whether key presses currently edit the filter.
  var isTyping: Bool { text != nil }

  mutating func begin() { text = text ?? "" }

  /// Edits the filter.
  ///
  /// - Returns: Whether the key was handled. Enter and the arrow keys are left to the list.
  mutating func handle(_ key: KeyEvent) -> Bool {
    guard isTyping else { return false }
    switch key {
    case .character, .paste, .backspace, .control("u"), .control("w"), .modified(.alt, .backspace), .modified(.control, .backspace):
      var editor = LineEditor(text: text ?? "")
      _ = editor.handle(key)
      text = editor.text
    case .escape: self = ListFilter()
    default: return false
    }
    return true
  }

  /// Returns the key hints for editing the filter, or nil if the user is not typing. These keys can't be rebound.
  func keyHints(enter label: String) -> [KeyHintSpec]? {
    guard isTyping else { return nil }
    return [
      KeyHintSpec(fixed: "↑ ↓", label: "select"), KeyHintSpec(fixed: "Enter", label: label), KeyHintSpec(fixed: "Esc", label: "end search"),
    ]
  }

  /// Maps a key that the filter didn't handle to its list action.
  func listAction(of press: KeyPress) -> Action? {
    let fixed: [KeyEvent: Action] = [.up: .rowUp, .down: .rowDown, .enter: .choose]
    return isTyping ? fixed[press.key] : press.action
  }

  /// The suffix for the list's title, such as ` /snap`.
  var title: String { text.map { " /\($0)" } ?? "" }
}
