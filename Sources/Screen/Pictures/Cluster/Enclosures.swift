import Raft
import TerminalUI

/// Frames that separate the sides of a partition without moving any node. The largest side needs none.
struct Enclosures {
  private(set) var rects: [Rect] = []

  /// The distances of a frame from its nodes, best first. A wide margin leaves room for the messages that stop at the wall.
  private static let margins: [Size] = [
    Size(width: 6, height: 2), Size(width: 3, height: 2), Size(width: 3, height: 1), Size(width: 1, height: 1),
  ]

  /// Returns nil if some frame would take in a node of another side.
  init?(around groups: [[NodeID]], _ slots: [NodeID: Rect], in room: Rect) {
    let largest = groups.last { $0.count == groups.map { $0.count }.max() }
    for group in groups where group != largest {
      guard let core = Self.union(group.compactMap { slots[$0] }) else { return nil }
      let obstacles = slots.filter { !group.contains($0.key) }.map { $0.value } + rects
      let isFree: (Rect) -> Bool = { frame in obstacles.allSatisfy { $0.intersection(frame).isEmpty } }
      guard let frame = Self.margins.map({ Self.grown(core, by: $0) }).first(where: isFree) else { return nil }
      rects.append(Self.opened(frame, to: Self.grown(room, by: Size(width: 1, height: 1)), while: isFree))
    }
  }

  /// Moves each edge of a frame out of the picture if it can, which leaves the shortest wall.
  private static func opened(_ frame: Rect, to outside: Rect, while isFree: (Rect) -> Bool) -> Rect {
    let outerPoints = [
      Point(x: frame.x, y: outside.y), Point(x: frame.x, y: outside.maxY - 1), Point(x: outside.x, y: frame.y),
      Point(x: outside.maxX - 1, y: frame.y),
    ]
    var frame = frame
    for point in outerPoints {
      if let wider = union([frame, Rect(x: point.x, y: point.y, width: 1, height: 1)]), isFree(wider) { frame = wider }
    }
    return frame
  }

  private static func grown(_ rect: Rect, by margin: Size) -> Rect {
    Rect(x: rect.x - margin.width, y: rect.y - margin.height, width: rect.width + 2 * margin.width, height: rect.height + 2 * margin.height)
  }

  private static func union(_ rects: [Rect]) -> Rect? {
    guard let left = rects.map({ $0.x }).min(), let top = rects.map({ $0.y }).min() else { return nil }
    let right = rects.reduce(left) { max($0, $1.maxX) }
    let bottom = rects.reduce(top) { max($0, $1.maxY) }
    return Rect(x: left, y: top, width: right - left, height: bottom - top)
  }
}
