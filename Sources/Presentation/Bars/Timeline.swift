import RaftSession
import RaftSimulation
import TerminalUI

/// The run as a line with its milestones and the cursor; below it the other branches.
struct Timeline {
  private let run: Run
  private let keys: KeyMap
  /// Whether what lies ahead is not told: a lesson asks for it.
  private let hidesFuture: Bool
  /// Asked for once: each of thousands of milestones needs it.
  private let eventCount: Int

  init(run: Run, keys: KeyMap, hidesFuture: Bool = false) {
    (self.run, self.keys, self.hidesFuture, eventCount) = (run, keys, hidesFuture, run.eventCount)
  }

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let glyphs = canvas.glyphs
    guard rect.height > 0, rect.width > 30 else { return }
    let name = run.branches[run.branch].name.cut(toColumns: 12, ellipsis: glyphs.ellipsis)
    canvas.write(StyledText(" \(name)", .branch, .bold), row: 0, in: rect)
    let end = " \(eventCount) "
    let line = rect.row(0).columns(name.columns + 3, count: rect.width - name.columns - 3 - end.columns)
    drawLine(in: line, on: &canvas)
    canvas.write(StyledText(end, .dim), row: 0, column: rect.width - end.columns, in: rect)
    drawBranches(in: rect.rows(1), on: &canvas)
  }

  private func drawLine(in line: Rect, on canvas: inout Canvas) {
    let glyphs = canvas.glyphs
    guard line.width > 4 else { return }
    canvas.write(StyledText(glyphs.timelineStart, .timeline), row: 0, in: line)
    let track = line.columns(1, count: line.width - 2)
    canvas.write(StyledText(String(repeating: glyphs.timelineLine, count: track.width), .timeline), row: 0, in: track)
    canvas.write(StyledText(glyphs.timelineEnd, .timeline), row: 0, column: line.width - 1, in: line)
    let shown = shownMilestones(width: track.width)
    for (column, milestone) in shown.enumerated() {
      guard let kind = milestone?.kind else { continue }
      canvas.write(StyledText(String(kind.mark), paint(of: kind), .bold), row: 0, column: column, in: track)
    }
    let head = column(of: run.cursor, width: track.width)
    canvas.write(StyledText(glyphs.timelineHead, .timelineHead, .bold), row: 0, column: head, in: track)
    canvas.hit(track, .timeline(events(of: shown)))
  }

  /// The event that a click on each column goes to: that of its mark, or the one in proportion.
  private func events(of shown: [Milestone?]) -> [Int] {
    let width = shown.count
    var events = (0..<width).map { width > 1 ? ($0 * eventCount + (width - 1) / 2) / (width - 1) : 0 }
    for (column, milestone) in shown.enumerated() {
      if let milestone { events[column] = milestone.event }
    }
    return events
  }

  /// The last of the milestones that fall into each column. A long run has many times more of them than columns.
  private func shownMilestones(width: Int) -> [Milestone?] {
    var shown = [Milestone?](repeating: nil, count: width)
    for milestone in run.milestones where !hidesFuture || milestone.event <= run.cursor {
      let column = column(of: milestone.event, width: width)
      // A broken property must not vanish behind what came after it.
      if column < width && shown[column]?.kind != .violation { shown[column] = milestone }
    }
    return shown
  }

  private func column(of event: Int, width: Int) -> Int {
    eventCount == 0 ? 0 : event * (width - 1) / eventCount
  }

  private func paint(of kind: MilestoneKind) -> StyleRole {
    switch kind {
    case .commitFast: .committedFast
    case .commitClassic: .committedClassic
    case .fault: .fault
    case .violation: .error
    default: .milestone
    }
  }

  private func drawBranches(in rect: Rect, on canvas: inout Canvas) {
    let others = run.branches.filter { $0.id != run.branch }
    for (row, branch) in others.suffix(rect.height).enumerated() {
      let origin = branch.parent == nil ? "from the start" : "from event \(branch.forkEvent)"
      let text = "   \(canvas.glyphs.branch) \(branch.name)   (\(origin), up to \(branch.eventCount); \(keys.name(of: .branches)))"
      canvas.write(StyledText(text, .branch), row: row, in: rect)
      canvas.hit(rect.row(row), .branch(branch.id))
    }
  }
}
