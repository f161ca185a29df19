import ClusterView
import Raft
import TerminalUI

/// Writes the name of each node's site beside the node, wherever there is room.
enum SiteLabels {
  /// A name is cut to the first of these widths at which it fits.
  private static let widths: [Int] = [24, 14, 10]
  private static let gap: Int = 2

  static func draw(_ nodes: [NodeView], _ layout: ClusterLayout, in room: Rect, on canvas: inout PictureCanvas) {
    let glyphs = canvas.glyphs
    let geometry = layout.geometry
    var taken = geometry.obstacles + layout.labels.map { $0.rect }
    for node in nodes {
      guard let name = node.site, let box = geometry.boxes[node.id] else { continue }
      for width in widths {
        let text = glyphs.show(name).cut(toColumns: width, ellipsis: glyphs.ellipsis)
        let free = box.placesBeside(width: text.columns, in: room).first { place in taken.allSatisfy { $0.intersection(place).isEmpty } }
        guard let free else { continue }
        canvas.buffer.write(StyledText(text), row: 0, in: free)
        taken.append(Rect(x: free.x - gap, y: free.y, width: free.width + 2 * gap, height: 1))
        break
      }
    }
  }
}
