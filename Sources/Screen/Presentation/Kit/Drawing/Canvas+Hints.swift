import TerminalUI

extension Canvas {
  /// The maximum number of key hints in the footer, including the hint for help.
  private static let keyBarLimit: Int = 10
  private static let hintGap: String = "   "

  /// Returns the key hints that belong on the component's frame, omitting those meant only for the footer or the help.
  func hints(_ keyHints: [KeyHintSpec]) -> [KeyActionHint] {
    guard showsKeyHints else { return [] }
    return keyHints.filter { $0.place == .everywhere || $0.place == .frame }.compactMap { keys.hint(for: $0, among: keyHints) }
  }

  /// Formats the key hints as one line, such as `j k scroll, Esc close`.
  func hintText(_ keyHints: [KeyHintSpec]) -> String { hints(keyHints).map { $0.text }.joined(separator: ", ") }

  /// Makes a line of hints that starts at `origin` clickable.
  mutating func hitHints(_ keyHints: [KeyHintSpec], separator: String, at origin: Point) {
    hit(hints(keyHints), separator: separator, at: origin)
  }

  mutating func hit(_ hints: [KeyActionHint], separator: String, at origin: Point) {
    var column = origin.x
    for hint in hints {
      let width = glyphs.show(hint.text).columns
      for hit in hint.hits(in: Rect(x: column, y: origin.y, width: width, height: 1)) { self.hit(hit.rect, hit.target) }
      column += width + separator.columns
    }
  }

  /// Draws a line of clickable, widely spaced hints inside a pane. It leaves a hint out rather than cut it.
  mutating func writeHints(_ keyHints: [KeyHintSpec], keyStyle: Style = Style(.dim), row: Int, in rect: Rect) {
    guard row >= 0 && row < rect.height else { return }
    var shown = hints(keyHints)
    while shown.count > 1 && width(of: shown) > rect.width { shown.removeLast() }
    write(shown, keyStyle: keyStyle, in: rect.row(row))
  }

  /// Draws as many hints as fit at the right end of a line.
  mutating func writeHintsAtEnd(_ keyHints: [KeyHintSpec], of line: Rect) {
    guard !line.isEmpty else { return }
    var shown = hints(keyHints)
    while width(of: shown) + Self.hintGap.count > line.width { shown.removeLast() }
    if !shown.isEmpty { write(shown, keyStyle: Style(.text), in: line.columns(line.width - width(of: shown) - 1)) }
  }

  private func width(of hints: [KeyActionHint]) -> Int {
    hints.reduce(0) { $0 + glyphs.show($1.text).columns } + (hints.count - 1) * Self.hintGap.count
  }

  private mutating func write(_ hints: [KeyActionHint], keyStyle: Style, in row: Rect) {
    var line = StyledText()
    for hint in hints {
      if !line.isEmpty { line.append(Self.hintGap, .dim) }
      line.append(hint.keyText, keyStyle)
      line.append(" " + hint.label, .dim)
    }
    write(line, row: 0, in: row)
    hit(hints, separator: Self.hintGap, at: row.origin)
  }

  /// Draws the footer, which lists the keys of the focused component.
  ///
  /// - Parameter last: A hint that is always shown, even if others have to be omitted.
  mutating func drawKeyBar(_ keyHints: [KeyHintSpec], last: KeyHintSpec? = nil, in rect: Rect) {
    guard !rect.isEmpty else { return }
    let all = keyHints + (last.map { [$0] } ?? [])
    let end = last.flatMap { keys.hint(for: $0, among: all) }
    var room = rect.width - 1 - (end.map { glyphs.show($0.text).columns + 2 } ?? 0)
    var chosen: [KeyActionHint] = []
    for spec in keyHints where spec.place == .everywhere || spec.place == .bar {
      guard let hint = keys.hint(for: spec, among: all) else { continue }
      room -= glyphs.show(hint.text).columns + 2
      if room < 0 || chosen.count == Self.keyBarLimit - 1 { break }
      chosen.append(hint)
    }
    if let end { chosen.append(end) }
    let places = KeyHintBar(chosen.map { KeyHint(glyphs.show($0.keyText), $0.label) }).draw(in: rect, glyphs: glyphs, on: &buffer)
    for (place, hint) in zip(places, chosen) {
      for hit in hint.hits(in: place) { self.hit(hit.rect, hit.target) }
    }
  }
}
