import ClusterView
import TerminalUI

/// Shows the cluster's current state. The pane handles clicks but can't be focused.
struct ClusterPane: Component, Hashable {
  static let place: String = "the cluster"
  static let observedAspects: RenderContext.Aspects = [.node, .travel]
  static let allKeyHints: [KeyHintSpec] = []

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { nil }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    switch target {
    case .node(let node): [.select(node)]
    case .message(let number): [.selectMessage(number)]
    default: []
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    ClusterDrawing(
      view: context.cluster, selectedNode: context.ui.selectedNode, travel: context.ui.travel, highlights: context.ui.highlights
    )
    .drawPane(
      in: rect, on: &canvas)
  }
}
