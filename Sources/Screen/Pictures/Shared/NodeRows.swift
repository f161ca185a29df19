import ClusterView
import Raft
import TerminalUI

/// The rows of a table on a lesson's stage: a header, and one row for each node, spread over the available height.
struct NodeRows {
  let header: Rect
  /// The row of each node, for as many nodes as fit.
  let rects: [Rect]
  /// The distance from one row to the next.
  let step: Int
  /// The width of the names, with a column for a pointer on each side, and of the roles if they are shown.
  let nameWidth: Int
  private let nodes: [NodeView]
  private let showsRoles: Bool

  private static let stepMax: Int = 6
  /// A table this wide is usually the only picture, so it also says which node leads and which are down.
  private static let widthForRoles: Int = 76
  private static let roleWidth: Int = "candidate".count

  /// - Parameter reservesLineBelow: Whether the last node needs a free line under it, like the others.
  init(_ nodes: [NodeView], in room: Rect, reservesLineBelow: Bool = false) {
    let body = room.rows(1)
    let usableHeight = reservesLineBelow ? body.height : body.height + 1
    let step = min(max(usableHeight / max(nodes.count, 1), 1), Self.stepMax)
    let spare = body.height - step * (nodes.count - 1) - 1
    let top = min(max(spare / 2, 0), step / 2)
    self.nodes = nodes
    self.step = step
    header = room.row(0)
    rects = nodes.indices.prefix(body.height).map { body.row(top + $0 * step) }
    showsRoles = room.width >= Self.widthForRoles
    let longestName = nodes.map { $0.name.columns }.max() ?? 0
    nameWidth = longestName + 2 + (showsRoles ? Self.roleWidth + 1 : 0)
  }

  /// The width to the right of the names.
  var contentWidth: Int { header.width - nameWidth }

  /// A warning for the pane's border, if some nodes do not fit.
  var notes: [StyledText] { rects.count < nodes.count ? [StyledText("\(rects.count) of \(nodes.count) nodes", .warning)] : [] }

  func drawNames(highlights: Set<Highlight>, on canvas: inout PictureCanvas) {
    for (node, row) in zip(nodes, rects) {
      let style = node.role == .follower ? Style(.text, .bold) : node.role.style
      canvas.write(StyledText(node.name, style), row: 0, column: 1, in: row)
      if showsRoles, node.role != .follower, let word = node.role.words.first(where: { $0.count <= Self.roleWidth }) {
        canvas.write(StyledText(word, style), row: 0, column: nameWidth - Self.roleWidth - 1, in: row)
      }
      canvas.hit(row, .node(node.id))
      if highlights.contains(.node(node.id)) { canvas.point(at: 1..<1 + node.name.columns, in: row) }
    }
  }
}
