extension KeyOffer {
  /// The way out. The key that opened it closes it too.
  static func close(_ label: String = "close", opener: Action? = nil) -> [KeyOffer] {
    [KeyOffer(.close, label: label)] + (opener.map { [KeyOffer($0, label: "close", place: .help)] } ?? [])
      + [KeyOffer(.help, label: "help", place: .bar)]
  }

  /// Up and down in a text or a list.
  static func rows(_ label: String, place: Place = .everywhere) -> KeyOffer { KeyOffer(.rowDown, .rowUp, label: label, place: place) }

  /// Page after page in a text.
  static func pages(_ place: Place = .help) -> [KeyOffer] {
    [KeyOffer(.pageDown, label: "scroll", place: place), KeyOffer(.pageUp, label: "scroll up", place: .help)]
  }

  /// What every text that is only read takes.
  static func reading(opener: Action? = nil) -> [KeyOffer] {
    [rows("scroll")] + close(opener: opener) + pages()
      + [KeyOffer(.start, label: "go to the top", place: .help), KeyOffer(.choose, label: "close", place: .help)]
  }
}

extension KeyBinding {
  /// The keys that lists and texts share.
  static let common = [
    KeyBinding(onTop: [.enter], .choose, "Choose the selected item or the default action."),
    KeyBinding(onTop: [.escape, .character("q")], .close, "Close the dialog."),
    KeyBinding(onTop: [.character(" "), .pageDown], .pageDown, "Scroll down one page."),
    KeyBinding(onTop: [.pageUp], .pageUp, "Scroll up one page."),
    KeyBinding(onTop: [.character("h"), .left], .columnLeft, "Move left to the previous link or election."),
    KeyBinding(onTop: [.character("l"), .right], .columnRight, "Move right to the next link or election."),
  ]
}
