import ClusterView
import Raft
import TerminalUI

/// Chooses the largest shape of node that leaves room for messages, and places the nodes.
struct ClusterGeometry {
  /// The raw value is the height.
  enum Shape: Int {
    case label = 1
    case labelOverTimer = 2
    case box = 3
  }

  let shape: Shape
  let slots: NodeSlots
  /// The area that each node covers. A box fills its slot, and a label is as wide as its text.
  private(set) var boxes: [NodeID: Rect]
  private(set) var labels: [NodeID: StyledText] = [:]
  /// The parts of the picture that nothing else may cover: the nodes, and the captions of a partition's sides.
  private(set) var obstacles: [Rect] = []

  /// The shapes and the widths of their slots, largest first, each with the smallest area in which it is used.
  private static let choices: [(shape: Shape, width: Int, room: Size)] = [
    (.box, 17, Size(width: 80, height: 22)),
    (.box, 13, Size(width: 56, height: 14)),
    (.box, 11, Size(width: 0, height: 11)),
    (.labelOverTimer, 11, Size(width: 0, height: 12)),
    (.label, 19, Size(width: 70, height: 0)),
    (.label, 11, Size(width: 0, height: 0)),
    (.label, 9, Size(width: 0, height: 0)),
    (.label, 6, Size(width: 0, height: 0)),
  ]
  /// A lesson's stage prefers long links to boxes.
  private static let stageRoomForBoxes = Size(width: 56, height: 17)

  /// Returns nil if the nodes don't fit in `room`.
  init?(_ view: ClusterView, _ look: ClusterLook, in room: Rect, glyphs: GlyphSet) {
    guard let choice = Self.largestFit(view, look, in: room) else { return nil }
    shape = choice.shape
    slots = choice.slots
    boxes = slots.rects
    if shape != .box { fitLabels(view.nodes, look, glyphs) }
    obstacles = boxes.values + slots.sides.map { $0.row(0) }
  }

  private static func largestFit(_ view: ClusterView, _ look: ClusterLook, in room: Rect) -> (shape: Shape, slots: NodeSlots)? {
    let deciding = look.roomForShapes(in: room.size)
    let allowsBoxes = !look.isOnStage || deciding.holds(stageRoomForBoxes)
    for (shape, width, needed) in choices where deciding.holds(needed) {
      if shape == .box && !allowsBoxes { continue }
      if shape == .labelOverTimer && !look.showsTimers { continue }
      if let slots = NodeSlots(view, size: Size(width: width, height: shape.rawValue), in: room) { return (shape, slots) }
    }
    return nil
  }

  private mutating func fitLabels(_ nodes: [NodeView], _ look: ClusterLook, _ glyphs: GlyphSet) {
    let spans = nodes.map { slots.span(of: $0.id) }
    // All timers have the same width, so that their bars can be compared.
    let narrowest = spans.map { $0.width }.min() ?? 0
    let timerWidth = shape == .label && look.showsTimers ? NodeDrawing.timerWidth(inLabelOf: narrowest) : 0
    for (node, span) in zip(nodes, spans) {
      guard let slot = slots.rects[node.id] else { continue }
      let label = NodeDrawing(node: node, look: look).label(width: span.width, timerWidth: timerWidth, glyphs)
      let hasTimerRow = shape == .labelOverTimer && node.timer != nil
      let width = max(label.columns, hasTimerRow ? NodeDrawing.timerWidth : 0)
      let centred = slot.x + slot.width / 2 - width / 2
      let x = max(min(centred, span.maxX - width), span.x)
      labels[node.id] = label
      boxes[node.id] = Rect(x: x, y: slot.y, width: width, height: hasTimerRow ? 2 : 1)
    }
  }
}
