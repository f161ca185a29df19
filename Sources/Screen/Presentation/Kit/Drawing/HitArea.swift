import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// A clickable area in the most recently drawn frame.
struct HitArea: Hashable, Sendable {
  /// The component that drew the area.
  enum Owner: Hashable, Sendable {
    case main
    case pane(Pane)
    /// An overlay, by its position in the stack. The bottom one is 0.
    case top(Int)
    case view(ViewSlot)
  }

  enum Target: Hashable, Sendable {
    case node(NodeID)
    /// A cell in a node's log.
    case cell(NodeID, LogIndex)
    case event(Int)
    /// The timeline, which can also be dragged. The array holds the event number for each terminal column.
    case timeline([Int])
    case pane(Pane)
    case action(Action)
    /// Clicking has the same effect as pressing this key.
    case key(KeyEvent)
    /// The area outside the open overlay.
    case beside
    case message(MessageNumber)
    /// A write that is waiting for a slow disk.
    case write(NodeID, position: Int)
    /// A row of a list.
    case choice(Int)
    /// One direction of a link in the link matrix.
    case link(row: Int, column: Int)
    /// Absorbs the click, so that it doesn't reach what is underneath.
    case nothing
  }

  var rect: Rect
  var target: Target
  var owner = Owner.main
}

extension HitArea.Target {
  init(_ element: PictureElement) {
    switch element {
    case .node(let node): self = .node(node)
    case .cell(let node, let index): self = .cell(node, index)
    case .event(let number): self = .event(number)
    case .message(let number): self = .message(number)
    case .write(let node, let position): self = .write(node, position: position)
    }
  }
}

extension KeyActionHint {
  /// Returns a clickable area for each key name in this hint, given that the hint is drawn at `place`. The last key's area also covers
  /// the hint's label.
  func hits(in place: Rect) -> [HitArea] {
    var hits: [HitArea] = []
    var column = 0
    for (position, key) in keys.enumerated() {
      let isLast = position == keys.count - 1
      let width = isLast ? place.width - column : key.map { KeyName.text($0).columns } ?? 0
      if let key { hits.append(HitArea(rect: place.columns(column, count: width), target: .key(key))) }
      column += width + 1
    }
    return hits
  }
}
