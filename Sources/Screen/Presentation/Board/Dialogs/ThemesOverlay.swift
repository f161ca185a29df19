import TerminalUI

/// Lists the themes and applies each one as the cursor moves to it.
struct ThemesOverlay: ChoiceList {
  static let place = "the list of themes"
  static let allKeyHints = KeyHintSpec.list("select", openedBy: .theme)

  let title: String = "Theme"
  let names: [String]
  var cursor: ListCursor

  init(names: [String], current: String) {
    self.names = names
    cursor = ListCursor(selected: names.firstIndex(of: current) ?? 0)
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] {
    names.map { ChoiceRow(text: StyledText($0), preview: [.ask(.theme($0))]) }
  }
}
