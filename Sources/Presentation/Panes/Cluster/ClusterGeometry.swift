import ClusterView
import Raft
import TerminalUI

/// Places the nodes' boxes: in a ring, or grouped by side while the network is partitioned.
struct ClusterGeometry {
  private(set) var boxes: [NodeID: Rect] = [:]
  /// The area of each side of a partition. A vertical line separates adjacent sides.
  private(set) var sides: [Rect] = []

  static let boxHeight: Int = 3
  /// The widths of a box, each with the smallest area in which it leaves enough room for messages.
  private static let boxWidths: [(width: Int, room: Size)] = [
    (17, Size(width: 80, height: 22)), (13, Size(width: 56, height: 14)), (11, Size(width: 0, height: 0)),
  ]

  /// Lays out the boxes, or returns nil if they don't fit in `room`.
  init?(_ view: ClusterView, in room: Rect) {
    for (width, needed) in Self.boxWidths where room.size.holds(needed) {
      let fits: Bool =
        view.network.sides.isEmpty ? placeRing(view.nodes.map { $0.id }, width, in: room) : placeSides(view.network.sides, width, in: room)
      if fits { return }
    }
    return nil
  }

  /// Places the boxes clockwise: a row at the top, one box on the right, a row at the bottom and one box on the left. Returns whether they
  /// fit.
  private mutating func placeRing(_ nodes: [NodeID], _ width: Int, in room: Rect) -> Bool {
    let bands: [Int: (top: Int, bottom: Int)] = [
      1: (1, 0), 2: (1, 1), 3: (1, 2), 4: (1, 1), 5: (1, 2), 6: (2, 2), 7: (2, 3), 8: (3, 3), 9: (3, 4), 10: (4, 4),
    ]
    guard let (top, bottom) = bands[nodes.count], max(bottom, 3) * width <= room.width, 3 * Self.boxHeight <= room.height else {
      return false
    }
    func band(_ count: Int, y: Int) -> [Point] {
      let free: Int = room.width - count * width
      // Keep two boxes far apart, so that the messages between them have some way to go.
      let gap: Int = count != 2 ? free / (count + 1) : nodes.count == 3 ? free - 2 : free * 2 / 3
      let left: Int = room.x + (room.width - count * width - (count - 1) * gap) / 2
      return (0..<count).map { Point(x: left + $0 * (width + gap), y: y) }
    }
    let middle: Int = room.y + (room.height - Self.boxHeight) * (nodes.count == 5 && room.height >= 14 ? 4 : 5) / 10
    let hasFlanks: Bool = nodes.count > top + bottom
    var origins: [Point] = band(top, y: nodes.count == 1 ? middle : room.y)
    if hasFlanks { origins.append(Point(x: room.maxX - width, y: middle)) }
    origins += band(bottom, y: room.maxY - Self.boxHeight).reversed()
    if hasFlanks { origins.append(Point(x: room.x, y: middle)) }
    for (node, origin) in zip(nodes, origins) { boxes[node] = Rect(x: origin.x, y: origin.y, width: width, height: Self.boxHeight) }
    return true
  }

  /// Gives each side of the partition a vertical strip, and returns whether they fit. Boxes alternate between the left and right edges of a
  /// strip, which leaves room for messages.
  private mutating func placeSides(_ groups: [NetworkView.Side], _ width: Int, in room: Rect) -> Bool {
    let rowLimit: Int = (room.height - 1) / Self.boxHeight
    guard rowLimit > 0 else { return false }
    let columnCounts: [Int] = groups.map { ($0.nodes.count + rowLimit - 1) / rowLimit }
    let spare: Int = room.width - columnCounts.reduce(0, +) * width - (groups.count - 1)
    guard spare >= 0 else { return false }
    let total: Int = groups.reduce(0) { $0 + $1.nodes.count * $1.nodes.count }
    sides = room.splitColumns(
      zip(groups, columnCounts).map { .exactly($1 * width + spare * $0.nodes.count * $0.nodes.count / total) }, gap: 1)
    for (group, (strip, columnCount)) in zip(groups, zip(sides, columnCounts)) {
      let rowCount: Int = (group.nodes.count + columnCount - 1) / columnCount
      let slack: Int = strip.height - 1 - Self.boxHeight
      for (position, node) in group.nodes.enumerated() {
        let (row, column): (Int, Int) = position.quotientAndRemainder(dividingBy: columnCount)
        let free: Int = strip.width - width
        let x: Int = columnCount > 1 ? free * column / (columnCount - 1) : rowCount == 1 ? free / 2 : free * (row % 2)
        let y: Int = rowCount == 1 ? slack / 2 : slack * row / (rowCount - 1)
        boxes[node] = Rect(x: strip.x + x, y: strip.y + 1 + y, width: width, height: Self.boxHeight)
      }
    }
    return true
  }

  /// The area of the partition side that contains the node, or nil if there is no partition.
  func side(of node: NodeID) -> Rect? { boxes[node].flatMap { box in sides.first { $0.contains(box.origin) } } }

  /// The parts of the picture that nothing else may cover: the boxes, and the captions of a partition's sides.
  var obstacles: [Rect] { boxes.values + sides.map { $0.row(0) } }
}
