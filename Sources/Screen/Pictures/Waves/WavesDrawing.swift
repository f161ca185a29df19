import ClusterView
import Raft
import TerminalUI

/// Draws the columns of a board on the nodes' lifelines.
struct WavesDrawing {
  struct Placed {
    let column: WaveColumn
    let x: Int
  }

  let view: ClusterView
  let look: ClusterLook
  let rows: NodeRows
  let style: WaveStyle
  /// The screen columns of the lifelines.
  let span: Range<Int>
  private(set) var placed: [Placed] = []
  /// The request whose commit or answer the headline tells. Its whole way stays bright.
  var toldRequest: RequestDelays?
  /// The notes of all waves, whether they are shown or not.
  private let notes: [BoardNote]

  init(_ view: ClusterView, _ look: ClusterLook, _ rows: NodeRows, _ style: WaveStyle, span: Range<Int>) {
    self.view = view
    self.look = look
    self.rows = rows
    self.style = style
    self.span = span
    notes = view.waves.flatMap { $0.notes }
  }

  /// The messages in the network that no fan shows.
  var leftOut: [MessageView] {
    var skipped = look.hiddenMessages
    for shape in placed.compactMap({ $0.column.shape }) {
      let shown = shape.namesRiders ? shape.fan.messages : shape.fan.wires.map { $0.message }
      for message in shown where message.status.isPending { skipped.insert(message.number) }
    }
    return view.messages.filter { $0.status.isPending && !skipped.contains($0.number) }
  }

  mutating func place(_ columns: [WaveColumn], from start: Int) {
    var x = start
    for column in columns {
      placed.append(Placed(column: column, x: x))
      x += column.width
    }
  }

  func drawBackground(on canvas: inout PictureCanvas) {
    for (node, y) in zip(view.nodes[rows.positions], rows.lines) { drawLifeline(of: node, y: y, on: &canvas) }
    drawWalls(on: &canvas)
  }

  /// - Parameters:
  ///   - time: The simulated time while messages move, and otherwise nil.
  ///   - firstBrightWave: The waves before this one are dimmed.
  func draw(at time: UInt64?, firstBrightWave: Int = 0, on canvas: inout PictureCanvas) {
    guard !rows.ids.isEmpty else { return }
    for item in placed {
      guard let shape = item.column.shape else {
        drawNotes(item, on: &canvas)
        continue
      }
      var weight: Attributes = item.column.wave < firstBrightWave || isHistory(shape.fan) ? .dim : []
      if shape.fan.has(.inFlight) && !isHistory(shape.fan) { weight = .bold }
      let drawing = FanDrawing(shape: shape, rows: rows, x: item.x, weight: weight)
      drawing.draw(selectedMessage: look.selectedMessage, on: &canvas)
      if let time { canvas.draw(drawing.tokens, at: time) }
      drawLabel(of: shape, item, weight: weight.subtracting(.dim), on: &canvas)
    }
  }

  /// Whether a fan had arrived before the last step, or will change nothing. A text may be about any of them.
  private func isHistory(_ fan: Fan) -> Bool {
    guard look.stepStart != .max, !look.hasText, !look.isPlaying, !fan.has(.held) else { return false }
    if fan.isMoot(in: view) { return true }
    let isUnderWay = fan.has(.inFlight) && !fan.isOvertaken(in: view.waves)
    return !isUnderWay && !fan.continues(after: look.stepStart) && toldRequest?.waited(for: fan) != true
  }

  private func drawLabel(of shape: FanShape, _ item: Placed, weight: Attributes, on canvas: inout PictureCanvas) {
    let fan = shape.fan
    let isPointedAt = fan.contains(where: look.pointsAt)
    let place = drawLabel(of: item, Style(shape.role, isPointedAt ? [.bold, .reverse] : weight), on: &canvas)
    // Riders have no wires of their own, so the label stands for them.
    if fan.riders.contains(where: { $0.number == look.selectedMessage }) { canvas.buffer.select(place) }
    let message = fan.riders.first ?? fan.first
    if message.status.isPending { canvas.hit(place, .message(message.number)) }
  }

  @discardableResult
  private func drawLabel(of item: Placed, _ style: Style, on canvas: inout PictureCanvas) -> Rect {
    let lines = item.column.label
    let width = lines.reduce(0) { max($0, $1.columns) }
    let place = Rect(x: item.x, y: rows.header.maxY - (self.style.hasTwoLabelLines ? 2 : 1), width: width, height: lines.count)
    for (row, line) in lines.enumerated() { canvas.buffer.write(line, style, row: row, in: place) }
    return place
  }

  private func drawNotes(_ item: Placed, on canvas: inout PictureCanvas) {
    let notes = item.column.notes
    let labelStyle = Style(notes.first?.kind == .cut ? .linkCut : .dim)
    drawLabel(of: item, labelStyle, on: &canvas)
    let hasWalls = !rows.walls.isEmpty && notes.contains { $0 == lastNetworkChange }
    if item.column.changesNetwork && !hasWalls {
      for y in rows.header.maxY..<rows.footer.y
      where rows.lines.contains(y) || canvas.isFree(Rect(x: item.x + 1, y: y, width: 1, height: 1)) {
        canvas.write(StyledText("⋮", labelStyle), at: Point(x: item.x + 1, y: y))
      }
    }
    for note in notes {
      guard let y = note.node.flatMap(rows.line) else { continue }
      canvas.write(style.text(of: note), at: Point(x: item.x, y: y))
    }
  }

  /// A lifeline is broken for as long as its node is down.
  private func drawLifeline(of node: NodeView, y: Int, on canvas: inout PictureCanvas) {
    let own = notes.filter { $0.node == node.id }
    let changes = own.filter { $0.kind == .crash || $0.kind == .restart }
    var isUp = node.isRunning
    var end = span.upperBound
    for change in changes.reversed() {
      let x = min(position(of: change), end)
      if isUp { canvas.rule("┄", Style(.border), over: x..<end, y: y) }
      isUp = change.kind == .crash
      end = x
    }
    if isUp { canvas.rule("┄", Style(.border), over: span.lowerBound..<end, y: y) }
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

  /// Where a note is, or else would be: after the last column that began before it.
  private func position(of note: BoardNote) -> Int {
    if let own = placed.first(where: { $0.column.notes.contains(note) }) { return own.x }
    let before = placed.last { item in
      let start = item.column.fan?.first.sentIn ?? item.column.notes.first?.event
      return item.column.fan?.isLate != true && start ?? .max < note.event
    }
    return before.map { min($0.x + $0.column.width, span.upperBound) } ?? span.lowerBound
  }
}
