import ClusterView
import Pictures
import TerminalUI

/// Has the web page paint each node's key-value store, its applied index and its latest read.
struct StoresPane: PaneContent {
  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    guard let stores = context.cluster(with: .stores).stores else { return }
    let scene = TableScene(nodes: context.cluster.nodes, stage: context.ui.stage ?? .presenting, highlights: context.ui.highlights)
    canvas.place(scene.picture(of: stores), in: rect)
  }
}
