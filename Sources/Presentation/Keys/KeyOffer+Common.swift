extension KeyOffer {
  /// The keys that close an overlay, including the one that opened it.
  static func close(_ label: String = "close", opener: Action? = nil) -> [KeyOffer] {
    [KeyOffer(.close, label: label)] + (opener.map { [KeyOffer($0, label: "close", place: .help)] } ?? [])
      + [KeyOffer(.help, label: "help", place: .bar)]
  }

  /// The keys that move up and down in a text or a list.
  static func rows(_ label: String, place: Place = .everywhere) -> KeyOffer { KeyOffer(.rowDown, .rowUp, label: label, place: place) }

  /// The keys that scroll by a page.
  static func pages(_ place: Place = .help) -> [KeyOffer] {
    [KeyOffer(.pageDown, label: "scroll", place: place), KeyOffer(.pageUp, label: "scroll up", place: .help)]
  }

  /// The keys that every read-only dialog supports.
  static func reading(opener: Action? = nil) -> [KeyOffer] {
    [rows("scroll")] + close(opener: opener) + pages()
      + [KeyOffer(.start, label: "go to the top", place: .help), KeyOffer(.choose, label: "close", place: .help)]
  }
}

extension KeyBinding {
  /// The bindings shared by list and text dialogs.
  static let common = [
    KeyBinding(onTop: [.enter], .choose, "Choose the selected item or the default action."),
    KeyBinding(onTop: [.escape, .character("q")], .close, "Close the dialog."),
    KeyBinding(onTop: [.character(" "), .pageDown], .pageDown, "Scroll down one page."),
    KeyBinding(onTop: [.pageUp], .pageUp, "Scroll up one page."),
    KeyBinding(onTop: [.character("h"), .left], .columnLeft, "Move left to the previous link or election."),
    KeyBinding(onTop: [.character("l"), .right], .columnRight, "Move right to the next link or election."),
  ]
}
