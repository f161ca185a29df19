import TerminalUI

/// Presenter mode: what a room that watches needs to see. Fewer panes, large words, and the keys that are pressed.
struct Presenter: Hashable, Sendable {
  /// A key that was pressed, with what it does.
  struct ShownKey: Hashable, Sendable {
    /// The key's name.
    var name: String
    /// What it does, in a word or two; empty for what is typed.
    var label: String
    /// How often in a row.
    var count = 1

    /// How it is shown, such as `l step ×6`.
    var text: String { [name, label, count > 1 ? "×\(count)" : ""].filter { !$0.isEmpty }.joined(separator: " ") }
  }

  static let opener = KeyBinding(
    [.character("v")], .present, .program, "present",
    "Toggle presenter mode, which shows large text, fewer panes and the keys you press.")

  /// Whether it is on.
  var isOn = false
  /// The last keys, the newest last.
  private(set) var keys: [ShownKey] = []

  private static let keyCountMax = 12

  /// Sees a key before anybody takes it.
  ///
  /// - Parameter pane: who has the keys; nil where something lies on top, or a letter is asked for.
  mutating func handle(_ press: Press, in pane: Pane?, isTyping: Bool, _ keyMap: KeyMap) {
    guard isOn else { return }
    // A number belongs to the key that it repeats: 7l.
    if let pane, pane != .lesson, press.digit != nil { return }
    // What is typed is seen where it is typed.
    if isTyping, case .character = press.key { return }
    let name = (press.count.map(String.init) ?? "") + KeyName.text(press.key)
    show(ShownKey(name: name, label: pane.map { Self.label(of: press.key, in: $0, keyMap) } ?? ""))
  }

  /// What a key does on the main screen, in a word or two.
  private static func label(of key: KeyEvent, in pane: Pane, _ keyMap: KeyMap) -> String {
    let offers = LessonPane.allOffers
    if pane == .lesson, let action = keyMap.action(for: key, among: offers),
      let label = offers.first(where: { $0.actions.contains(action) })?.label
    {
      return label
    }
    let action = keyMap.action(for: key, in: pane)
    return keyMap.bindings.first { $0.action == action }?.hint ?? ""
  }

  private mutating func show(_ key: ShownKey) {
    if let last = keys.last, last.name == key.name, last.label == key.label {
      keys[keys.count - 1].count += 1
      return
    }
    keys.append(key)
    if keys.count > Self.keyCountMax { keys.removeFirst() }
  }
}

extension Presenter {
  /// Draws the keys that were pressed last, and how what plays by itself is paused.
  func draw(in rect: Rect, on canvas: inout Canvas, _ autoplay: Autoplay) {
    let glyphs = canvas.glyphs
    canvas.buffer.fill(rect, surface: .keyHint)
    let state = state(of: autoplay, canvas.keys)
    let room = rect.width - 3 - glyphs.show(state).columns
    var text = StyledText()
    for key in self.keys.reversed() {
      var part = StyledText("  " + key.name, .key, .bold)
      part.append(String(key.text.dropFirst(key.name.count)), .keyHint)
      if glyphs.show(part).columns + text.columns + 6 > room { break }
      text = glyphs.show(part) + text
    }
    let keys = StyledText(text.isEmpty ? "" : "keys", .keyHint) + text
    canvas.buffer.write(keys, row: 0, column: 1, in: rect)
    canvas.buffer.write(glyphs.show(StyledText(state, .keyHint)), row: 0, aligned: .right, in: rect.columns(0, count: rect.width - 1))
    canvas.hit(rect.columns(max(rect.width - state.columns - 1, 0)), .action(autoplay.isOn ? .playPause : .present))
  }

  private func state(of autoplay: Autoplay, _ keys: KeyMap) -> String {
    if let seconds = autoplay.secondsLeft { return "next in \(seconds) s   \(keys.name(of: .playPause)) pause" }
    if autoplay.isOn { return "\(keys.name(of: .playPause)) \(autoplay.isPaused ? "resume" : "pause")" }
    return "\(keys.name(of: .present)) leave presenter mode"
  }
}
