import ClusterView
import Raft
import TerminalUI

// How the columns of a playing run share the board's width.
extension ShownColumns {
  private var usedWidth: Int { places.reduce(0) { $0 + $1.width } }

  func width(of column: WaveColumn, _ story: WaveStory, _ style: WaveStyle) -> Int {
    let shape = ColumnShape(column, notes: story.traffic.notes, style)
    let room = style.width + 1
    let usual = room / WaveLayout.usualCount
    // What the receiver will do is not known yet, and without a line of its own it needs room on the row.
    let lacksSpareLine = style.nodesWithSpareLine.isEmpty && column.fans.first?.isReply == true && column.delay == nil
    let widthForDeed = lacksSpareLine ? shape.fans[0].wiresWidth + "commits ".count : 0
    return min(max(usual, shape.widthLegible, widthForDeed), room)
  }

  /// Removes the columns that say least until the newest fits. So a long film keeps its cause and its outcome, and loses its middle.
  mutating func makeRoom(for story: WaveStory, width: Int) {
    var worths = places.dropLast().map { story.worth(of: $0.column) }
    if let last = worths.indices.last { worths[last] = max(worths[last], .cause) }
    // A commit notice must not push out a proposal or an outcome.
    if places.last?.fans.first?.isCommitNotice == true { worths.append(.recent) }
    while usedWidth > width, let least = worths.min(), let position = worths.firstIndex(of: least) {
      worths.remove(at: position)
      let place = places.remove(at: position)
      skipped.formUnion(place.numbers)
      if position < places.count { places[position].column?.followsGap = position > 0 }
    }
  }

  mutating func fillSpareRoom(with column: WaveColumn, _ story: WaveStory, _ style: WaveStyle) {
    guard position(of: column) == nil else { return }
    let aside = WaveColumn(fans: column.fans, rank: .aside)
    let width = min(width(of: aside, story, style), style.width + 1 - usedWidth)
    guard width >= ColumnShape(aside, notes: story.traffic.notes, style).widthMin else { return }
    places.append(Place(column: aside, width: width))
  }
}
