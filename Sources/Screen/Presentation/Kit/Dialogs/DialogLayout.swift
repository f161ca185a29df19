import Pictures
import TerminalUI

/// A dialog's content, wrapped, placed and scrolled for a grid of cells.
struct DialogLayout {
  /// The spaces around the title, and a piece of the frame after it.
  private static let titleMargin: Int = 3

  let shape: DialogShape
  var frameHints: [KeyHintSpec]
  /// Each of its lines takes one row.
  private(set) var content: DialogContent
  /// The header's tabs, if they fit on the frame beside the title.
  private(set) var frameTabs: DialogLine?
  private(set) var cursor: ListCursor
  private(set) var box: Rect = .empty
  private(set) var logs: Rect?
  private(set) var header: Rect = .empty
  private(set) var body: Rect = .empty
  private(set) var footer: Rect = .empty

  init(_ content: DialogContent, _ keyHints: [KeyHintSpec], _ cursor: ListCursor, _ placement: DialogPlacement, for canvas: Canvas) {
    self.content = content
    self.cursor = cursor
    shape = placement.shape
    frameHints = content.frameHints ?? keyHints
    let width = placement.room.width
    if let tabs = content.header.first, case .tabs = tabs.kind, content.title.columns + Self.titleMargin + tabs.text.columns <= width {
      frameTabs = self.content.header.removeFirst()
    }
    replaceLines { $0.wrapped(toColumns: width, canvas.glyphs) }
    let size = Size(width: listWidth(on: canvas), height: content.height ?? lineCount)
    let place = placement.place(size)
    box = place.box
    logs = place.logs
    if isPrompt {
      body = box.rows(0, count: box.height - 1)
      footer = placement.noticeLine
    } else {
      divideBox()
      scroll()
    }
  }

  var isPrompt: Bool { if case .prompt = shape { true } else { shape == .name } }
  var hasMoreBelow: Bool { cursor.offset + body.height < content.body.count }
  /// Moves a menu to its subject, whose place is known only once the pictures have been drawn.
  mutating func moveToSubject(on canvas: Canvas) {
    guard case .menu(let subject) = shape, let anchor = canvas.anchor(of: subject) else { return }
    box = DialogPlacement.menuBox(box.size, beside: anchor, in: canvas.bounds)
    divideBox()
  }

  private var lineCount: Int { content.header.count + content.body.count + content.footer.count }

  private mutating func replaceLines(with lines: (DialogLine) -> [DialogLine]) {
    content.header = content.header.flatMap(lines)
    // A list has one line for each of its rows.
    if content.scrolling != .list { content.body = content.body.flatMap(lines) }
    content.footer = content.footer.flatMap(lines)
  }

  private func listWidth(on canvas: Canvas) -> Int {
    if case .menu = shape { return content.body.reduce(0) { max($0, canvas.glyphs.show($1.text).columns) } }
    guard shape == .list else { return 0 }
    let frameWidth = content.title.columns + canvas.hintText(frameHints).columns + DialogPlacement.frame.width
    return content.body.reduce(frameWidth) { max($0, $1.text.columns) }
  }

  private mutating func divideBox() {
    let inside = box.inset(columns: shape == .copyable ? 0 : DialogPlacement.frame.width / 2)
    if lineCount > inside.height { replaceLines { $0.isSpacer ? [] : [$0] } }
    let freeHeight = inside.height - content.header.count - content.footer.count
    header = inside.rows(0, count: content.header.count)
    body = inside.rows(header.height, count: content.bodyHeight ?? min(freeHeight, content.body.count))
    footer = inside.rows(header.height + body.height)
  }

  private mutating func scroll() {
    // A list derives its window from the selection.
    if content.scrolling == .list { return }
    let selected = content.body.indices.filter { content.body[$0].isSelected }
    if content.scrolling == .table, let first = selected.first, let last = selected.last {
      cursor.offset = max(min(cursor.offset, first - 1), last + 1 - body.height)
    }
    cursor.offset = max(min(cursor.offset, content.body.count - body.height), 0)
  }
}
