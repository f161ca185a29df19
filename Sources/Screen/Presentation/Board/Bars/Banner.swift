import ClusterView
import TerminalUI

/// Presenter mode's headline: one sentence on a solid background, drawn as ordinary terminal text so that it stays legible.
struct Banner {
  let text: String
  let role: StyleRole
  /// Whether it is plain text, because a caption above it has the solid background.
  var isQuiet: Bool = false

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    let style = Style(role, isQuiet ? .bold : [.bold, .reverse])
    canvas.buffer.fill(rect, style)
    let whole = StyledText(canvas.glyphs.show(text), style).wrapped(toColumns: rect.width - 2)
    var lines = Array(whole.prefix(rect.height))
    if whole.count > lines.count { lines[lines.count - 1].append(canvas.glyphs.ellipsis, style) }
    for (row, line) in lines.enumerated() {
      let place = rect.inset(columns: 1, rows: 0).row((rect.height - lines.count) / 2 + row)
      canvas.buffer.write(line, row: 0, aligned: isQuiet ? .left : .center, in: place)
    }
  }
}
