import ClusterView
import TerminalUI

/// The straight line on which messages travel from one box to another. It runs beside the line between the boxes' centres, so that the
/// opposite direction has a lane of its own.
struct TokenLane {
  /// The line's cells that are not part of any box, from the sender to the receiver.
  let points: [Point]
  /// The distance from the sender to the receiver. Rows count double, because a cell is twice as high as it is wide.
  private let direction: Point
  private let obstacles: [Rect]
  private let room: Rect
  /// The sender and the cells that touch it.
  private let senderArea: Rect

  private static let arrows: [[String]] = [["↖", "↑", "↗"], ["←", "", "→"], ["↙", "↓", "↘"]]

  init?(_ link: NodeLink, _ geometry: ClusterGeometry, in room: Rect) {
    guard let from = geometry.slots.rects[link.from], let to = geometry.slots.rects[link.to], from != to else { return nil }
    let offset = Point(x: to.x - from.x, y: to.y - from.y)
    direction = Point(x: offset.x, y: 2 * offset.y)
    obstacles = geometry.obstacles
    let sender = geometry.boxes[link.from] ?? from
    senderArea = Rect(x: sender.x - 1, y: sender.y - 1, width: sender.width + 2, height: sender.height + 2)
    // A token between two nodes on one side of a partition must not overlap the wall.
    let sharedSide = geometry.slots.sides.first { $0.contains(from.origin) && $0.contains(to.origin) }
    self.room = sharedSide ?? room

    // Keep to the right of the centre line. Only a box is high enough for two horizontal lanes.
    let length = Double(direction.x * direction.x + direction.y * direction.y).squareRoot()
    let sideways = geometry.shape == .box ? 2 : 1
    var start = Point(x: from.x + from.width / 2, y: from.y)
    start.x -= Int((Double(sideways * direction.y) / length).rounded())
    if geometry.shape == .box { start.y += 1 + Int((Double(direction.x) / length).rounded()) }
    points = Self.line(from: start, by: offset).filter { point in
      room.contains(point) && !geometry.obstacles.contains { $0.contains(point) }
    }
  }

  private static func line(from start: Point, by offset: Point) -> [Point] {
    let count = max(abs(offset.x), abs(offset.y))
    return (0...count).map { step in
      let share = Double(step) / Double(count)
      return Point(x: start.x + Int((Double(offset.x) * share).rounded()), y: start.y + Int((Double(offset.y) * share).rounded()))
    }
  }

  /// The direction, rounded to a multiple of 45 degrees. The tangent of half that angle is about 5/12.
  private var heading: Point {
    let isVertical = 12 * abs(direction.x) < 5 * abs(direction.y)
    let isHorizontal = 12 * abs(direction.y) < 5 * abs(direction.x)
    return Point(x: isVertical ? 0 : direction.x.signum(), y: isHorizontal ? 0 : direction.y.signum())
  }

  var arrow: String { Self.arrows[heading.y + 1][heading.x + 1] }
  var pointsLeft: Bool { heading.x < 0 }

  /// The points for a dotted line: no two are side by side.
  var spacedPoints: [Point] {
    var spaced: [Point] = []
    for point in points {
      if let last = spaced.last, last.y == point.y, abs(point.x - last.x) < 2 { continue }
      spaced.append(point)
    }
    return spaced
  }

  /// A measure of how far along the lane a rectangle's centre is.
  func distance(of rect: Rect) -> Int { (2 * rect.x + rect.width) * direction.x + 4 * rect.y * direction.y }

  func distance(of point: Point) -> Int { distance(of: Rect(x: point.x, y: point.y, width: 1, height: 1)) }

  /// How far along `stops` a token must be so as not to touch its sender, as a share. 0 if no stop is that far.
  func clearance(among stops: [Rect]) -> Double {
    let position = stops.firstIndex { $0.intersection(senderArea).isEmpty } ?? 0
    return Double(position) / Double(max(stops.count - 1, 1))
  }

  /// The places for a token of this width, in order. Each is at the line, and touches no node.
  func stops(width: Int) -> [Rect] {
    let onLine = stops(width: width, at: points)
    guard onLine.isEmpty, width == 1, direction.y == 0 else { return onLine }
    // Between close neighbours in one row, a bare arrow goes in the next row towards the middle.
    let inward = points.map { Point(x: $0.x, y: $0.y == room.y ? $0.y + 1 : $0.y - 1) }
    return stops(width: width, at: inward.filter(room.contains))
  }

  private func stops(width: Int, at points: [Point]) -> [Rect] {
    var stops: [Rect] = []
    for point in points {
      var left = room.x
      var right = room.maxX
      for obstacle in obstacles where (obstacle.y..<obstacle.maxY).contains(point.y) {
        if obstacle.x < point.x { left = max(left, obstacle.maxX + 1) } else { right = min(right, obstacle.x - 1) }
      }
      guard right - left >= width else { continue }
      let stop = Rect(x: min(max(point.x - width / 2, left), right - width), y: point.y, width: width, height: 1)
      if stops.last.map({ distance(of: $0) < distance(of: stop) }) ?? true { stops.append(stop) }
    }
    return stops
  }
}
