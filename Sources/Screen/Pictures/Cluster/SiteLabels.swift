import ClusterView
import Raft
import TerminalUI

/// Writes the name of each node's site beside the node, wherever there is room.
enum SiteLabels {
  /// A name is cut to the first of these widths at which it fits.
  private static let widths: [Int] = [24, 14, 10]
  private static let gap: Int = 2

  static func draw(_ nodes: [NodeView], _ geometry: ClusterGeometry, in room: Rect, on canvas: inout PictureCanvas) {
    let glyphs = canvas.glyphs
    var taken = geometry.obstacles
    for node in nodes {
      guard let name = node.site, let box = geometry.boxes[node.id] else { continue }
      for width in widths {
        let text = glyphs.show(name).cut(toColumns: width, ellipsis: glyphs.ellipsis)
        let free = places(width: text.columns, beside: box, in: room).first { place in
          room.intersection(place) == place && taken.allSatisfy { $0.intersection(place).isEmpty }
        }
        guard let free else { continue }
        canvas.buffer.write(StyledText(text), row: 0, in: free)
        taken.append(Rect(x: free.x - gap, y: free.y, width: free.width + 2 * gap, height: 1))
        break
      }
    }
  }

  /// Above the node, below it, to its right, and to its left.
  private static func places(width: Int, beside box: Rect, in room: Rect) -> [Rect] {
    let centred = max(min(box.x + (box.width - width) / 2, room.maxX - width), room.x)
    let middle = box.y + (box.height - 1) / 2
    let origins = [
      Point(x: centred, y: box.y - 1), Point(x: centred, y: box.maxY), Point(x: box.maxX + 1, y: middle),
      Point(x: box.x - width - 1, y: middle),
    ]
    return origins.map { Rect(x: $0.x, y: $0.y, width: width, height: 1) }
  }
}
