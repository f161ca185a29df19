import Pictures
import Raft
import TerminalUI

// What the dialogs about chosen nodes and elections share.
extension Canvas {
  static let chosenStyle = Style(.linkCut, [.bold, .reverse])
  /// The part of a node's row in a table that has its name.
  private static let nameColumns: Int = 4
  /// A dialog with a table needs this many rows. It gives up the rest of its height to show the logs.
  private static let tableHeightMin: Int = 16

  /// Makes the nodes that the panes have drawn clickable through a prompt, and marks the chosen ones.
  mutating func takeOverNodes(marking chosen: [NodeID]) {
    hosted.markedNodes += chosen
    for area in hits {
      guard case .node(let node) = area.target else { continue }
      hit(area.rect, area.target)
      guard chosen.contains(node) else { continue }
      let marked = area.owner == .pane(.cluster) ? area.rect : area.rect.columns(0, count: Self.nameColumns)
      buffer.restyle(marked) { $0 = Self.chosenStyle }
    }
  }

  /// Docks a dialog below the logs. If the main screen leaves too little room there, the dialog takes the screen and draws them itself.
  mutating func dockBelowLogs(height: Int, _ context: RenderContext) {
    let heightMin = min(height, Self.tableHeightMin)
    if let dock, dock.height >= heightMin, context.ui.layout?[.logs].isEmpty == false { return }
    let area = bounds.rows(1, count: max(bounds.height - 2, 0))
    let logsHeight = LogsDrawing.height(for: context.cluster)
    dock = area
    guard area.height - logsHeight >= heightMin else { return }
    let logs = area.rows(0, count: logsHeight)
    let drawing = LogsDrawing(view: context.cluster, scrollKeys: context.keys.rowKeysText)
    cover(logs)
    paint { drawing.draw(in: logs, on: &$0) }
    dock = area.rows(logsHeight)
  }
}
