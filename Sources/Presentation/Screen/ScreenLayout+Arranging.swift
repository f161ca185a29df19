import TerminalUI

extension Pane {
  /// The panes beside the matrix that are always there, as they begin.
  static var others: [Pane: any Component] { [.flow: FlowPane(), .tally: TallyPane(), .events: EventsPane()] }
}

extension ScreenLayout {
  init(
    size: Size, nodeCount: Int, hasLesson: Bool = false, isPresenting: Bool = false, hasMembership: Bool = false, isASCII: Bool = false,
    isFlowLarge: Bool = false
  ) {
    self.init()
    if isPresenting && size.width >= 80 && size.height >= 24 {
      kind = .stage
    } else if size.width >= 180 && size.height >= 50 {
      kind = .wide
    } else if size.width >= 110 && size.height >= 32 {
      kind = .medium
    } else if size.width >= 80 && size.height >= 24 {
      kind = .compact
    } else {
      kind = .tiny
    }
    if size.width >= 150 { cellGaps = 1...3 }
    let whole = Rect(size)
    status = whole.row(0)
    switch kind {
    case .tiny: self[.matrix] = whole.rows(1, count: max(size.height - 2, 0))
    case .compact: layCompact(whole, nodeCount, hasMembership: hasMembership)
    case .stage: layStage(whole, nodeCount, hasLesson: hasLesson, hasMembership: hasMembership, isASCII: isASCII)
    case .medium, .wide: layRoomy(whole, nodeCount, hasLesson: hasLesson)
    }
    if hasLesson && kind == .medium { layLesson(lanes: 2 * min(nodeCount, 9) + 1) }
    if hasLesson && kind == .wide {
      let halves = self[.events].splitColumns([.share(3), .share(2)], gap: 1)
      self[.lesson] = halves[0]
      self[.events] = halves[1]
    }
    if isFlowLarge && kind != .tiny { enlargeFlow(whole) }
    if kind == .tiny { notice = whole.row(max(size.height - 1, 0)) }
  }

  /// Gives the messages everything but the lines at the top and at the bottom, and, before an audience, what is told there.
  private mutating func enlargeFlow(_ whole: Rect) {
    let top = kind == .stage ? explanation.maxY : status.maxY
    let none = Rect(x: 0, y: 0, width: 0, height: 0)
    (self[.matrix], membership, legend, tabs, self[.tally]) = (none, none, none, none, none)
    (sequence, inspector, self[.lesson], self[.events]) = (none, none, none, none)
    if kind != .stage { explanation = none }
    self[.flow] = whole.rows(top, count: timeline.y - top)
  }

  /// The text at the left, and beside it a lane for each node: what a lesson speaks of must be in sight.
  private mutating func layLesson(lanes: Int) {
    let room = Rect(
      x: self[.tally].x, y: self[.tally].y, width: self[.flow].maxX - self[.tally].x, height: self[.events].maxY - self[.tally].y)
    let halves = room.splitColumns([.share(1), .share(1)], gap: 1)
    self[.lesson] = halves[0].rows(0, count: max(room.height * 6 / 10, room.height - 8))
    self[.events] = halves[0].rows(self[.lesson].height)
    self[.flow] = halves[1].rows(0, count: min(lanes, room.height - 5))
    self[.tally] = halves[1].rows(self[.flow].height)
  }

  private mutating func layCompact(_ whole: Rect, _ nodeCount: Int, hasMembership: Bool) {
    self[.matrix] = whole.rows(1, count: 1 + min(nodeCount, 9))
    if hasMembership { membership = whole.row(self[.matrix].maxY) }
    let top = self[.matrix].maxY + (hasMembership ? 1 : 0)
    hints = whole.row(whole.height - 1)
    notice = whole.row(whole.height - 2)
    timeline = whole.row(whole.height - 3)
    explanation = whole.rows(whole.height - 5, count: 2)
    tabs = whole.row(top)
    let pane = whole.rows(top + 1, count: whole.height - 5 - top - 1)
    self[.tally] = pane
    self[.flow] = pane
    self[.events] = pane
    self[.lesson] = pane
  }

  private mutating func layRoomy(_ whole: Rect, _ nodeCount: Int, hasLesson: Bool) {
    let nodes = min(nodeCount, 9)
    // Where there is height, each node has a second line.
    rowStep = whole.height - 2 * nodes >= (kind == .wide ? 38 : 32) ? 2 : 1
    self[.matrix] = whole.rows(2, count: rowStep > 1 ? 1 + 2 * nodes : 2 + nodes)
    membership = whole.row(self[.matrix].maxY)
    legend = whole.row(self[.matrix].maxY + 1)
    let top = legend.maxY + 1
    hints = whole.row(whole.height - 1)
    notice = whole.row(whole.height - 2)
    let timelineRows = kind == .wide ? 4 : 2
    timeline = whole.rows(whole.height - 2 - timelineRows, count: timelineRows)
    let room = whole.rows(top, count: timeline.y - top)
    // A lesson's text wants room to be read.
    let share = room.height * (hasLesson ? 4 : kind == .wide ? 6 : 5) / (hasLesson ? 9 : 10)
    // A lane for each node, with a row between them and a frame, as long as what happened can still be told.
    let lanes = hasLesson ? 0 : min(2 * nodes + 1, room.height - 8)
    let panels = room.splitRows([.exactly(max(share, lanes)), .share(1)])
    let columns =
      kind == .wide
      ? panels[0].splitColumns([.exactly(54), .share(1), .exactly(58)], gap: 1) : panels[0].splitColumns([.exactly(46), .share(1)], gap: 1)
    self[.tally] = columns[0]
    self[.flow] = columns[1]
    if kind == .wide { inspector = columns[2] }
    self[.events] = panels[1]
  }
}
