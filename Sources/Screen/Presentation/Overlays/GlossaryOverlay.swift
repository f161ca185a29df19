import ClusterView
import Pictures
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Lists the glossary terms. Below the list, it shows the definition of the selected term and links to related terms.
struct GlossaryOverlay: ListComponent {
  static let place = "the glossary"
  static let allKeyHints =
    [
      KeyHintSpec.rows("select"), KeyHintSpec(fixed: "1-9", label: "related term"), KeyHintSpec(.search, label: "search"),
      KeyHintSpec(.choose, label: "close", place: .help),
    ] + KeyHintSpec.close(openedBy: .glossary)
  static let openingKey = OpeningKey(
    [.character("V")], .glossary, .view, "glossary", "Open the glossary of terms."
  ) { _ in [.open(GlossaryOverlay())] }

  private static let listRows = 8

  var cursor = ListCursor()
  private var filter = ListFilter()

  /// Opens the glossary with a term selected.
  init(at word: String? = nil) {
    if let word { go(to: word) }
  }

  var isTyping: Bool { filter.isTyping }
  var keyHints: [KeyHintSpec] { filter.keyHints(enter: "close") ?? Self.allKeyHints }

  private var entries: [Glossary.Entry] {
    Glossary.entries.filter { entry in
      let names = [entry.word] + entry.aliases
      return MessageNames.allCases.contains { filter.accepts(WordSubstitutions($0.replacements).spell(names.joined(separator: " "))) }
    }
  }

  /// The terms related to the selected one that have their own entries.
  private var related: [String] {
    guard entries.indices.contains(cursor.selected) else { return [] }
    return entries[cursor.selected].related.filter { Glossary.entry(for: $0) != nil }
  }

  private mutating func go(to word: String) {
    filter = ListFilter()
    guard let entry = Glossary.entry(for: word), let row = Glossary.entries.firstIndex(of: entry) else { return }
    cursor.move(to: row, count: Glossary.entries.count)
  }

  func count(_ context: RenderContext) -> Int { entries.count }

  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [] }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if filter.handle(press.key) {
      cursor = ListCursor()
      return []
    }
    if let digit = press.digit {
      if related.indices.contains(digit - 1) { go(to: related[digit - 1]) }
      return []
    }
    if press.action == .search {
      filter.begin()
      return []
    }
    return handleRow(filter.forList(press), context)
  }

  /// Selects the term in the clicked row without closing the list. Clicks on related terms are not handled here, because they arrive as
  /// presses of the corresponding digit key.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .choice(let row) = target { cursor.move(to: row, count: entries.count) }
    return []
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let height = min(rect.height - 2, 30)
    let room = canvas.box("Glossary" + filter.title, keyHints, width: min(96, rect.width), height: height)
    let rows = min(Self.listRows, max(room.height / 3, 1))
    let entries = entries
    canvas.list(entries.map { Self.line($0, width: room.width, canvas.glyphs) }, cursor, in: room.rows(0, count: rows))
    canvas.write(StyledText(String(repeating: canvas.glyphs.timelineLine, count: room.width), .border), row: rows, in: room)
    guard entries.indices.contains(cursor.selected) else { return }
    let text = room.rows(rows + 1)
    var row = 0
    for line in Self.text(
      entries[cursor.selected], isFast: context.source.run?.settings.fastPath ?? (context.cluster.fastTrack != .unsupported))
    {
      for part in canvas.glyphs.show(line).wrapped(toColumns: max(text.width, 1)) {
        canvas.write(part, row: row, in: text)
        row += 1
      }
    }
    drawLinks(in: text.rows(row + 1), on: &canvas)
  }

  /// Draws the related terms, each with the digit that jumps to it.
  private func drawLinks(in room: Rect, on canvas: inout Canvas) {
    var (row, column) = (0, 0)
    for (number, word) in related.prefix(9).enumerated() {
      let link = StyledText("\(number + 1) ", .key, .bold) + StyledText(word, .match)
      if column > 0 && column + link.columns > room.width { (row, column) = (row + 1, 0) }
      canvas.write(link, row: row, column: column, in: room)
      if row < room.height { canvas.hit(room.row(row).columns(column, count: link.columns), .key(.character(Character("\(number + 1)")))) }
      column += link.columns + 3
    }
  }

  private static func line(_ entry: Glossary.Entry, width: Int, _ glyphs: GlyphSet) -> StyledText {
    let names = entry.aliases.isEmpty ? "" : "  " + entry.aliases.joined(separator: ", ")
    return (StyledText(entry.word, .text, .bold) + StyledText(names, .dim)).cut(toColumns: width, glyphs)
  }

  private static func text(_ entry: Glossary.Entry, isFast: Bool) -> [StyledText] {
    [StyledText(entry.word, .title, .bold), StyledText(entry.text)]
      + entry.rules(fastPath: isFast).map { StyledText($0.citation, .explanation) }
  }
}

extension GlossaryOverlay {
  /// Returns the action that explains a glossary term or a rule.
  static func explanation(of word: String, fastPath: Bool) -> ScreenAction {
    guard let entry = Glossary.entry(for: word) else {
      let near = Glossary.suggestions(for: word).prefix(5).joined(separator: ", ")
      return .problem("\"\(word)\" is not in the glossary" + (near.isEmpty ? "" : "; similar terms: \(near)"))
    }
    if Glossary.entries.contains(entry) { return .open(GlossaryOverlay(at: entry.word)) }
    var text = entry.text
    for rule in entry.rules(fastPath: fastPath) { text += "\n\n\(rule.citation)" }
    if !entry.related.isEmpty { text += "\n\nSee also: \(entry.related.joined(separator: ", "))" }
    return .open(TextOverlay(title: entry.word, text: text))
  }
}
