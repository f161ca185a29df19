import Pictures
import TerminalUI

/// Shows the details of the selected node and message.
struct InspectorOverlay: ReadingComponent {
  static let place = "the inspector"
  let backdrop: Backdrop = .logs
  static let allKeyHints = KeyHintSpec.reading(openedBy: .inspect)
  static let openingKey = OpeningKey(
    [.character("i"), .enter], .inspect, .view, "inspect", "Inspect the selected node and message."
  ) { _ in [.open(InspectorOverlay())] }

  static let width = 70

  var scrolling = Scrolling()

  func title(_ glyphs: GlyphSet) -> String { "Inspector" }
  func lines(width: Int, _ context: RenderContext) -> [StyledText] {
    InspectorDrawing(view: context.inspector(isBrief: false)).lines(width: width, context.ui.glyphs)
  }
}
