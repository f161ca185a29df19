import TerminalUI

/// What components draw on: cells, and where clicks mean what.
struct Canvas: Sendable {
  /// The cells.
  var buffer: CellBuffer
  /// Where clicks mean what; what was drawn last lies on top.
  var hits: [Hit] = []
  /// Who is drawing.
  var owner = Hit.Owner.main
  /// The area that a dialog fills instead of being centred.
  var dock: Rect?
  /// The characters that are drawn with.
  let glyphs: GlyphSet
  /// Which key does what.
  let keys: KeyMap

  init(size: Size, glyphs: GlyphSet, keys: KeyMap) {
    buffer = CellBuffer(size: size)
    self.glyphs = glyphs
    self.keys = keys
  }

  /// The whole screen.
  var bounds: Rect { buffer.bounds }

  /// Writes one line, cut where the room ends.
  mutating func write(_ text: StyledText, row: Int, column: Int = 0, in rect: Rect) {
    guard row >= 0 && row < rect.height else { return }
    buffer.write(glyphs.show(text), row: row, column: column, in: rect, ellipsis: glyphs.ellipsis)
  }

  /// Draws one symbol, or its stand-in, in the first row of a rectangle.
  mutating func put(_ symbol: String, _ style: Style, column: Int, in rect: Rect) {
    buffer.write(glyphs.hasHalfBlocks ? symbol : glyphs.show(symbol), style, row: 0, column: column, in: rect)
  }

  /// Writes as many entries of a pane's key as fit on the lower edge of its frame.
  mutating func writeKey(_ entries: [StyledText], below frame: Rect) {
    let text: StyledText = StyledText.joining(entries, within: frame.width - 5, glyphs)
    if !text.isEmpty { buffer.write(" " + text + " ", row: frame.height - 1, column: 2, in: frame) }
  }

  /// Remembers what a click means.
  mutating func hit(_ rect: Rect, _ target: Hit.Target) { hits.append(Hit(rect: rect, target: target, owner: owner)) }

  /// Draws the frame of a pane, which a click there focuses; the room inside.
  mutating func panel(_ pane: Pane, _ title: StyledText, note: StyledText = StyledText(), isFocused: Bool, in rect: Rect) -> Rect {
    hit(rect, .pane(pane))
    return Panel(title, note: note, isFocused: isFocused).draw(in: rect, glyphs: glyphs, on: &buffer)
  }

  /// A box in the middle, cleared, with a frame and with the keys at its lower edge; the room inside.
  mutating func box(_ title: String, note: String? = nil, _ offers: [KeyOffer] = [], width: Int, height: Int) -> Rect {
    let rect = dock ?? bounds.centered(Size(width: min(width, buffer.size.width), height: min(height, buffer.size.height)))
    buffer.fill(rect)
    hit(rect, .nothing)
    let text = note ?? hintText(offers)
    let room = Panel(StyledText(title, .title, .bold), note: StyledText(text, .dim), isFocused: true).draw(
      in: rect, glyphs: glyphs, on: &buffer)
    if note == nil && glyphs.show(text).columns + 6 <= rect.width {
      hitHints(offers, separator: ", ", at: Point(x: rect.maxX - 3 - glyphs.show(text).columns, y: rect.maxY - 1))
    }
    return room
  }

  /// A text in a box, from a line on; arrows at the right tell that there is more. The line becomes one from which there is something to see.
  /// - Parameter targets: What a click on a line means, where it means something.
  mutating func text(
    _ title: String, _ lines: [StyledText], from first: inout Int, width: Int, _ offers: [KeyOffer], targets: [Hit.Target?] = []
  ) {
    let room = box(title, offers, width: width, height: min(lines.count + 2, buffer.size.height - 2))
    first = min(first, max(lines.count - room.height, 0))
    for (row, line) in lines.dropFirst(first).prefix(room.height).enumerated() {
      write(line, row: row, in: room)
      if targets.indices.contains(first + row), let target = targets[first + row] { hit(room.row(row), target) }
    }
    drawMore(first: first, count: lines.count, beside: room)
  }

  /// Arrows at the right of a room whose lines go on above or below.
  mutating func drawMore(first: Int, count: Int, beside room: Rect) {
    let edge = Rect(x: room.maxX + 1, y: room.y, width: 1, height: room.height)
    if first > 0 { write(StyledText(glyphs.arrowUp, .borderFocused, .bold), row: 0, in: edge) }
    if first + room.height < count { write(StyledText(glyphs.arrowDown, .borderFocused, .bold), row: room.height - 1, in: edge) }
  }

  /// A list whose rows can be clicked.
  mutating func list(_ rows: [StyledText], _ cursor: ListCursor, in room: Rect) {
    for (line, row) in ScrollingList(rows, cursor: cursor).draw(in: room, glyphs: glyphs, on: &buffer).enumerated() {
      hit(room.row(line), .choice(row))
    }
  }

  /// A list in a box.
  mutating func choice(_ title: String, _ rows: [StyledText], _ cursor: ListCursor, _ offers: [KeyOffer]) {
    let width = max(rows.map(\.columns).max() ?? 0, title.columns + hintText(offers).columns + 4) + 4
    list(rows, cursor, in: box(title, offers, width: width, height: rows.count + 2))
  }
}
