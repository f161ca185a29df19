import ClusterView
import Raft
import TerminalUI

/// The widths in a table of votes. A line has a title, a label, one mark per node, and a result.
struct VoteColumns {
  /// The width of the title and the space after it.
  let titleWidth: Int
  /// The width of the title and the label together.
  let labelWidth: Int
  let nodeWidth: Int

  /// The width of the count or outcome at the end of a line.
  static let resultWidth: Int = 7
  /// A node's column with room for a name like `S1`, and one with room for the digit only.
  private static let namedNodeWidth: Int = 3
  private static let numberedNodeWidth: Int = 2
  /// The nodes' columns are narrowed before the labels get less than this.
  private static let labelWidthMin: Int = 15

  init(_ tallies: [VoteTally], nodeCount: Int, width: Int) {
    let longestTitle = tallies.map { $0.title.count }.max() ?? 0
    let longestLabel = tallies.flatMap { $0.options }.map { $0.label.columns }.max() ?? 0
    let wanted = longestTitle + 1 + longestLabel + 1
    let free = width - Self.resultWidth

    let hasRoomForNames = free - Self.namedNodeWidth * nodeCount >= min(wanted, Self.labelWidthMin)
    nodeWidth = hasRoomForNames ? Self.namedNodeWidth : Self.numberedNodeWidth
    labelWidth = max(min(wanted, free - nodeWidth * nodeCount), 0)
    titleWidth = longestTitle + 1
  }

  var showsNames: Bool { nodeWidth >= Self.namedNodeWidth }
}
