import ClusterView
import Raft
import TerminalUI

/// Places the nodes' boxes: in a ring, or grouped by side while the network is partitioned.
struct ClusterGeometry {
  private(set) var boxes: [NodeID: Rect] = [:]
  /// The area of each side of a partition. A vertical line separates adjacent sides.
  private(set) var sides: [Rect] = []

  static let boxHeight: Int = 3
  private static let boxWidths: [Int] = [13, 11]

  /// Lays out the boxes, or returns nil if they don't fit in `room`.
  init?(_ view: ClusterView, in room: Rect) {
    for width in Self.boxWidths {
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
      let gap: Int = count == 2 && nodes.count == 3 ? room.width - 2 * width - 2 : (room.width - count * width) / (count + 1)
      let left: Int = room.x + (room.width - count * width - (count - 1) * gap) / 2
      return (0..<count).map { Point(x: left + $0 * (width + gap), y: y) }
    }
    let middle: Int = room.y + (room.height - Self.boxHeight) / 2
    let hasFlanks: Bool = nodes.count > top + bottom
    var origins: [Point] = band(top, y: nodes.count == 1 ? middle : room.y)
    if hasFlanks { origins.append(Point(x: room.maxX - width, y: middle)) }
    origins += band(bottom, y: room.maxY - Self.boxHeight).reversed()
    if hasFlanks { origins.append(Point(x: room.x, y: middle)) }
    for (node, origin) in zip(nodes, origins) { boxes[node] = Rect(x: origin.x, y: origin.y, width: width, height: Self.boxHeight) }
    return true
  }

  /// Gives each side of the partition a vertical strip, and returns whether they fit. Boxes alternate between the left and right edges of a
  /// strip, which leaves room for message labels.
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

  /// The point at a fraction of the way from one node to another.
  func point(from: NodeID, to: NodeID, fraction: Double) -> Point? {
    guard let start = boxes[from], let end = boxes[to] else { return nil }
    return Point(x: start.x + start.width / 2, y: start.y + 1).moved(to: Point(x: end.x + end.width / 2, y: end.y + 1), by: fraction)
  }
}

extension Point {
  func moved(to target: Point, by fraction: Double) -> Point {
    Point(x: x + Int((Double(target.x - x) * fraction).rounded()), y: y + Int((Double(target.y - y) * fraction).rounded()))
  }
}

/// Finds free places for one-line labels, so that none covers another.
struct LabelPlacer {
  private let room: Rect
  /// The occupied column ranges in each row.
  private var taken: [[Range<Int>]]

  init(room: Rect) {
    self.room = room
    taken = Array(repeating: [], count: room.height)
  }

  mutating func reserve(_ rect: Rect) {
    let area: Rect = rect.intersection(room)
    guard !area.isEmpty else { return }
    for y in area.y..<area.maxY { taken[y - room.y].append(area.x..<area.maxX) }
  }

  /// Reserves and returns the free space nearest to `target`, or returns nil if the label doesn't fit anywhere.
  mutating func place(width: Int, near target: Point, within side: Rect?) -> Rect? {
    let area: Rect = side ?? room
    var best: (cost: Int, rect: Rect)?
    let wanted: Int = target.x - width / 2
    for (row, ranges) in taken.enumerated() {
      for x in [min(max(wanted, area.x), area.maxX - width)] + ranges.flatMap({ [$0.upperBound + 1, $0.lowerBound - 1 - width] }) {
        guard x >= area.x, x + width <= area.maxX, !ranges.contains(where: { $0.overlaps(x - 1..<x + width + 1) }) else { continue }
        let cost: Int = abs(x - wanted) + 3 * abs(room.y + row - target.y)
        if cost < best?.cost ?? .max { best = (cost, Rect(x: x, y: room.y + row, width: width, height: 1)) }
      }
    }
    if let best { reserve(best.rect) }
    return best?.rect
  }
}
