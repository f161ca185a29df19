import TerminalUI

/// Lists the themes and applies each one as the cursor moves to it.
struct ThemesOverlay: ListComponent {
  static let place = "the list of themes"
  static let allKeyHints =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "select")] + KeyHintSpec.close(openedBy: .theme)

  let names: [String]
  var cursor: ListCursor

  init(names: [String], current: String) {
    self.names = names
    cursor = ListCursor(selected: names.firstIndex(of: current) ?? 0)
  }

  func count(_ context: RenderContext) -> Int { names.count }
  func point(at row: Int) -> [ScreenAction] { [.ask(.theme(names[row]))] }
  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [] }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    canvas.choice("Theme", names.map { StyledText($0) }, cursor, keyHints)
  }
}
