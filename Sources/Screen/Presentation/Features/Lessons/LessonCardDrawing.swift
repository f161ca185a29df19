import Pictures
import TerminalUI

/// Draws a lesson's card in cells: the title, the text, the answers and, always at the bottom, the buttons.
struct LessonCardDrawing {
  /// Longer lines are hard to read.
  private static let widthMax: Int = 72
  private static let buttonGap: Int = 1
  /// With more pages than this, the header has no dots.
  private static let dotCountMax: Int = 30

  /// A line of text or of buttons, with the columns that can be clicked.
  private struct Line {
    var text = StyledText()
    var keys: [(columns: Range<Int>, key: KeyEvent)] = []
  }

  private let card: LessonCard
  private let width: Int
  private let glyphs: GlyphSet
  private var body: [Line] = []
  private var buttons: [Line] = []

  init(_ card: LessonCard, screenWidth: Int, glyphs: GlyphSet) {
    self.card = card
    self.glyphs = glyphs
    width = max(min(screenWidth - 2, Self.widthMax), 1)
    let title = StyledText(card.title, .leader, .bold)
    body = ([title] + card.blocks.map { $0.text }).flatMap(wrapped).map { Line(text: $0) } + lines(of: card.answers)
    buttons = lines(of: card.buttons)
  }

  /// The number of rows that show the whole card.
  var height: Int { body.count + buttons.count }

  private func wrapped(_ text: StyledText) -> [StyledText] { glyphs.show(text).wrapped(toColumns: width) }

  /// Puts as many buttons on each line as fit. One that is wider than the card wraps.
  private func lines(of controls: [Control]) -> [Line] {
    var lines: [Line] = []
    for control in controls {
      let face = glyphs.show(Self.face(of: control))
      for part in face.columns <= width ? [face] : wrapped(face) {
        let fitsOnLast = lines.last.map { $0.text.columns + Self.buttonGap + part.columns <= width } ?? false
        var line = fitsOnLast ? lines.removeLast() : Line()
        let start = fitsOnLast ? line.text.columns + Self.buttonGap : 0
        line.text = line.text.padded(toColumns: start) + part
        line.keys.append((start..<line.text.columns, control.key))
        lines.append(line)
      }
    }
    return lines
  }

  private static func face(of control: Control) -> StyledText {
    if control.isPrimary { return StyledText(" \(control.name) \(control.label) ", .leader, [.bold, .reverse]) }
    let key = StyledText(" \(control.name)", Style(.key, .bold, on: .keyHint))
    return key + StyledText(" \(control.label) ", Style(.keyHint, on: .keyHint))
  }

  func fit(_ scroll: inout CardScroll, in rect: Rect) {
    scroll.fit(lineCount: body.count, rowCount: max(rect.height - buttons.count, 0))
  }

  func draw(in rect: Rect, scroll: CardScroll, on canvas: inout Canvas) {
    var room = rect.centered(Size(width: width, height: rect.height))
    let buttonRoom = room.takeBottom(buttons.count)
    draw(body.dropFirst(scroll.firstLine), in: room, on: &canvas)
    canvas.drawMore(first: scroll.firstLine, count: body.count, beside: room.columns(0, count: width - 1))
    let shownButtons = scroll.nextLine == nil ? buttons : buttonsForUnreadText
    draw(shownButtons[...], in: buttonRoom, on: &canvas)
  }

  private var buttonsForUnreadText: [Line] {
    lines(of: card.buttons.map { $0.isPrimary ? Control(label: "Read on", key: $0.key, isPrimary: true) : $0 })
  }

  private func draw(_ lines: ArraySlice<Line>, in room: Rect, on canvas: inout Canvas) {
    for (row, line) in lines.prefix(room.height).enumerated() {
      canvas.buffer.write(line.text, row: row, in: room)
      for button in line.keys {
        canvas.hit(room.row(row).columns(button.columns.lowerBound, count: button.columns.count), .key(button.key))
      }
    }
  }

  /// Draws the top line of the stage: where the reader is in the course, and how far into the lesson.
  func drawHeader(in rect: Rect, on canvas: inout Canvas) {
    canvas.buffer.fill(rect, surface: .statusBar)
    let room = rect.inset(columns: 1, rows: 0)
    let gap = 2
    let count = "\(card.pageNumber) of \(card.pageCount)"
    let fullHeading = glyphs.hasHalfBlocks ? card.heading : card.chapter.map { "\($0): \(card.lessonTitle)" } ?? card.lessonTitle
    let heading = fullHeading.columns + gap + count.columns <= room.width ? fullHeading : card.lessonTitle
    let dots = String(repeating: "●", count: card.pageNumber) + String(repeating: "○", count: card.pageCount - card.pageNumber)
    let hasDots = card.pageCount > 1 && card.pageCount <= min(Self.dotCountMax, room.width - heading.columns - count.columns - 2 * gap)
    let progress = glyphs.show(StyledText(hasDots ? "\(dots)  \(count)" : count, .statusBar))
    canvas.write(StyledText(heading, .statusBar), row: 0, in: room.columns(0, count: room.width - progress.columns - gap))
    canvas.buffer.write(progress, row: 0, aligned: .right, in: room)
    canvas.hit(room.columns(0, count: heading.columns), .action(.gallery))
  }
}
