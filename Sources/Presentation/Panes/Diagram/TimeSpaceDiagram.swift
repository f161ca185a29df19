import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The last events as a time-space diagram: a lane for each node, time to the right, each message a line from where it was sent to where it
/// arrived.
///
/// ```
/// S1 L ━━━━━━━━━━━━━━━▲ack 3 !3
///          ⡠⠊⠑⢄    ⡠⠊
/// S2 F ──+a─────▼App 3───
/// ```
struct TimeSpaceDiagram {
  let run: Run
  @Boxed var view: ClusterView
  let scale: DiagramScale
  /// The message that is selected.
  let selected: MessageNumber?
  /// Whether what led to the selected message is shown with it: somebody points at it.
  var showsCauses = false
  /// The node that is selected, if one is.
  let selectedNode: NodeID?
  /// The message that is seen to travel, if one is.
  let travel: Travel?
  private let picture: TimeSpaceView

  /// - Parameter picture: the messages and what else happened; nil for ``messages(of:)``.
  init(
    run: Run, view: ClusterView, scale: DiagramScale = DiagramScale(), _ picture: TimeSpaceView? = nil, selected: MessageNumber? = nil,
    selectedNode: NodeID? = nil, travel: Travel? = nil
  ) {
    self.run = run
    self.view = view
    self.scale = scale
    self.selected = selected
    self.selectedNode = selectedNode
    self.travel = travel
    self.picture = picture ?? Sight.messages(of: run)
  }

  /// The diagram of what a pane shows.
  init(_ scene: Scene, scale: DiagramScale = DiagramScale(), selected: MessageNumber? = nil, selectedNode: NodeID? = nil) {
    self.init(
      run: scene.run, view: scene.view, scale: scale, scene.messages, selected: scene.travel?.message ?? selected,
      selectedNode: selectedNode, travel: scene.travel)
  }

  /// The columns of the nodes' names.
  private static let nameColumns = 7

  /// The rows that the diagram takes of so many, when something else shall stand below it; all of them where there is no room for both.
  static func rows(nodeCount: Int, of height: Int) -> Int {
    let sizes = ((height >= 36 ? [10, 8, 6] : []) + [4, 3, 2]).map { $0 * (nodeCount - 1) + 2 }
    return sizes.first { $0 + rowsBelow <= height } ?? height
  }

  /// The columns that so many events take, with what is on its way behind them.
  static func columns(eventCount: Int, _ scale: DiagramScale) -> Int { nameColumns + (eventCount + 1) * scale.columnsEach * 3 / 2 }

  /// The fewest rows below a diagram that say something, with a gap before them.
  private static let rowsBelow = 4

  /// - Returns: the first event that had room.
  @discardableResult
  func draw(in room: Rect, on canvas: inout Canvas) -> Int {
    guard room.width > Self.nameColumns + 8, room.height > 0, !view.rows.isEmpty else { return run.cursor }
    let lanes = DiagramLanes(view.rows.map(\.id), height: room.height, selected: selectedNode ?? view.leader)
    let field = room.columns(Self.nameColumns)
    let axis = DiagramAxis(picture, scale, width: field.width)
    if lanes.top > 0 { drawLabels(axis, in: field, on: &canvas) }
    drawLanes(lanes, axis, in: room, on: &canvas)
    let messages = picture.messages.filter { axis.end(of: $0) >= 0 }
    drawMessages(messages, lanes, axis, in: field, on: &canvas)
    drawNotes(messages, lanes, axis, in: field, on: &canvas)
    return axis.first
  }

  private func drawLabels(_ axis: DiagramAxis, in field: Rect, on canvas: inout Canvas) {
    var end = -1
    let last = axis.labels.last?.column
    for label in axis.labels {
      let isNow = label.column == last
      guard label.column > end, isNow || label.column + label.text.columns + 4 < last ?? 0 else { continue }
      canvas.write(StyledText(label.text, isNow ? .text : .dim, isNow ? .bold : []), row: 0, column: label.column, in: field)
      end = label.column + label.text.columns + 1
    }
  }
}

extension TimeSpaceDiagram {
  private func drawLanes(_ lanes: DiagramLanes, _ axis: DiagramAxis, in room: Rect, on canvas: inout Canvas) {
    let field = room.columns(Self.nameColumns)
    for row in view.rows {
      guard let line = lanes.row(of: row.id) else { continue }
      let pointer = row.id == selectedNode ? canvas.glyphs.pointer : " "
      var name = StyledText(pointer, .borderFocused, .bold)
      name.append("\(nodeName(row.id)) \(row.letter)", row.paint, row.id == view.leader ? .bold : [])
      if !row.waitingWrites.isEmpty { name.append("{\(min(row.waitingWrites.count, 9))", .text, .bold) }
      canvas.write(name, row: line, in: room)
      canvas.hit(room.row(line).columns(0, count: Self.nameColumns - 1), .node(row.id))
      let stretches = picture.lanes.filter { $0.node == row.id }
      for (position, stretch) in stretches.enumerated() {
        let start = max(axis.column(ofEvent: stretch.event), 0)
        let end = position + 1 < stretches.count ? axis.column(ofEvent: stretches[position + 1].event) : axis.now
        let (glyph, role) = Self.look(of: stretch.state, canvas.glyphs)
        guard end > start, !glyph.isEmpty else { continue }
        canvas.write(StyledText(String(repeating: glyph, count: end - start), role), row: line, column: start, in: field)
      }
      for quiet in axis.quiet where stretches.last?.state != .down {
        canvas.write(
          StyledText(String(repeating: canvas.glyphs.middleDot, count: quiet.count), .dim), row: line, column: quiet.lowerBound, in: field)
      }
    }
  }

  private static func look(of state: LaneStretch.State, _ glyphs: GlyphSet) -> (glyph: String, role: StyleRole) {
    switch state {
    case .absent, .down: ("", .crashed)
    case .follower: (glyphs.lane, .border)
    case .candidate: (glyphs.laneBroken, .candidate)
    case .leader: (glyphs.laneLeading, .leader)
    }
  }
}

extension TimeSpaceDiagram {
  /// The selected message and those that led to it, as far as they are in sight.
  private var chain: Set<MessageNumber> {
    var chain: Set<MessageNumber> = []
    var next = picture.messages.first { $0.number == selected }
    while let message = next, chain.insert(message.number).inserted, showsCauses {
      next = picture.messages.first {
        guard case .arrived(let event, _) = $0.fate else { return false }
        return event == message.item.sentByEvent
      }
    }
    return chain
  }

  private func drawMessages(
    _ messages: [TimedMessage], _ lanes: DiagramLanes, _ axis: DiagramAxis, in field: Rect, on canvas: inout Canvas
  ) {
    let chain = chain
    var strokes = StrokeField(size: field.size, glyphs: canvas.glyphs)
    var travellers: [(place: Point, text: StyledText)] = []
    // What is pointed at lies on top.
    for message in messages.filter({ !chain.contains($0.number) }) + messages.filter({ chain.contains($0.number) }) {
      guard let line = DiagramLine(message, lanes, axis, travelled: travel?.message == message.number ? travel?.part : nil) else {
        continue
      }
      let role = DiagramText.role(of: message.item.message.kind)
      let isInChain = chain.contains(message.number)
      // Where lanes are close, lines are flat and many: those of the past stay in the background.
      let isQuiet = lanes.isTight && message.endEvent != nil
      strokes.line(from: line.start, to: line.middle, isInChain ? Style(.text, .bold) : Style(isQuiet ? .timeline : role))
      if line.goesOn && (isInChain || !lanes.isTight) {
        strokes.line(from: line.middle, to: line.end, isInChain ? Style(.text, .bold) : Style(role), .dotted)
      }
      if let sign = Self.sign(of: message, canvas.glyphs) {
        let isSelected = message.number == selected
        travellers.append((line.middleCell, StyledText(sign.glyph, isSelected ? .text : sign.role ?? role, .bold)))
      }
    }
    strokes.draw(in: field, rules: lanes.rules, on: &canvas.buffer)
    for traveller in travellers { canvas.write(traveller.text, row: traveller.place.y, column: traveller.place.x, in: field) }
  }

  /// What stands at the open end of a message; nil when it has arrived.
  private static func sign(of message: TimedMessage, _ glyphs: GlyphSet) -> (glyph: String, role: StyleRole?)? {
    switch message.fate {
    case .arrived: nil
    case .lost: (glyphs.lostTraveller, .conflict)
    case .onItsWay(_, .inFlight): (glyphs.traveller, nil)
    case .onItsWay(_, .held): (glyphs.heldTraveller, .messageHeld)
    case .onItsWay: ("/", .linkCut)
    }
  }
}

extension TimeSpaceDiagram {
  /// What is written on a lane, in one place.
  private struct Note {
    var column: Int
    /// The same in fewer and fewer letters; the first that has room is written.
    var forms: [StyledText]
    var message: MessageNumber?
    var event: Int?
    /// The columns that its first mark needs, and what that is worth; nil for a message alone.
    var mark: (columns: Int, rank: Int)?
  }

  private func drawNotes(
    _ messages: [TimedMessage], _ lanes: DiagramLanes, _ axis: DiagramAxis, in field: Rect, on canvas: inout Canvas
  ) {
    for node in lanes.nodes {
      guard let line = lanes.row(of: node) else { continue }
      let notes = notes(at: node, messages, lanes, axis, canvas.glyphs)
      for (position, note) in notes.enumerated() {
        let end = position + 1 < notes.count ? notes[position + 1].column : field.width
        let room = field.row(line).columns(note.column, count: max(end - note.column, 1))
        // Air before the next one, unless there is room for a sign only.
        let width = room.width > 2 ? room.width - 1 : room.width
        let text = canvas.glyphs.show(note.forms.first { $0.columns <= width } ?? note.forms.last ?? StyledText())
        canvas.buffer.write(text, row: 0, in: room.columns(0, count: width))
        let place = room.columns(0, count: min(text.columns, width))
        if let message = note.message {
          canvas.hit(place, .message(message))
        } else if let event = note.event {
          canvas.hit(place, .event(event))
        }
      }
    }
  }

  /// The arrivals and the marks at a node, from left to right, those of one event together.
  private func notes(
    at node: NodeID, _ messages: [TimedMessage], _ lanes: DiagramLanes, _ axis: DiagramAxis, _ glyphs: GlyphSet
  ) -> [Note] {
    let text = DiagramText(glyphs: glyphs)
    var notes: [Note] = []
    for message in messages where message.item.message.to == node {
      if case .lost = message.fate { continue }
      if case .onItsWay(nil, _) = message.fate { continue }
      let isAbove = lanes.position(of: message.item.sender) < lanes.position(of: node)
      let isSelected = message.number == selected
      let role = isSelected ? .text : DiagramText.role(of: message.item.message.kind)
      var sign = StyledText(text.arrival(of: message.item.message.kind, isFromAbove: isAbove), role, isSelected ? .bold : [])
      let style = Style(message.endEvent == nil && !isSelected ? .dim : role, isSelected ? .bold : [])
      let marks = message.endEvent.map { self.marks(at: node, $0).map(text.text) } ?? []
      for (position, mark) in marks.enumerated() { sign += (position > 0 ? StyledText(" ") : StyledText()) + mark }
      let kind = message.item.label.split(separator: " ").first.map(String.init) ?? ""
      let gap = marks.isEmpty ? "" : " "
      let forms = [gap + message.item.label, gap + kind, ""].map { sign + StyledText($0, style) }
      let mark = message.endEvent.flatMap { self.marks(at: node, $0).first }.map {
        (1 + text.text(of: $0).columns, DiagramText.rank(of: $0))
      }
      notes.append(Note(column: axis.end(of: message), forms: forms, message: message.number, event: message.endEvent, mark: mark))
    }
    let arrivals = Set(notes.compactMap(\.event))
    for event in Set(picture.marks.filter { $0.node == node && !arrivals.contains($0.event) }.map(\.event)) {
      let marks = marks(at: node, event).map(text.text)
      let all = marks.dropFirst().reduce(marks.first ?? StyledText()) { $0 + StyledText(" ") + $1 }
      notes.append(Note(column: axis.column(ofEvent: event), forms: [all] + marks.prefix(1), event: event))
    }
    notes = notes.filter { $0.column >= 0 }.sorted { ($0.column, $0.event ?? .max) < ($1.column, $1.event ?? .max) }
    return scale.unit == .time ? Self.thinned(notes) : notes
  }

  /// In time, arrivals crowd. Those give way that would cover a mark which is worth more.
  private static func thinned(_ notes: [Note]) -> [Note] {
    notes.reduce(into: []) { kept, note in
      if let last = kept.last, let mark = last.mark, note.column <= last.column + mark.columns, note.message != nil,
        mark.rank <= note.mark?.rank ?? .max
      {
        return
      }
      kept.append(note)
    }
  }

  private func marks(at node: NodeID, _ event: Int) -> [LaneMark.Kind] {
    picture.marks.filter { $0.node == node && $0.event == event }.map(\.kind).sorted { DiagramText.rank(of: $0) < DiagramText.rank(of: $1) }
  }
}
