import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Lists the course's lessons and scenarios with their descriptions.
struct GalleryOverlay: ListComponent {
  static let place = "the gallery"
  static let allKeyHints =
    [KeyHintSpec.rows("select"), KeyHintSpec(.choose, label: "open"), KeyHintSpec(.search, label: "search")]
    + KeyHintSpec.close(openedBy: .gallery)
  static let openingKey = OpeningKey(
    [.character("O")], .gallery, .program, "gallery",
    "Browse the built-in scenarios and lessons."
  ) { _ in [.open(GalleryOverlay())] }

  /// A longer name gets a line of its own.
  private static let nameColumns: Int = 32

  var cursor = ListCursor()
  private var filter = ListFilter()

  var isTyping: Bool { filter.isTyping }
  var keyHints: [KeyHintSpec] { filter.keyHints(enter: "open") ?? Self.allKeyHints }

  private func items(_ context: RenderContext) -> [Course.Item] {
    context.course.all.filter { filter.accepts("\($0.isExercise ? "exercise" : $0.kind.rawValue) \($0.name) \($0.title) \($0.summary)") }
  }

  func count(_ context: RenderContext) -> Int { items(context).count }

  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    let items = items(context)
    guard items.indices.contains(row) else { return [.problem("Nothing in the gallery matches “\(filter.text ?? "")”.")] }
    let item = items[row]
    return [.replaceRun(item.kind == .lesson ? .lesson(item.name) : .scenario(item.name))]
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if filter.handle(press.key) {
      cursor = ListCursor()
      return []
    }
    if press.action == .search {
      filter.begin()
      return []
    }
    return handleRow(filter.forList(press), context)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let room = canvas.box("Gallery" + filter.title, keyHints, width: min(170, rect.width), height: rect.height - 2)
    let items = items(context)
    guard items.indices.contains(cursor.selected) else { return }
    let glyphs: GlyphSet = canvas.glyphs
    func lines(_ position: Int) -> [StyledText] { Self.lines(items[position], width: room.width, context, glyphs) }
    // Scroll only as far as it takes to show the selected item.
    var (first, used): (Int, Int) = (cursor.selected, lines(cursor.selected).count)
    while first > 0, used + lines(first - 1).count <= room.height { (first, used) = (first - 1, used + lines(first - 1).count) }
    var (next, row): (Int, Int) = (first, 0)
    while next < items.count, next == cursor.selected || row + lines(next).count <= room.height {
      let block: [StyledText] = lines(next)
      for (offset, line) in block.enumerated() { canvas.write(line, row: row + offset, in: room) }
      canvas.hit(room.rows(row, count: block.count), .choice(next))
      if next == cursor.selected { canvas.buffer.select(room.rows(row, count: block.count)) }
      (next, row) = (next + 1, row + block.count)
    }
    canvas.drawMore(first: first, count: next < items.count ? .max : 0, beside: room)
  }

  /// Formats an item such as `lesson 12  the-fast-track  ✓  how a proposal …`, wrapping its description.
  private static func lines(_ item: Course.Item, width: Int, _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    let number = Course.builtInLessons.firstIndex(of: item).map { "\($0 + 1)" } ?? ""
    let head: StyledText =
      StyledText((item.isExercise ? "exercise" : item.kind.rawValue + " " + number).padded(toColumns: 11), .dim)
      + StyledText(item.name.padded(toColumns: nameColumns) + " ", .text, .bold)
      + mark(item.kind == .lesson ? context.ui.lessonProgress[item.name] : nil, glyphs)
    let isBeside: Bool = width >= 100 && item.name.columns <= nameColumns
    let indent: Int = width >= 100 ? nameColumns + 19 : 11
    let summary: [StyledText] = glyphs.show(StyledText(item.summary, .dim)).wrapped(toColumns: max(width - indent, 1))
    let below: [StyledText] = summary.prefix(4).dropFirst(isBeside ? 1 : 0).map { StyledText().padded(toColumns: indent) + $0 }
    return [isBeside ? head + (summary.first ?? StyledText()) : head] + below
  }

  /// Formats the progress in a lesson as `✓` or `3/9`.
  private static func mark(_ mark: LessonProgress.Position?, _ glyphs: GlyphSet) -> StyledText {
    guard let mark else { return StyledText("".padded(toColumns: 7)) }
    return mark.isFinished
      ? StyledText(glyphs.check.padded(toColumns: 7), .success, .bold)
      : StyledText("\(mark.stop)/\(mark.count)".padded(toColumns: 7), .match)
  }
}
