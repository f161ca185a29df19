import ClusterView
import Pictures
import TerminalUI

/// Shows the details of the selected node and message.
struct InspectorOverlay: TextDialog {
  static let place = "the inspector"
  static let allKeyHints = KeyHintSpec.reading(openedBy: .inspect)
  static let openingKey = OpeningKey(
    [.character("i"), .enter], .inspect, .view, "inspect", .about { "Inspect \($0) and message" }
  ) { _ in [.open(InspectorOverlay())] }

  let shape: DialogShape = .docked(width: 70)
  var cursor = ListCursor()
  /// A message in flight to show alone, in place of the selection.
  var message: Int?

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let view = message.map { Self.fields(of: $0, context) } ?? context.inspector(isBrief: false)
    let lines = InspectorDrawing(view: view).paragraphs.map { DialogLine.paragraph($0, hangingIndent: InspectorDrawing.indent) }
    return DialogContent(title: "Inspector", body: lines)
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
