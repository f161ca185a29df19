extension KeyOffer {
  /// The way out. The key that opened it closes it too.
  static func close(_ label: String = "closes", opener: Action? = nil) -> [KeyOffer] {
    [KeyOffer(.close, label: label)] + (opener.map { [KeyOffer($0, label: "closes", place: .help)] } ?? [])
      + [KeyOffer(.help, label: "help", place: .bar)]
  }

  /// Up and down in a text or a list.
  static func rows(_ label: String, place: Place = .everywhere) -> KeyOffer { KeyOffer(.rowDown, .rowUp, label: label, place: place) }

  /// Page after page in a text.
  static func pages(_ place: Place = .help) -> [KeyOffer] {
    [KeyOffer(.pageDown, label: "scrolls", place: place), KeyOffer(.pageUp, label: "scrolls back", place: .help)]
  }

  /// What every text that is only read takes.
  static func reading(opener: Action? = nil) -> [KeyOffer] {
    [rows("scroll")] + close(opener: opener) + pages()
      + [KeyOffer(.start, label: "to its start", place: .help), KeyOffer(.choose, label: "closes", place: .help)]
  }
}

extension KeyBinding {
  /// The keys that lists and texts share.
  static let common = [
    KeyBinding(onTop: [.enter], .choose, "Take what is selected, or what is offered first."),
    KeyBinding(onTop: [.escape, .character("q")], .close, "Close what lies on top."),
    KeyBinding(onTop: [.character(" "), .pageDown], .pageDown, "Scroll a page down."),
    KeyBinding(onTop: [.pageUp], .pageUp, "Scroll a page up."),
    KeyBinding(onTop: [.character("h"), .left], .columnLeft, "To what stands at the left: a link, an election."),
    KeyBinding(onTop: [.character("l"), .right], .columnRight, "To what stands at the right."),
  ]
}
