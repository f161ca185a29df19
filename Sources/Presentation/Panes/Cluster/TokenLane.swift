import ClusterView
import TerminalUI

/// The straight line on which messages travel from one box to another. It runs beside the line between the boxes' centres, so that the
/// opposite direction has a lane of its own.
struct TokenLane {
  /// The line's cells that are not part of any box, from the sender to the receiver.
  let points: [Point]
  let arrow: String
  /// The distance from the sender to the receiver. Rows count double, because a cell is twice as high as it is wide.
  private let direction: Point
  private let obstacles: [Rect]
  private let room: Rect

  init?(_ link: NodeLink, _ geometry: ClusterGeometry, in room: Rect) {
    guard let from = geometry.boxes[link.from], let to = geometry.boxes[link.to], from != to else { return nil }
    let (dx, dy): (Int, Int) = (to.x - from.x, 2 * (to.y - from.y))
    let length: Double = Double(dx * dx + dy * dy).squareRoot()
    let start = Point(
      x: from.x + from.width / 2 - Int((Double(2 * dy) / length).rounded()), y: from.y + 1 + Int((Double(dx) / length).rounded()))
    let (count, obstacles): (Int, [Rect]) = (max(abs(dx), abs(dy) / 2), geometry.obstacles)
    points = (0...count).map { step in
      let part: Double = Double(step) / Double(count)
      return Point(x: start.x + Int((Double(dx) * part).rounded()), y: start.y + Int((Double(dy / 2) * part).rounded()))
    }
    .filter { point in room.contains(point) && !obstacles.contains { $0.contains(point) } }
    (direction, self.obstacles, self.room) = (Point(x: dx, y: dy), obstacles, room)
    // Round the direction to the nearest multiple of 45 degrees.
    let (right, down): (Int, Int) = (12 * abs(dx) < 5 * abs(dy) ? 0 : dx.signum(), 12 * abs(dy) < 5 * abs(dx) ? 0 : dy.signum())
    arrow = [["↖", "↑", "↗"], ["←", "", "→"], ["↙", "↓", "↘"]][down + 1][right + 1]
  }

  var pointsLeft: Bool { ["↖", "←", "↙"].contains(arrow) }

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

  /// The places for a token of this width, in order. Each touches the line, and covers no box.
  func stops(width: Int) -> [Rect] {
    var stops: [Rect] = []
    for point in points {
      var (left, right): (Int, Int) = (room.x, room.maxX)
      for obstacle in obstacles where (obstacle.y..<obstacle.maxY).contains(point.y) {
        if obstacle.x < point.x { left = max(left, obstacle.maxX) } else { right = min(right, obstacle.x) }
      }
      guard right - left >= width else { continue }
      let stop = Rect(x: min(max(point.x - width / 2, left), right - width), y: point.y, width: width, height: 1)
      if stops.last.map({ distance(of: $0) < distance(of: stop) }) ?? true { stops.append(stop) }
    }
    return stops
  }
}
