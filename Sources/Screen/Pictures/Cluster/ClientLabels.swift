import ClusterView
import Raft
import TerminalUI

/// Places each client beside its node, on the side that faces away from the other nodes if there is room.
enum ClientLabels {
  private static let valueWidthMax: Int = 10

  static func labels(_ nodes: [NodeView], _ geometry: ClusterGeometry, in room: Rect, glyphs: GlyphSet) -> [LinkLabels.Label] {
    var labels: [LinkLabels.Label] = []
    for node in nodes {
      guard let client = node.client, let box = geometry.boxes[node.id] else { continue }
      let area = geometry.slots.side(of: node.id) ?? room
      let taken = geometry.obstacles + labels.map { $0.rect }
      for text in forms(of: client, glyphs) {
        let places = box.placesBeside(width: text.columns, in: area).filter { place in
          taken.allSatisfy { $0.intersection(place).isEmpty }
        }
        guard let place = places.max(by: { remoteness(of: $0, in: area) < remoteness(of: $1, in: area) }) else { continue }
        labels.append(LinkLabels.Label(text: text, rect: place, trail: []))
        break
      }
    }
    return labels
  }

  /// The ways to write a client, longest first.
  private static func forms(of client: ClientView, _ glyphs: GlyphSet) -> [StyledText] {
    let value = glyphs.show(client.label).cut(toColumns: valueWidthMax, ellipsis: glyphs.ellipsis)
    var ending = ""
    var role = StyleRole.text
    if client.state != .waiting {
      ending = client.state == .answered ? " " + glyphs.tick : " lost"
      role = client.state == .answered ? .committedFast : .fault
    }
    return [" client: \(value)\(ending) ", "client \(value)\(ending)", "client"].map { StyledText($0, role, [.bold, .reverse]) }
  }

  /// The square of the distance from the centre, as a share of the area's size in thousandths.
  private static func remoteness(of place: Rect, in area: Rect) -> Int {
    let across = (2 * (place.x - area.x) + place.width - area.width) * 1000 / max(area.width, 1)
    let down = (2 * (place.y - area.y) + place.height - area.height) * 1000 / max(area.height, 1)
    return across * across + down * down
  }
}

extension Rect {
  /// The rows of this width that touch the rectangle and lie within `room`: above it, below it, to its right, and to its left.
  func placesBeside(width: Int, in room: Rect) -> [Rect] {
    let centred = max(min(x + (self.width - width) / 2, room.maxX - width), room.x)
    let middle = y + (height - 1) / 2
    let origins = [
      Point(x: centred, y: y - 1), Point(x: centred, y: maxY), Point(x: maxX + 1, y: middle), Point(x: x - width - 1, y: middle),
    ]
    return origins.map { Rect(x: $0.x, y: $0.y, width: width, height: 1) }.filter { room.intersection($0) == $0 }
  }
}
