import TerminalUI

/// Every key of whatever has them.
struct HelpOverlay: ReadingComponent {
  static let place = "the help"
  static let allOffers = KeyOffer.reading(opener: .help)
  static let width = 76

  /// What it is about.
  enum Subject: Sendable {
    /// The main screen, while a pane has the keys.
    case main(Pane)
    /// What lies below.
    case component(place: String, [KeyOffer])
  }

  let subject: Subject
  var scrolling = Scrolling()

  func title(_ glyphs: GlyphSet) -> String {
    switch subject {
    case .main: "Help"
    case .component(let place, _): "Help \(glyphs.middleDot) \(place)"
    }
  }

  func lines(width: Int, _ scene: Scene) -> [StyledText] {
    switch subject {
    case .main(let pane): Self.lines(pane, scene)
    case .component(_, let offers): Self.lines(offers, scene.keys, scene.glyphs)
    }
  }

  private static func lines(_ pane: Pane, _ scene: Scene) -> [StyledText] {
    var lines = [
      StyledText(
        "Each row is a node's log. A follower's proposal goes straight to all nodes, which keep it self-approved (round brackets) and vote to "
          + "the leader. The leader decides, and what it appends is leader-approved (square brackets).", .explanation), StyledText(),
    ].flatMap { $0.isEmpty ? [$0] : $0.wrapped(toColumns: 72) }
    for group in KeyBinding.Group.allCases {
      let bindings = scene.keys.bindings(in: pane).filter { $0.group == group }
      if bindings.isEmpty { continue }
      lines.append(StyledText(group.rawValue, .heading, .bold))
      for binding in bindings { lines += line(binding.keyText, binding.help, scene.glyphs) }
      lines.append(StyledText())
    }
    return lines + Legend.groups.prefix(1).flatMap { $0.lines(scene.glyphs) }
  }

  /// What the keys do where these offers are made.
  static func lines(_ offers: [KeyOffer], _ map: KeyMap, _ glyphs: GlyphSet) -> [StyledText] {
    offers.flatMap { offer -> [StyledText] in
      if !offer.fixedKeys.isEmpty { return line(offer.fixedKeys, offer.help, glyphs) }
      let keys = offer.actions.flatMap { action in map.keys(of: action).filter { map.action(for: $0, among: offers) == action } }
      return keys.isEmpty ? [] : line(keys.map(KeyName.text).joined(separator: " "), offer.help, glyphs)
    }
  }

  private static func line(_ keys: String, _ help: String, _ glyphs: GlyphSet) -> [StyledText] {
    let shown = glyphs.show(keys)
    let wrapped = glyphs.show(StyledText(help)).wrapped(toColumns: 58)
    return wrapped.enumerated().map { position, part in
      StyledText("  " + (position == 0 ? shown : "").padded(toColumns: max(12, shown.columns + 1)), .text, .bold) + part
    }
  }
}
