import ClusterView
import TerminalUI

/// The cluster as it is now. It takes clicks, but never the focus.
struct ClusterPane: Component, Hashable {
  static let place: String = "the cluster"
  static let sees: Scene.Aspects = [.node, .travel]
  static let allOffers: [KeyOffer] = []

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? { nil }

  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    switch target {
    case .node(let node): [.select(node)]
    case .message(let number): [.selectMessage(number)]
    default: []
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    ClusterDrawing(view: scene.cluster, selectedNode: scene.selectedNode, travel: scene.travel, highlights: scene.highlights).drawPane(
      in: rect, on: &canvas)
  }
}
