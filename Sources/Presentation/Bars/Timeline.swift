import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The run as a line, with words for as many milestones as fit and a dot at the cursor.
struct Timeline {
  let run: Run
  /// A lesson asks the reader to predict what comes next.
  let hidesFuture: Bool

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard rect.height > 0, rect.width > 30 else { return }
    var track: Rect = rect.row(0).columns(1, count: rect.width - 2)
    if run.branches.count > 1 {
      let name: String = run.branches[run.branch].name.cut(toColumns: 12, ellipsis: canvas.glyphs.ellipsis)
      let text: StyledText = StyledText("\(name) (\(canvas.keys.name(of: .branches))) ", .branch, .bold)
      canvas.write(text, row: 0, in: track)
      canvas.hit(track.columns(0, count: text.columns), .action(.branches))
      track = track.columns(text.columns)
    }
    guard track.width > 1 else { return }
    let eventCount: Int = run.eventCount
    func column(of event: Int) -> Int { eventCount == 0 ? 0 : min(event * (track.width - 1) / eventCount, track.width - 1) }
    let head: Int = column(of: run.cursor)
    canvas.write(
      StyledText(String(repeating: "━", count: head) + String(repeating: "─", count: track.width - head), .border), row: 0, in: track)

    var shown: [Milestone?] = Array(repeating: nil, count: track.width)
    for milestone in run.milestones where !hidesFuture || milestone.event <= run.cursor {
      let position: Int = column(of: milestone.event)
      if milestone.kind.importance >= shown[position]?.kind.importance ?? 0 { shown[position] = milestone }
    }
    var events: [Int] = (0..<track.width).map { ($0 * eventCount + (track.width - 1) / 2) / (track.width - 1) }
    for case (let position, let milestone?) in shown.enumerated() {
      canvas.put("•", Style(milestone.kind.role), column: position, in: track)
      events[position] = milestone.event
    }
    canvas.hit(track, .timeline(events))
    drawLabels(shown, head: head, in: track, on: &canvas)
    canvas.put("●", Style(.timelineHead, .bold), column: head, in: track)
  }

  /// The most important milestones get their words first, and among those the ones nearest to the cursor.
  private func drawLabels(_ shown: [Milestone?], head: Int, in track: Rect, on canvas: inout Canvas) {
    var taken: [Range<Int>] = [head..<head + 1]
    let marks: [(column: Int, milestone: Milestone)] = shown.enumerated().compactMap { position, found in found.map { (position, $0) } }
    let ranked = marks.sorted {
      (-$0.milestone.kind.importance, abs($0.column - head)) < (-$1.milestone.kind.importance, abs($1.column - head))
    }
    for (column, milestone) in ranked.prefix(24) where column == head || !taken.contains(where: { $0.contains(column) }) {
      let text: StyledText = canvas.glyphs.show(StyledText(" \(run.label(of: milestone)) ", milestone.kind.role))
      let places: [Range<Int>] = [column - text.columns..<column, column + 1..<column + 1 + text.columns]
      guard let place = places.first(where: { $0.lowerBound >= 0 && $0.upperBound <= track.width && !taken.contains(where: $0.overlaps) })
      else { continue }
      canvas.buffer.write(text, row: 0, column: place.lowerBound, in: track)
      canvas.hit(track.columns(place.lowerBound, count: place.count), .event(milestone.event))
      taken += [place, column..<column + 1]
    }
  }
}

extension MilestoneKind {
  fileprivate var importance: Int {
    switch self {
    case .violation: 4
    case .election, .fault, .heal: 3
    case .commitFast, .commitClassic, .membership: 2
    case .recovery, .snapshot: 1
    case .decision: 0
    }
  }

  fileprivate var role: StyleRole {
    switch self {
    case .commitFast: .committedFast
    case .commitClassic: .committedClassic
    case .fault: .fault
    case .violation: .error
    case .decision: .dim
    default: .milestone
    }
  }
}
