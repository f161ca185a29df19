import ClusterView
import Pictures
import TerminalUI

/// Draws the run as a timeline, labelling as many milestones as fit and marking the cursor with a dot.
struct Timeline {
  let view: TimelineView
  /// The events that have a caption.
  var captionedEvents: [Int] = []

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard rect.height > 0, rect.width > 30 else { return }
    var track: Rect = rect.row(0).columns(1, count: rect.width - 2)
    if let branch = view.branch {
      let name: String = branch.cut(toColumns: 12, ellipsis: canvas.glyphs.ellipsis)
      let key = canvas.showsKeyHints ? "(\(canvas.keys.name(of: .branches))) " : ""
      let text = StyledText("\(name) \(key)", .branch, .bold)
      canvas.write(text, row: 0, in: track)
      canvas.hit(track.columns(0, count: text.columns), .action(.branches))
      track = track.columns(text.columns)
    }
    guard track.width > 1 else { return }
    let head: Int = view.place(of: view.cursor, among: track.width)
    canvas.paint { picture in
      picture.rule("━", Style(.border), over: track.x..<track.x + head, y: track.y)
      picture.rule("─", Style(.border), over: track.x + head..<track.maxX, y: track.y)
    }
    var events: [Int] = (0..<track.width).map { ($0 * view.eventCount + (track.width - 1) / 2) / (track.width - 1) }
    for mark in view.marks.reversed() {
      let column: Int = view.place(of: mark.event, among: track.width)
      canvas.put("•", Style(mark.kind == .violation ? .error : .dim), column: column, in: track)
      events[column] = mark.event
    }
    for event in captionedEvents {
      let column: Int = view.place(of: event, among: track.width)
      canvas.put("\"", Style(.leader, .bold), column: column, in: track)
      events[column] = event
    }
    canvas.hit(track, .timeline(events))
    drawLabels(head: head, in: track, on: &canvas)
    canvas.put("●", Style(.timelineHead, .bold), column: head, in: track)
  }

  private func drawLabels(head: Int, in track: Rect, on canvas: inout Canvas) {
    let marked: [Int] = [head] + captionedEvents.map { view.place(of: $0, among: track.width) }
    var taken: [Range<Int>] = marked.map { $0..<$0 + 1 }
    for mark in view.marks.prefix(while: { $0.label != nil }) {
      let column: Int = view.place(of: mark.event, among: track.width)
      guard let label = mark.label, column == head || !taken.contains(where: { $0.contains(column) }) else { continue }
      let text: StyledText = canvas.glyphs.show(StyledText(" \(label) ", mark.kind == .violation ? .error : .dim))
      let width = text.columns
      let places: [Range<Int>] = [column - width..<column, column + 1..<column + 1 + width]
      guard let place = places.first(where: { $0.lowerBound >= 0 && $0.upperBound <= track.width && !taken.contains(where: $0.overlaps) })
      else { continue }
      canvas.buffer.write(text, row: 0, column: place.lowerBound, in: track)
      canvas.hit(track.columns(place.lowerBound, count: place.count), .event(mark.event))
      taken += [place, column..<column + 1]
    }
  }
}

extension TimelineView.Kind {
  var role: StyleRole {
    switch self {
    case .fastCommit, .directCommit: .committedFast
    case .classicCommit: .committedClassic
    case .fault, .loss: .fault
    case .violation: .error
    case .decision, .replacement, .request: .dim
    case .setback: .candidate
    case .election, .heal, .membership, .repair, .snapshot: .milestone
    }
  }
}
