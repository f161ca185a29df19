import TerminalUI

/// Every mark on the screen and what it means.
struct LegendOverlay: ReadingComponent {
  static let place = "the legend"
  static let allOffers = KeyOffer.reading(opener: .legend)
  static let opener = Opener(
    [.character("I")], .legend, .view, "legend", "The legend: every mark on the screen and what it means."
  ) { _ in [.open(LegendOverlay())] }

  static let width = 76

  var scrolling = Scrolling()

  func title(_ glyphs: GlyphSet) -> String { "Legend" }
  func lines(width: Int, _ scene: Scene) -> [StyledText] { Legend.lines(scene.glyphs) }
}
