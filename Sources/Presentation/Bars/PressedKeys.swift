import TerminalUI

/// The keys that were pressed last, for a room that watches, and how what plays by itself is paused.
struct PressedKeys {
  let presenter: Presenter
  let autoplay: Autoplay

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let glyphs = canvas.glyphs
    canvas.buffer.fill(rect, surface: .keyHint)
    let state = state(canvas.keys)
    let room = rect.width - 3 - glyphs.show(state).columns
    var text = StyledText()
    for key in presenter.keys.reversed() {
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

  private func state(_ keys: KeyMap) -> String {
    if let seconds = autoplay.secondsLeft { return "next in \(seconds) s   \(keys.name(of: .playPause)) pauses" }
    if autoplay.isOn { return "\(keys.name(of: .playPause)) \(autoplay.isPaused ? "continues" : "pauses")" }
    return "\(keys.name(of: .present)) leaves presenter mode"
  }
}
