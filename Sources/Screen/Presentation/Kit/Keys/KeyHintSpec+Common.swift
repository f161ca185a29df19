import TerminalUI

extension KeyHintSpec {
  /// Returns the hints for the keys that close an overlay, including the key that opened it.
  static func close(_ label: String = "close", openedBy action: Action? = nil) -> [KeyHintSpec] {
    [KeyHintSpec(.close, label: label)] + (action.map { [KeyHintSpec($0, label: "close", place: .help)] } ?? [])
      + [KeyHintSpec(.help, label: "help", place: .bar)]
  }

  /// The keys that every view has.
  static func view(openedBy action: Action) -> [KeyHintSpec] {
    pages(.frame) + [KeyHintSpec(.close, label: "close", place: .frame), KeyHintSpec(action, label: "close", place: .help)]
  }

  /// The keys that move up and down in a text or a list.
  static func rows(_ label: String, place: Place = .everywhere) -> KeyHintSpec { KeyHintSpec(.rowDown, .rowUp, label: label, place: place) }

  /// The keys that scroll by a page.
  static func pages(_ place: Place = .help) -> [KeyHintSpec] {
    [KeyHintSpec(.pageDown, label: "scroll", place: place), KeyHintSpec(.pageUp, label: "scroll up", place: .help)]
  }

  /// The keys of a list, where `label` says what choosing a row does.
  static func list(_ label: String, openedBy action: Action? = nil) -> [KeyHintSpec] {
    [rows("select", place: .bar), KeyHintSpec(.choose, label: label)] + close(openedBy: action)
  }

  /// The keys that every read-only dialog supports.
  static func reading(openedBy action: Action? = nil) -> [KeyHintSpec] {
    [rows("scroll")] + close(openedBy: action) + pages()
      + [KeyHintSpec(.start, label: "go to the top", place: .help), KeyHintSpec(.choose, label: "close", place: .help)]
  }
}

extension KeyBinding {
  /// The bindings shared by list and text dialogs.
  static let common = [
    KeyBinding(onTop: [.enter], .choose, "Choose the selected item or the default action."),
    KeyBinding(onTop: [.escape, .character("q")], .close, "Close the dialog."),
    KeyBinding(
      onTop: [.character(" "), .pageDown, .control("d")], .pageDown, "Scroll down one page. In a view beside the board, Space plays."),
    KeyBinding(onTop: [.pageUp, .control("u")], .pageUp, "Scroll up one page."),
    KeyBinding(onTop: [.character("h"), .left], .columnLeft, "Go to the previous column of the link matrix, or to the previous election."),
    KeyBinding(onTop: [.character("l"), .right], .columnRight, "Go to the next column of the link matrix, or to the next election."),
  ]
}
