import ClusterView
import Raft
import TerminalUI

/// Draws the columns of a board on the nodes' lifelines.
struct WavesDrawing {
  let view: ClusterView
  let look: ClusterLook
  let rows: NodeRows
  let style: WaveStyle
  /// The screen columns of the lifelines.
  let span: Range<Int>
  let slots: [WaveLayout.Slot]
  /// The notes of all waves, whether they are shown or not.
  private let notes: [BoardNote]

  init(_ slots: [WaveLayout.Slot], _ view: ClusterView, _ look: ClusterLook, _ rows: NodeRows, _ style: WaveStyle, span: Range<Int>) {
    self.slots = slots
    self.view = view
    self.look = look
    self.rows = rows
    self.style = style
    self.span = span
    notes = view.waves.flatMap { $0.notes }
  }

  /// The messages in the network that no fan shows. While a run plays, their count would change too often to be read.
  var leftOut: [MessageView] {
    if look.isPlaying { return [] }
    var skipped = look.hiddenMessages
    for slot in slots {
      for shape in slot.shape?.fans ?? [] {
        let namesRiders = !slot.sharesLabel && shape.label.form(in: slot.fanWidth - 1).namesRiders
        let shown = namesRiders ? shape.fan.messages : shape.fan.wires.map { $0.message }
        for message in shown where message.status.isPending { skipped.insert(message.number) }
      }
    }
    return view.messages.filter { $0.status.isPending && !skipped.contains($0.number) }
  }

  /// Whether a message in flight is left out, although nothing may take its room.
  var hidesLiveMessages: Bool { look.putsLiveMessagesFirst && leftOut.contains { $0.isLive } }

  var hasGaps: Bool { slots.contains { $0.shape == nil || $0.shape?.column.followsGap == true } }

  var hasRepeats: Bool {
    slots.flatMap { $0.shape?.fans ?? [] }.contains { $0.fan.isReply && $0.senders.count < $0.fan.wires.count }
  }

  /// The screen columns that are lit, because their messages are in flight.
  var band: [Range<Int>] {
    slots.filter { $0.shape?.column.isInFlight == true }.map { slot in
      let isLast = slot.x == slots.last?.x
      return slot.x - 1..<(isLast ? max(span.upperBound, slot.x) : slot.x + slot.width - 1)
    }
  }

  /// The last split of the network and its healing, if the columns reach back that far. A wall shows a split that lasts.
  var pastNetworkChanges: [BoardNote] {
    guard let heal = lastNetworkChange, heal.kind == .heal, let first = slots.first?.shape?.column, first.start < heal.event else {
      return []
    }
    return notes.filter { $0.kind == .cut && $0.event < heal.event }.suffix(1) + [heal]
  }

  /// The crashes that the columns reach back to, and those that still last.
  var crashes: [BoardNote] {
    let all = notes.filter { $0.kind == .crash }
    let start = slots.first?.shape?.column.start ?? .max
    return all.filter { note in
      let isStillDown = all.last { $0.node == note.node } == note && style.downNodes.contains { $0 == note.node }
      return isStillDown || (start < note.event && position(of: note) <= comeback(after: note))
    }
  }

  /// Where the first column starts in which a crashed node is up again. A mark to the right of that would read as a later crash.
  private func comeback(after crash: BoardNote) -> Int {
    let first = slots.first { slot in
      guard let column = slot.shape?.column else { return false }
      let restarts = column.notes.contains { $0.kind == .restart && $0.node == crash.node && $0.event > crash.event }
      return restarts || column.fans.contains { $0.involves(crash.node, after: crash.event) }
    }
    return first?.x ?? span.upperBound
  }

  func drawBackground(on canvas: inout PictureCanvas) {
    for (node, y) in zip(view.nodes[rows.positions], rows.lines) { drawLifeline(of: node, y: y, on: &canvas) }
    drawWalls(on: &canvas)
  }

  /// - Parameter time: The simulated time while messages move, and otherwise nil.
  func draw(at time: UInt64?, on canvas: inout PictureCanvas) {
    guard !rows.ids.isEmpty else { return }
    var drawings: [FanDrawing] = []
    for slot in slots {
      guard let shape = slot.shape else {
        for y in rows.lines { canvas.write(StyledText("⋮ ", .dim), at: Point(x: slot.x, y: y)) }
        continue
      }
      for note in shape.column.notes {
        guard let y = note.node.flatMap(rows.line) else { continue }
        canvas.write(style.text(of: note) + " ", at: Point(x: slot.x, y: y))
      }
      drawLabels(of: shape.fans, in: slot, on: &canvas)
      drawRepeatCount(of: shape.column, in: slot, on: &canvas)
      separateLabel(at: slot.x, on: &canvas)
      for (position, fan) in shape.fans.enumerated() {
        drawings.append(FanDrawing(fan, rows, x: slot.x + position * slot.fanWidth, width: slot.fanWidth))
      }
    }
    for drawing in drawings { drawing.draw(selectedMessage: look.selectedMessage, on: &canvas) }
    // From the right, so that a long word leaves the later ones their room.
    for drawing in drawings.reversed() { drawing.drawDeeds(upTo: span.upperBound, spareLines: style.nodesWithSpareLine, on: &canvas) }
    for slot in slots where slot.shape?.column.followsGap == true { drawGap(at: slot.x - 1, on: &canvas) }
    drawNetworkChanges(on: &canvas)
    for note in crashes { drawCrash(note, on: &canvas) }
    guard let time else { return }
    for drawing in drawings { canvas.draw(drawing.tokens(areLabels: look.traits.labelsMessages), at: time) }
  }

  private func drawLabels(of fans: [FanShape], in slot: WaveLayout.Slot, on canvas: inout PictureCanvas) {
    let lineCount = style.hasTwoLabelLines ? 2 : 1
    let area = Rect(x: slot.x, y: rows.header.maxY - lineCount, width: slot.width - 1, height: lineCount)
    if slot.sharesLabel { return drawSharedLabel(of: fans, fanWidth: slot.fanWidth, in: area, on: &canvas) }
    for (position, shape) in fans.enumerated() {
      var place = area.columns(position * slot.fanWidth, count: slot.fanWidth - 1)
      let lines = shape.label.form(in: place.width).lines
      for (row, line) in lines.enumerated() { canvas.write(StyledText(line, labelStyle(of: shape)), row: row, in: place) }
      place = place.columns(0, count: lines.reduce(0) { max($0, $1.columns) }).rows(0, count: lines.count)
      // Riders have no wires of their own, so the label stands for them.
      if shape.fan.riders.contains(where: { $0.number == look.selectedMessage }) { canvas.buffer.select(place) }
      let message = shape.fan.riders.first ?? shape.fan.first
      if message.status.isPending { canvas.hit(place, .message(message.number)) }
    }
  }

  /// Says after a column's label how often its messages have been sent.
  private func drawRepeatCount(of column: WaveColumn, in slot: WaveLayout.Slot, on canvas: inout PictureCanvas) {
    guard let repeatCount = column.repeatCounts.values.max() else { return }
    let count = canvas.glyphs.show(StyledText("×\(repeatCount + 1)", .text, .bold))
    for y in rows.header.maxY - (style.hasTwoLabelLines ? 2 : 1)..<rows.header.maxY {
      let line = Rect(x: slot.x, y: y, width: slot.width - 1, height: 1)
      let labelEnd = (0..<line.width).last { !canvas.isBlank(line.columns($0, count: 1)) } ?? 0
      let start = labelEnd + 2
      if start + count.columns <= line.width { return canvas.write(count, at: Point(x: line.x + start, y: y)) }
    }
  }

  /// Marks where a column has left, on the rows that no word crosses.
  private func drawGap(at x: Int, on canvas: inout PictureCanvas) {
    for y in rows.lines {
      let isVacant = !canvas.vacancy(from: Point(x: x, y: y), upTo: x + 1).isEmpty
      if isVacant && !canvas.buffer[x - 1, y].character.isLetter { canvas.write(StyledText("⋮", .dim), at: Point(x: x, y: y)) }
    }
  }

  /// After one space, a label would read as part of the one before it.
  private func separateLabel(at x: Int, on canvas: inout PictureCanvas) {
    guard x - 2 >= span.lowerBound else { return }
    let lines = rows.header.maxY - (style.hasTwoLabelLines ? 2 : 1)..<rows.header.maxY
    func hasText(_ x: Int, _ y: Int) -> Bool { !canvas.isBlank(Rect(x: x, y: y, width: 1, height: 1)) }
    guard lines.contains(where: { hasText(x - 2, $0) && hasText(x, $0) }) else { return }
    for y in lines { canvas.write(StyledText("│", .border), at: Point(x: x - 1, y: y)) }
  }

  /// Names the kind of several rivals once.
  private func drawSharedLabel(of fans: [FanShape], fanWidth: Int, in area: Rect, on canvas: inout PictureCanvas) {
    let kind = StyledText(fans[0].label.rivalsKind)
    let names = fans.map { StyledText($0.label.rivalsName, labelStyle(of: $0)) }
    guard style.hasTwoLabelLines else {
      let distinct = names.indices.dropFirst().filter { !names[..<$0].contains(names[$0]) }
      let list = distinct.reduce(names[0]) { $0 + "," + names[$1] }
      return canvas.write(firstOf: [kind + " " + list, kind], in: area)
    }
    canvas.write(kind, row: 0, in: area)
    for (position, name) in names.enumerated() { canvas.write(name, row: 1, column: position * fanWidth, in: area) }
  }

  private func labelStyle(of shape: FanShape) -> Style {
    if shape.fan.contains(where: look.pointsAt) { return Style(shape.role, [.bold, .reverse]) }
    return Style(shape.role, shape.fan.has(.inFlight) ? .bold : [])
  }

  /// A lifeline is broken for as long as its node is down.
  private func drawLifeline(of node: NodeView, y: Int, on canvas: inout PictureCanvas) {
    let own = notes.filter { $0.node == node.id }
    let changes = own.filter { $0.kind == .crash || $0.kind == .restart }
    var isUp = node.isRunning
    var end = span.upperBound
    let symbol = canvas.glyphs.isShaded ? "─" : "┄"
    let lane = Style(canvas.glyphs.isShaded ? .lane : .border)
    for change in changes.reversed() {
      let x = min(position(of: change), end)
      if isUp { canvas.rule(symbol, lane, over: x..<end, y: y) }
      isUp = change.kind == .crash
      end = x
    }
    if isUp { canvas.rule(symbol, lane, over: span.lowerBound..<end, y: y) }
  }

  /// Says why a lifeline breaks, in the room that the wires leave.
  private func drawCrash(_ note: BoardNote, on canvas: inout PictureCanvas) {
    guard let y = note.node.flatMap(rows.line) else { return }
    let first = position(of: note)
    let starts = first..<min(max(comeback(after: note), first) + 1, span.upperBound)
    let vacancies = starts.map { canvas.vacancy(from: Point(x: $0, y: y), upTo: span.upperBound) }
    // One cell would be the gap after an arrowhead or an elision.
    guard let place = vacancies.first(where: { $0.width > 1 }) else { return }
    // In ASCII, the cross would be taken for a value.
    let words = canvas.glyphs.hasHalfBlocks ? ["✗ crashed", "✗"] : ["crashed", "down"]
    canvas.write(firstOf: words.map { StyledText($0, .fault) }, in: place)
  }

  /// A split and its healing share one line if no column has ended between them.
  private func drawNetworkChanges(on canvas: inout PictureCanvas) {
    let changes = pastNetworkChanges
    guard let heal = changes.last else { return }
    let ended = slots.prefix { $0.shape?.column.end ?? 0 < heal.event }
    let afterHealing = ended.last.map { min($0.x + $0.width, span.upperBound) } ?? span.lowerBound
    guard let split = changes.dropLast().last else { return drawNetworkChange(heal, words: [heal.text], before: afterHealing, on: &canvas) }
    let afterSplit = position(of: split)
    guard afterSplit < afterHealing else {
      return drawNetworkChange(heal, words: ["\(split.text), \(heal.text)", heal.text], before: afterSplit, on: &canvas)
    }
    drawNetworkChange(heal, words: [heal.text], before: afterHealing, on: &canvas)
    drawNetworkChange(split, words: [split.text], before: afterSplit, on: &canvas)
  }

  /// Draws a line across the lanes, between the columns before the change and those after it.
  private func drawNetworkChange(_ note: BoardNote, words: [String], before column: Int, on canvas: inout PictureCanvas) {
    guard let top = rows.lines.first, let bottom = rows.lines.last else { return }
    let x = column - 1
    for y in top...bottom where !canvas.vacancy(from: Point(x: x, y: y), upTo: x + 1).isEmpty {
      canvas.write(StyledText("┆", note.kind.style), at: Point(x: x, y: y))
    }
    guard rows.step > 1, rows.hasLineUnderNodes, !rows.footer.isEmpty else { return }
    let place = canvas.vacancy(from: Point(x: x, y: rows.footer.y), upTo: span.upperBound)
    canvas.write(firstOf: words.map { StyledText($0 + " ", note.kind.style) }, in: place)
  }

  private var lastNetworkChange: BoardNote? { notes.last { $0.node == nil } }

  private func drawWalls(on canvas: inout PictureCanvas) {
    guard !rows.walls.isEmpty else { return }

    let start = lastNetworkChange.map(position) ?? span.lowerBound
    if let enclosed = rows.enclosedLines {
      for y in enclosed { canvas.write(StyledText("┃", .linkCut), at: Point(x: start - 1, y: y)) }
    }
    for y in rows.walls { canvas.rule("╍", Style(.linkCut), over: start..<span.upperBound, y: y) }
  }

  /// Where a note would be: after the columns that had ended before it.
  private func position(of note: BoardNote) -> Int {
    let earlier = slots.prefix { slot in
      guard let column = slot.shape?.column else { return true }
      let isLater = column.fans.contains { $0.has(.blocked) || $0.has(.waited) || $0.involves(note.node, after: note.event) }
      return column.start < note.event && !isLater
    }
    // Whatever else was blocked there, the node was up for a column in which it took part.
    let active = slots.last { slot in slot.shape?.column.fans.contains { $0.involves(note.node, before: note.event) } == true }
    let before = [earlier.last { $0.shape != nil }, active].compactMap { $0 }.max { $0.x < $1.x }
    return before.map { min($0.x + $0.width, span.upperBound) } ?? span.lowerBound
  }
}

extension WaveLayout.Slot {
  /// Rivals have equal shares.
  fileprivate var fanWidth: Int { width / max(shape?.fans.count ?? 1, 1) }

  /// Whether rivals have too little room for a label each.
  fileprivate var sharesLabel: Bool {
    let fans = shape?.fans ?? []
    let namesRiders = fans.contains { $0.ridersWidth > 0 } && fans.allSatisfy { max($0.ridersWidth, $0.label.widthMin + 1) <= fanWidth }
    return fans.count > 1 && !namesRiders && fans.contains { $0.label.widthWanted >= fanWidth }
  }
}
