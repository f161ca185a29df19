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
    let view = message.map { Self.fields(of: $0, context) } ?? context.inspector(isBrief: false)
    return InspectorDrawing(view: view).lines(width: width, context.ui.glyphs)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    guard canvas.showsSheets else { return drawInCells(in: rect, on: &canvas, context) }
    let paragraphs = lines(width: HostedSheet.unlimitedWidth, context).map { DialogLine($0) }
    canvas.show(HostedSheet(title: title(canvas.glyphs), lines: paragraphs))
  }

  /// The sections that selecting the message adds to the inspector.
  private static func fields(of message: Int, _ context: RenderContext) -> InspectorView {
    var context = context
    context.ui.selectedMessage = nil
    let otherTitles = context.inspector(isBrief: false).sections.map { $0.title }
    context.ui.selectedMessage = message
    var view = context.inspector(isBrief: false)
    view.sections.removeAll { otherTitles.contains($0.title) }
    return view
  }
}
