import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// What a click on a part of the last frame means.
struct Hit: Hashable, Sendable {
  /// Who has drawn there.
  enum Owner: Hashable, Sendable {
    /// The main screen itself.
    case main
    /// A pane.
    case pane(Pane)
    /// What lies on top, counted from the lowest.
    case top(Int)
  }

  /// The thing that was drawn there.
  enum Target: Hashable, Sendable {
    case node(NodeID)
    /// What a node holds at an index.
    case cell(NodeID, LogIndex)
    case event(Int)
    /// The line of the run: the event of each column. It can be dragged along.
    case timeline([Int])
    case pane(Pane)
    case action(Action)
    /// The same as pressing a key.
    case key(KeyEvent)
    /// What is left of the screen beside what lies on top.
    case beside
    case message(MessageNumber)
    /// A write that is waiting for a slow disk.
    case write(NodeID, position: Int)
    /// A row of a list.
    case choice(Int)
    /// A direction of a link in the link matrix.
    case link(row: Int, column: Int)
    /// Nothing, though something lies below.
    case nothing
  }

  var rect: Rect
  var target: Target
  var owner = Owner.main
}

extension OfferHint {
  /// Where clicks press which key, for a hint that is drawn in a place. What it says belongs to its last key.
  func hits(in place: Rect) -> [Hit] {
    var hits: [Hit] = []
    var column = 0
    for (position, key) in keys.enumerated() {
      let isLast = position == keys.count - 1
      let width = isLast ? place.width - column : key.map { KeyName.text($0).columns } ?? 0
      if let key { hits.append(Hit(rect: place.columns(column, count: width), target: .key(key))) }
      column += width + 1
    }
    return hits
  }
}
