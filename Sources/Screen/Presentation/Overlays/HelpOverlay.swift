import TerminalUI

/// Lists the keys of the focused pane or overlay.
struct HelpOverlay: ReadingComponent {
  static let place = "the help"
  static let allKeyHints = KeyHintSpec.reading(openedBy: .help)
  static let width = 76

  enum Subject: Sendable {
    /// Help for the main screen, including the focused pane's keys.
    case main(Pane, [KeyHintSpec])
    /// Help for the overlay that was open when the user asked for help.
    case component(place: String, [KeyHintSpec])

    /// Help for the keys that work in a read-only source.
    static func readOnly(_ traits: SourceTraits, _ pane: Pane, _ own: [KeyHintSpec], _ keys: KeyMap) -> Subject {
      let shared = keys.bindings(in: pane).filter { traits.refusal(of: $0) == nil }.map {
        KeyHintSpec($0.action, label: $0.hint, help: traits.help[$0.action] ?? $0.help)
      }
      return .component(place: traits.name, own.filter { !$0.isInKeyTable } + shared)
    }
  }

  let subject: Subject
  var scrolling = Scrolling()

  func title(_ glyphs: GlyphSet) -> String {
    switch subject {
    case .main: "Help"
    case .component(let place, _): "Help \(glyphs.middleDot) \(place)"
    }
  }

  func lines(width: Int, _ context: RenderContext) -> [StyledText] {
    switch subject {
    case .main(let pane, let keyHints): Self.lines(pane, keyHints, context)
    case .component(_, let keyHints): Self.lines(keyHints, context.keys, context.ui.glyphs)
    }
  }

  private static func lines(_ pane: Pane, _ keyHints: [KeyHintSpec], _ context: RenderContext) -> [StyledText] {
    var lines: [StyledText] = section(
      "Essential keys", demoKeys.flatMap { line(context.keys.keys(of: $0.action), $0.text, context.ui.glyphs) })
    let own = keyHints.filter { !$0.isInKeyTable }
    let ownLines = Self.lines(own, context.keys, context.ui.glyphs)
    lines = pane == .lesson ? section("In this lesson", ownLines) + lines : lines + section("In this pane", ownLines)
    for group in KeyBinding.Group.allCases {
      let entries = context.keys.bindings(in: pane).filter { $0.group == group }.flatMap { binding -> [StyledText] in
        // List each key once, with its meaning in this pane.
        let keys = binding.keys.filter {
          context.keys.action(for: $0, among: own) == nil && context.keys.action(for: $0, in: pane) == binding.action
        }
        return line(keys, binding.help, context.ui.glyphs)
      }
      lines += section(group.rawValue, entries)
    }
    return lines
  }

  private static let demoKeys: [(action: Action, text: String)] = [
    (.propose, "Propose a value."), (.forward, "Step forward."), (.back, "Step back."), (.playPause, "Play or pause."),
    (.killLeader, "Crash the leader."), (.partition, "Partition the network."), (.heal, "Heal the network."),
    (.why, "Explain what just happened."),
  ]

  private static func section(_ heading: String, _ lines: [StyledText]) -> [StyledText] {
    lines.isEmpty ? [] : [StyledText(heading, .heading, .bold)] + lines + [StyledText()]
  }

  /// Formats the help entries for a list of actions.
  static func lines(_ keyHints: [KeyHintSpec], _ map: KeyMap, _ glyphs: GlyphSet) -> [StyledText] {
    keyHints.flatMap { spec -> [StyledText] in
      if !spec.fixedKeys.isEmpty { return line(spec.fixedKeys, spec.help, glyphs) }
      let keys = spec.actions.flatMap { action in map.keys(of: action).filter { map.action(for: $0, among: keyHints) == action } }
      return line(keys, spec.help, glyphs)
    }
  }

  private static func line(_ keys: [KeyEvent], _ help: String, _ glyphs: GlyphSet) -> [StyledText] {
    keys.isEmpty ? [] : line(keys.map(KeyName.text).joined(separator: " "), help, glyphs)
  }

  private static func line(_ keys: String, _ help: String, _ glyphs: GlyphSet) -> [StyledText] {
    let shown = glyphs.show(keys)
    let wrapped = glyphs.show(StyledText(help)).wrapped(toColumns: 58)
    return wrapped.enumerated().map { position, part in
      StyledText("  " + (position == 0 ? shown : "").padded(toColumns: max(12, shown.columns + 1)), .text, .bold) + part
    }
  }
}
