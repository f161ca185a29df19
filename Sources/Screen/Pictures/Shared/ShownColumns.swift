import ClusterView
import TerminalUI

/// The columns that a board has drawn. While a run plays, each keeps its width and its arrows, and new ones join on the right.
package struct ShownColumns: Sendable {
  struct Place: Sendable {
    /// Nil where columns are left out.
    var column: WaveColumn?
    let width: Int
    var fans: [Fan] { column?.fans ?? [] }
  }

  var places: [Place]
  let area: Rect
  var event: Int
  /// The messages in flight that get no column, because they are repeats or because theirs has left.
  var skipped: Set<Int> = []
}
