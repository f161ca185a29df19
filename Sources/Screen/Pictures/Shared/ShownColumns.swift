import ClusterView
import TerminalUI

/// The columns that a board has drawn. While a run plays, each keeps its width, new ones join on the right, and the oldest leave.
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
  /// The messages whose column has left before they arrived.
  var departed: Set<Int> = []
}
