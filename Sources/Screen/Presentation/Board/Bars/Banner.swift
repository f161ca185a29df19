import ClusterView
import TerminalUI

/// Presenter mode's headline: one sentence on a solid background, drawn as ordinary terminal text so that it stays legible.
struct Banner {
  let text: String
  let role: StyleRole

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    let style = Style(role, [.bold, .reverse])
    canvas.buffer.fill(rect, style)
    let whole = StyledText(canvas.glyphs.show(text), style).wrapped(toColumns: rect.width - 2)
    var lines = Array(whole.prefix(rect.height))
    if whole.count > lines.count { lines[lines.count - 1].append(canvas.glyphs.ellipsis, style) }
    for (row, line) in lines.enumerated() {
      canvas.buffer.write(line, row: (rect.height - lines.count) / 2 + row, aligned: .center, in: rect)
    }
  }
}
