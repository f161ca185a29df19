import RaftExplanation
import TerminalUI

/// The way of a message in a diagram, in dots: from where it was sent over how far it has come to where it arrives.
struct DiagramLine: Hashable, Sendable {
  let start: Point
  /// How far it has come, or where it was lost.
  let middle: Point
  let end: Point
  /// Whether the rest of its way lies before it.
  let goesOn: Bool

  /// - Parameter travelled: how much of its way a message has gone that is seen to travel, from 0 to 1.
  init?(_ message: TimedMessage, _ lanes: DiagramLanes, _ axis: DiagramAxis, travelled: Double? = nil) {
    let (from, to) = (lanes.virtualRow(of: message.item.sender), lanes.virtualRow(of: message.item.message.to))
    guard from != to else { return nil }
    let isDown = to > from
    let (columns, rows) = (StrokeField.columnsInCell, StrokeField.rowsInCell)
    // Lines begin and end at the edges of the lanes, so that the lanes stay whole.
    start = Point(x: axis.start(of: message) * columns + 1, y: isDown ? (from + 1) * rows : from * rows - 1)
    end = Point(x: max(axis.end(of: message) * columns, axis.start(of: message) * columns + 1), y: isDown ? to * rows - 1 : (to + 1) * rows)
    switch message.fate {
    case .arrived, .lost(_, _, .receiverDown):
      middle = end
      goesOn = false
    case .lost:
      middle = Self.point(from: start, to: end, part: 0.6)
      goesOn = false
    case .onItsWay(let place, _):
      let now = Double(axis.now * columns - start.x) / Double(max(end.x - start.x, 1))
      middle = Self.point(from: start, to: end, part: travelled ?? min(max(now, 0.15), 0.85))
      goesOn = place != nil || travelled != nil
    }
  }

  /// The cell of the middle.
  var middleCell: Point { Point(x: middle.x / StrokeField.columnsInCell, y: middle.y / StrokeField.rowsInCell) }

  private static func point(from start: Point, to end: Point, part: Double) -> Point {
    Point(
      x: start.x + Int((Double(end.x - start.x) * part).rounded()), y: start.y + Int((Double(end.y - start.y) * part).rounded()))
  }
}
