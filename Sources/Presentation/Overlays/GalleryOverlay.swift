import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Lists the course's lessons and scenarios, with the selected one's full description below.
struct GalleryOverlay: ListComponent {
  static let place = "the gallery"
  static let allKeyHints =
    [KeyHintSpec.rows("select"), KeyHintSpec(.choose, label: "open"), KeyHintSpec(.search, label: "search")]
    + KeyHintSpec.close(opener: .gallery)
  static let opener = Opener(
    [.character("O")], .gallery, .program, "gallery",
    "Browse the built-in scenarios and lessons."
  ) { _ in [.open(GalleryOverlay())] }

  /// The number of rows reserved for the selected item's description.
  private static let detailRows = 3
  private static let nameColumnsMax: Int = 48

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
    let rows = min(context.course.all.count, max(rect.height - Self.detailRows - 5, 1))
    let room = canvas.box("Gallery" + filter.title, keyHints, width: min(150, rect.width), height: rows + Self.detailRows + 3)
    let list = room.rows(0, count: rows)
    let items = items(context)
    canvas.list(Self.lines(items, width: list.width, context, canvas.glyphs), cursor, in: list)
    canvas.write(StyledText(String(repeating: canvas.glyphs.timelineLine, count: room.width), .border), row: rows, in: room)
    guard items.indices.contains(cursor.selected) else { return }
    let detail = canvas.glyphs.show(StyledText(items[cursor.selected].summary, .text)).wrapped(toColumns: max(room.width, 1))
    for (row, line) in detail.prefix(Self.detailRows).enumerated() { canvas.write(line, row: rows + 1 + row, in: room) }
  }

  /// Formats rows such as `lesson 12  the-fast-track  ✓  The fast track`.
  private static func lines(_ items: [Course.Item], width: Int, _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    let columns = min(context.course.all.map { $0.name.columns }.max() ?? 0, nameColumnsMax)
    let room = max(width - columns - 20, 8)
    return items.map { item in
      let number = Course.builtInLessons.firstIndex(of: item).map { "\($0 + 1)" } ?? ""
      let kind = StyledText((item.isExercise ? "exercise" : item.kind.rawValue + " " + number).padded(toColumns: 11), .dim)
      let name = StyledText(item.name.cut(toColumns: columns, ellipsis: glyphs.ellipsis).padded(toColumns: columns + 2), .text, .bold)
      return kind + name + mark(item.kind == .lesson ? context.ui.lessonProgress[item.name] : nil, glyphs)
        + StyledText(brief(item, width: room), .dim)
    }
  }

  /// The summary if it fits, or else the longest leading clause of the title that does. The whole summary is shown below the list.
  private static func brief(_ item: Course.Item, width: Int) -> String {
    let title: String = item.title
    let clauses: [String] = title.indices.reversed().filter { ":;,".contains(title[$0]) }.map { String(title[..<$0]) }
    return ([item.summary, title] + clauses).first { $0.columns <= width } ?? ""
  }

  /// Formats the progress in a lesson as `✓` or `3/9`.
  private static func mark(_ mark: LessonProgress.Position?, _ glyphs: GlyphSet) -> StyledText {
    guard let mark else { return StyledText("".padded(toColumns: 7)) }
    return mark.isFinished
      ? StyledText(glyphs.check.padded(toColumns: 7), .success, .bold)
      : StyledText("\(mark.stop)/\(mark.count)".padded(toColumns: 7), .match)
  }
}
