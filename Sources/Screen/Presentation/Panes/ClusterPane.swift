import ClusterView
import Pictures
import Raft
import TerminalUI

/// Shows the cluster's current state.
struct ClusterPane: PaneContent {
  func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    switch target {
    case .node(let node): context.ui.isQuestionOpen ? [.select(node)] : [.select(node), .openNodeMenu]
    case .message(let number): [.selectMessage(number)]
    default: []
    }
  }

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    // A still picture depends only on the current event, not on how the user got there.
    var places = context.ui.time == nil ? TokenPlaces() : canvas.tokenPlaces.cluster
    defer { canvas.tokenPlaces.cluster = places }
    canvas.hit(rect, .pane(.logs))
    let drawing = ClusterDrawing(context)
    if context.ui.paintsVectors { return canvas.place(drawing.scene(places: &places), in: rect) }
    canvas.paint { drawing.drawPane(in: rect, places: &places, on: &$0) }
  }
}

extension ClusterDrawing {
  init(_ context: RenderContext) {
    let ui = context.ui
    let moment = PictureMoment(event: context.cursor, time: ui.time, isPlaying: ui.isPlaying, restProgress: ui.restProgress)
    self.init(view: context.cluster, look: ClusterLook(ui), moment: moment, isFocused: ui.isFocused && ui.stage == nil)
    readouts = context.readouts
  }
}

extension ClusterLook {
  fileprivate init(_ ui: RenderContext.UIState) {
    self.init(selectedNode: ui.selectedNode, highlights: ui.highlights, stage: ui.stage)
    guard let stage = ui.stage else { return }
    if stage.showsSelection && stage.isLesson { selectedMessage = ui.selectedMessage }
    if !stage.showsSelection || selectedMessage != nil { selectedNode = nil }
  }
}
