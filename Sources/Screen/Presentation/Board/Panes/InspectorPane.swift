import ClusterView
import Pictures
import Raft
import TerminalUI

/// What a wide screen shows of the selected node and message. Most events leave it unchanged.
struct InspectorPane: Equatable, Sendable {
  private let title: String
  private let fields: [InspectorView.Section]
  private let details: [InspectorView.Section]

  init(_ context: RenderContext) {
    let node = context.ui.selectedNode
    title = "Inspector: \(context.cluster.name(of: node))"
    fields = context.source.fields(of: node, after: context.cursor)
    details = context.source.details(message: context.ui.selectedMessage, in: context.cluster)
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    var drawing = InspectorDrawing()
    drawing.add(fields: fields, earlier: [], watched: nil)
    drawing.add(details: details)
    canvas.paint { drawing.drawPane(titled: title, in: rect, on: &$0) }
  }
}
