import ClusterView
import Raft
import TerminalUI

/// The place of everything in the logs on a lesson's stage. Offsets count from the left end of a row.
struct StageLogsLayout {
  let rows: NodeRows
  let grid: LogGrid
  /// The offset of the columns for the next and match indexes. Nil if those go under each log, or are not shown.
  let progressOffset: Int?
  /// The lines that describe a membership change. Empty if there is none, or no room.
  let note: [StyledText]
  let noteArea: Rect

  init(_ view: ClusterView, _ stage: StageLook, highlights: Set<Highlight>, in room: Rect, glyphs: GlyphSet) {
    var free = room
    // A lesson's text explains a membership change in its own words.
    let membership = stage.isLesson ? nil : view.membership
    let lines = membership.map { glyphs.show(StyledText($0, .milestone)).wrapped(toColumns: max(room.width - 2, 1)) } ?? []
    note = view.nodes.count + lines.count < room.height ? lines : []
    noteArea = free.takeBottom(note.count).columns(1)
    let rows = NodeRows(view.nodes, in: free, reservesLineBelow: stage.showsProgress)
    self.rows = rows

    let hasProgressColumns = stage.showsProgress && rows.step == 1 && view.leader != nil
    // At least one column stays free for the pointer after a highlighted block.
    let reserved = hasProgressColumns ? NodeView.Progress.title.count : 1
    progressOffset = hasProgressColumns ? room.width - reserved : nil
    let width = rows.contentWidth - reserved
    let fitted = LogColumns(view, .stage(stage, highlights: highlights), width: width, glyphs: glyphs)
    grid = LogGrid(fitted.columns, startingAt: rows.nameWidth)
  }

  func place(_ progress: NodeView.Progress, of row: Rect) -> (text: String, rect: Rect) {
    // Skip the leading space, where a pointer may be.
    if let progressOffset { return (String(progress.tableRow.dropFirst()), row.columns(progressOffset + 1)) }
    let below = Rect(x: row.x, y: row.y + 1, width: row.width, height: 1)
    return ("└ " + progress.phrase, below.columns(rows.nameWidth - 2))
  }
}
