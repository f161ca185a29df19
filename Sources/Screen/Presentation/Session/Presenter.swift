import Runs
import TerminalUI

/// Presenter mode, for showing the screen to an audience: a stage with one sentence, and a list of recent key presses.
struct Presenter: Hashable, Sendable {
  /// A key press and its label.
  struct ShownKey: Hashable, Sendable {
    var name: String
    /// A short description of the key's action. Empty for text input.
    var label: String
    /// The number of consecutive presses.
    var count = 1

    /// The display text, such as `l step ×6`.
    var text: String { [name, label, count > 1 ? "×\(count)" : ""].filter { !$0.isEmpty }.joined(separator: " ") }
  }

  static let openingKey = KeyBinding(
    [.character("v")], .present, .program, "present",
    "Toggle presenter mode, which shows one sentence, a large board and the keys you press.")

  var isOn = false
  /// Whether what is open turned the mode on, rather than the user. It stays set while they turn the mode off to explore the run.
  var endsWithRun: Bool = false
  /// The label of the key that turns the mode on again, while they explore.
  var wayBackLabel: String?
  /// The most recent keys, oldest first.
  private(set) var keys: [ShownKey] = []

  private static let keyCountMax = 12
  private static let keyHints: [KeyHintSpec] = [
    KeyHintSpec(.nextWave, label: "next delay"), KeyHintSpec(.propose, label: "propose"), KeyHintSpec(.help, label: "help"),
    KeyHintSpec(.present, label: "leave"),
  ]
  private static let hintSeparator: String = "  "

  var viewer: ViewerTraits { isOn ? .audience : .user }

  var wayBack: [KeyHintSpec] {
    guard let wayBackLabel else { return [] }
    return [KeyHintSpec(.present, label: wayBackLabel)]
  }

  /// Records a key before it is dispatched.
  ///
  /// - Parameters:
  ///   - pane: The focused pane, or nil if an overlay is open or the screen is waiting for a bookmark letter.
  ///   - modeHints: The keys of a mode that takes them in the pane's place.
  mutating func handle(_ press: KeyPress, in pane: Pane?, modeHints: [KeyHintSpec]?, isTyping: Bool, _ keyMap: KeyMap) {
    guard isOn else { return }
    // Don't list a digit as a key press of its own. It is part of a repeat count, which is shown with the next key, as in `7l`.
    if pane != nil, modeHints == nil, press.digit != nil { return }
    // Text input is already visible in the prompt.
    if isTyping, case .character = press.key { return }
    let name = (press.count.map(String.init) ?? "") + KeyName.text(press.key)
    show(ShownKey(name: name, label: pane.map { Self.label(of: press.key, in: $0, among: modeHints ?? [], keyMap) } ?? ""))
  }

  /// A clicker sends Page Down and Page Up. They stand for the wave keys, unless the user has rebound them.
  func waveKey(for key: KeyEvent, _ keyMap: KeyMap) -> KeyEvent? {
    guard isOn else { return nil }
    switch (key, keyMap.action(for: key, in: .logs)) {
    case (.pageDown, .newerIndexes): return keyMap.keys(of: .nextWave).first
    case (.pageUp, .olderIndexes): return keyMap.keys(of: .previousWave).first
    default: return nil
    }
  }

  mutating func forgetKeys() { keys = [] }

  /// Returns a short description of what a key does on the main screen.
  private static func label(of key: KeyEvent, in pane: Pane, among keyHints: [KeyHintSpec], _ keyMap: KeyMap) -> String {
    if let action = keyMap.action(for: key, among: keyHints),
      let label = keyHints.first(where: { $0.actions.contains(action) })?.label
    {
      return label
    }
    let action = keyMap.action(for: key, in: pane)
    if key == .escape && action == .leave { return "" }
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
  /// Draws the recent keys and the autoplay status.
  func draw(in rect: Rect, on canvas: inout Canvas, _ autoplay: Autoplay, wayBack: KeyHintSpec?) {
    let keyHints = (wayBack.map { [$0] } ?? Array(Self.keyHints.prefix(1))) + Self.keyHints.dropFirst()
    let glyphs = canvas.glyphs
    canvas.buffer.fill(rect, surface: .keyHint)
    let hints = canvas.hints(keyHints).map { $0.text }.joined(separator: Self.hintSeparator)
    let state = state(of: autoplay, canvas.keys) ?? hints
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
    let statePlace = rect.columns(max(rect.width - state.columns - 1, 0))
    guard autoplay.isOn else { return canvas.hitHints(keyHints, separator: Self.hintSeparator, at: statePlace.origin) }
    canvas.hit(statePlace, .action(.playPause))
  }

  private func state(of autoplay: Autoplay, _ keys: KeyMap) -> String? {
    if let seconds = autoplay.secondsLeft { return "next in \(seconds) s   \(keys.name(of: .playPause)) pause" }
    if autoplay.isOn { return "\(keys.name(of: .playPause)) \(autoplay.isPaused ? "resume" : "pause")" }
    return nil
  }
}
