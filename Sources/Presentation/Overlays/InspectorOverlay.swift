import TerminalUI

/// Shows the details of the selected node and message.
struct InspectorOverlay: ReadingComponent {
  static let place = "the inspector"
  let backdrop: Backdrop = .logs
  static let allOffers = KeyOffer.reading(opener: .inspect)
  static let opener = Opener(
    [.character("i"), .enter], .inspect, .view, "inspect", "Inspect the selected node and message."
  ) { _ in [.open(InspectorOverlay())] }

  static let width = 70

  var scrolling = Scrolling()

  func title(_ glyphs: GlyphSet) -> String { "Inspector" }
  func lines(width: Int, _ scene: Scene) -> [StyledText] {
    InspectorDrawing(view: scene.inspector(isBrief: false)).lines(width: width, scene.glyphs)
  }
}
