import ClusterView
import Pictures
import TerminalUI

/// Shows each node's key-value store, its applied index and its latest read.
struct StoresPane: PaneContent {
  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    guard let stores = context.cluster(with: .stores).stores else { return }
    if context.ui.paintsVectors, let stage = context.ui.stage {
      let scene = TableScene(nodes: context.cluster.nodes, stage: stage, highlights: context.ui.highlights)
      return canvas.place(scene.picture(of: stores), in: rect)
    }
    let drawing = StoresDrawing(nodes: context.cluster.nodes, stores: stores, stage: context.ui.stage, highlights: context.ui.highlights)
    canvas.paint { drawing.drawPane(in: rect, on: &$0) }
  }
}
