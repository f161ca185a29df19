import TerminalUI
import TextFormats

/// Explains the symbols that are on the screen now.
struct LegendOverlay: Component {
  static let place: String = "the legend"
  static let allKeyHints: [KeyHintSpec] = KeyHintSpec.reading(openedBy: .legend)
  static let openingKey: OpeningKey = OpeningKey([.character("I")], .legend, .view, "legend", "Explain the symbols that are on the screen.")
  { _ in
    [.open(LegendOverlay())]
  }

  private var scrolling: Scrolling = Scrolling()

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    scrolling.handle(press.action) ? [] : press.closing
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let (glyphs, screen): (GlyphSet, String) = (canvas.glyphs, canvas.buffer.picture())
    let lines: [StyledText] = Legend.groups.flatMap { group -> [StyledText] in
      let entries: [LegendEntry] = group.entries.filter { screen.contains(text: glyphs.show($0.sign)) }
      return (entries.isEmpty ? [] : [StyledText(group.title, .heading, .bold)])
        + entries.map {
          (StyledText("  ") + StyledText(glyphs.show($0.mark.replacing(text: "✓", with: glyphs.tick)), $0.style)).padded(toColumns: 14)
            + StyledText($0.meaning)
        }
    }
    canvas.text("Legend", lines, from: &scrolling.line, width: 76, keyHints)
  }
}
