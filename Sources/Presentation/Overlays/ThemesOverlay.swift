import TerminalUI

/// Lists the themes and applies each one as the cursor moves to it.
struct ThemesOverlay: ListComponent {
  static let place = "the list of themes"
  static let allOffers = [KeyOffer.rows("select", place: .bar), KeyOffer(.choose, label: "select")] + KeyOffer.close(opener: .theme)

  let names: [String]
  var cursor: ListCursor

  init(names: [String], current: String) {
    self.names = names
    cursor = ListCursor(selected: names.firstIndex(of: current) ?? 0)
  }

  func count(_ scene: Scene) -> Int { names.count }
  func point(at row: Int) -> [Order] { [.ask(.theme(names[row]))] }
  func take(_ row: Int, _ scene: Scene) -> [Order] { [] }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    canvas.choice("Theme", names.map { StyledText($0) }, cursor, offers)
  }
}
