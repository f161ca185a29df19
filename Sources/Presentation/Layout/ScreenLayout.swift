import TerminalUI

/// Where each part of the screen goes, by the size of the terminal.
struct ScreenLayout: Hashable, Sendable {
  /// How much there is room for.
  enum Kind: Hashable, Sendable {
    /// Smaller than 80×24: the matrix and a word on the size wanted.
    case tiny
    /// From 80×24: the matrix above one tabbed pane.
    case compact
    /// From 110×32: votes beside messages, above the events.
    case medium
    /// From 180×50: an inspector beside them.
    case wide
    /// Presenter mode, from 80×24.
    case stage
  }

  var kind: Kind
  var status = Rect(x: 0, y: 0, width: 0, height: 0)
  var matrix = Rect(x: 0, y: 0, width: 0, height: 0)
  var membership = Rect(x: 0, y: 0, width: 0, height: 0)
  var legend = Rect(x: 0, y: 0, width: 0, height: 0)
  var tabs = Rect(x: 0, y: 0, width: 0, height: 0)
  var tally = Rect(x: 0, y: 0, width: 0, height: 0)
  var flow = Rect(x: 0, y: 0, width: 0, height: 0)
  var sequence = Rect(x: 0, y: 0, width: 0, height: 0)
  var inspector = Rect(x: 0, y: 0, width: 0, height: 0)
  var lesson = Rect(x: 0, y: 0, width: 0, height: 0)
  var events = Rect(x: 0, y: 0, width: 0, height: 0)
  var explanation = Rect(x: 0, y: 0, width: 0, height: 0)
  var timeline = Rect(x: 0, y: 0, width: 0, height: 0)
  var notice = Rect(x: 0, y: 0, width: 0, height: 0)
  var hints = Rect(x: 0, y: 0, width: 0, height: 0)
  var banner = Rect(x: 0, y: 0, width: 0, height: 0)
  /// The rows from one node of the matrix to the next.
  var rowStep = 1
  /// The columns between two cells of the matrix, and how many there may be where the logs are short.
  var cellGaps = 1...1

  init(
    size: Size, nodeCount: Int, hasLesson: Bool = false, isPresenting: Bool = false, hasMembership: Bool = false, isASCII: Bool = false,
    isFlowLarge: Bool = false
  ) {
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
    case .tiny: matrix = whole.rows(1, count: max(size.height - 2, 0))
    case .compact: layCompact(whole, nodeCount, hasMembership: hasMembership)
    case .stage: layStage(whole, nodeCount, hasLesson: hasLesson, hasMembership: hasMembership, isASCII: isASCII)
    case .medium, .wide: layRoomy(whole, nodeCount, hasLesson: hasLesson)
    }
    if hasLesson && kind == .medium { layLesson(lanes: 2 * min(nodeCount, 9) + 1) }
    if hasLesson && kind == .wide {
      let halves = events.splitColumns([.share(3), .share(2)], gap: 1)
      lesson = halves[0]
      events = halves[1]
    }
    if isFlowLarge && kind != .tiny { enlargeFlow(whole) }
    if kind == .tiny { notice = whole.row(max(size.height - 1, 0)) }
  }

  /// Where a pane goes; empty where it does not show.
  subscript(pane: Pane) -> Rect {
    switch pane {
    case .matrix: matrix
    case .flow: flow
    case .tally: tally
    case .events: events
    case .lesson: lesson
    }
  }

  /// Gives the messages everything but the lines at the top and at the bottom, and, before an audience, what is told there.
  private mutating func enlargeFlow(_ whole: Rect) {
    let top = kind == .stage ? explanation.maxY : status.maxY
    let none = Rect(x: 0, y: 0, width: 0, height: 0)
    (matrix, membership, legend, tabs, tally) = (none, none, none, none, none)
    (sequence, inspector, lesson, events) = (none, none, none, none)
    if kind != .stage { explanation = none }
    flow = whole.rows(top, count: timeline.y - top)
  }

  /// The text at the left, and beside it a lane for each node: what a lesson speaks of must be in sight.
  private mutating func layLesson(lanes: Int) {
    let room = Rect(x: tally.x, y: tally.y, width: flow.maxX - tally.x, height: events.maxY - tally.y)
    let halves = room.splitColumns([.share(1), .share(1)], gap: 1)
    lesson = halves[0].rows(0, count: max(room.height * 6 / 10, room.height - 8))
    events = halves[0].rows(lesson.height)
    flow = halves[1].rows(0, count: min(lanes, room.height - 5))
    tally = halves[1].rows(flow.height)
  }

  private mutating func layCompact(_ whole: Rect, _ nodeCount: Int, hasMembership: Bool) {
    matrix = whole.rows(1, count: 1 + min(nodeCount, 9))
    if hasMembership { membership = whole.row(matrix.maxY) }
    let top = matrix.maxY + (hasMembership ? 1 : 0)
    hints = whole.row(whole.height - 1)
    notice = whole.row(whole.height - 2)
    timeline = whole.row(whole.height - 3)
    explanation = whole.rows(whole.height - 5, count: 2)
    tabs = whole.row(top)
    let pane = whole.rows(top + 1, count: whole.height - 5 - top - 1)
    tally = pane
    flow = pane
    events = pane
    lesson = pane
  }

  private mutating func layRoomy(_ whole: Rect, _ nodeCount: Int, hasLesson: Bool) {
    let nodes = min(nodeCount, 9)
    // Where there is height, each node has a second line.
    rowStep = whole.height - 2 * nodes >= (kind == .wide ? 38 : 32) ? 2 : 1
    matrix = whole.rows(2, count: rowStep > 1 ? 1 + 2 * nodes : 2 + nodes)
    membership = whole.row(matrix.maxY)
    legend = whole.row(matrix.maxY + 1)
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
    tally = columns[0]
    flow = columns[1]
    if kind == .wide { inspector = columns[2] }
    events = panels[1]
  }
}
