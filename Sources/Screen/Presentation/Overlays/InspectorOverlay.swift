import ClusterView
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
  /// A message in flight to show alone, in place of the selection.
  var message: Int?

  func title(_ glyphs: GlyphSet) -> String { "Inspector" }
  func lines(width: Int, _ context: RenderContext) -> [StyledText] {
    var context = context
    if let message { context.ui.selectedMessage = message }
    var view = context.inspector(isBrief: false)
    if message != nil { view.sections = Array(view.sections.suffix(1)) }
    return InspectorDrawing(view: view).lines(width: width, context.ui.glyphs)
  }
}
