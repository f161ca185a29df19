import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI
import TextFormats

/// One list of every action, followed by the symbols that are on the screen and the glossary. It can be searched, and Enter runs the
/// selected action. Over a dialog, it lists that dialog's keys.
struct HelpOverlay: Component {
  static let place: String = "the help"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec(.search, label: "search"), KeyHintSpec(.choose, label: "run"), KeyHintSpec.rows("select")]
    + [KeyHintSpec(.close, label: "close"), KeyHintSpec(.nextPane, label: "next section", place: .bar)] + KeyHintSpec.pages()
    + [KeyHintSpec(.start, .end, label: "go to the top or the end", place: .help)]
    + [KeyHintSpec(.help, .legend, .glossary, label: "go to that part, or close it", place: .help)]

  private static let sizeMax = Size(width: 96, height: 40)
  private static let detailRows: Int = 3
  private static let relatedCountMax: Int = 9

  private let rows: [HelpRow]
  /// The dialog whose keys are listed, if any.
  private let dialog: String?
  /// The nodes that a number can name.
  private let nodes: [NodeID]
  /// The rows that are listed now, with their headings.
  private var lines: [HelpRow] = []
  private var cursor = ListCursor()
  private var filter = ListFilter()
  /// The part in which the search began. Its matches come first.
  private var searchedPart: HelpRow.Part = .actions
  /// The signs of the symbols that are not on the screen. Nil until a frame needs them, because looking for them is slow.
  private var absentSigns: [String]?
  /// The height of the list in the last frame.
  private var height: Int = 10

  init(_ rows: [HelpRow], nodes: [NodeID], at part: HelpRow.Part, term: String? = nil) {
    self.rows = rows
    self.nodes = nodes
    dialog = nil
    listAll { $0.part == part && (term == nil || $0.name == term) }
  }

  init(dialog: String, _ keyHints: [KeyHintSpec], _ keys: KeyMap) {
    rows = HelpRow.rows(for: keyHints, in: "Keys", keys)
    nodes = []
    self.dialog = dialog
    listAll { _ in true }
  }

  var isTyping: Bool { filter.isTyping }

  var keyHints: [KeyHintSpec] {
    let enter = selection?.part == .actions ? "run" : "close"
    if let typing = filter.keyHints(enter: enter) { return typing }
    var keyHints = Self.allKeyHints
    if selection?.part != .actions { keyHints[1] = KeyHintSpec(.choose, label: enter, place: .help) }
    if !relatedTerms.isEmpty { keyHints.insert(KeyHintSpec(fixed: "1-9", label: "related term"), at: 1) }
    return dialog == nil ? keyHints : keyHints.filter { $0.actions != [.nextPane] }
  }

  private var selection: HelpRow? { lines.indices.contains(cursor.selected) ? lines[cursor.selected] : nil }
  private var searchText: String? { filter.text.flatMap { $0.allSatisfy { $0 == " " } ? nil : $0 } }

  /// The terms related to the selected one that have their own entries.
  private var relatedTerms: [String] {
    Array((selection?.term?.related ?? []).filter { Glossary.entry(for: $0) != nil }.prefix(Self.relatedCountMax))
  }

  /// Lists every row, and scrolls to the first one that is wanted.
  private mutating func listAll(selecting isWanted: (HelpRow) -> Bool) {
    lines = []
    for row in rows {
      if case .symbol(let entry) = row.kind, absentSigns?.contains(entry.sign) == true { continue }
      if row.section != lines.last?.section { lines.append(HelpRow(kind: .heading, section: row.section, label: "", text: "")) }
      lines.append(row)
    }
    jump(to: lines.firstIndex { !$0.isHeading && isWanted($0) } ?? 1)
  }

  private mutating func jump(to position: Int) { cursor = ListCursor(selected: position, offset: position - 1) }

  private mutating func move(by steps: Int) {
    cursor.move(by: steps, count: lines.count)
    if selection?.isHeading == true { cursor.move(by: steps < 0 && cursor.selected > 0 ? -1 : 1, count: lines.count) }
    cursor.saveScrollPosition(count: lines.count, height: height)
    // Keep the line above in view, since it may be the heading.
    cursor.offset = max(min(cursor.offset, cursor.selected - 1), 0)
  }

  private mutating func search() {
    guard let searchText else { return listAll { [searchedPart] in $0.part == searchedPart } }
    lines = HelpSearch(searchText, among: nodes).results(in: rows, preferring: searchedPart)
    cursor = ListCursor()
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if filter.handle(press.key) {
      search()
      return []
    }
    if let digit = press.digit { return handle(digit: digit, press.key) }
    switch filter.forList(press).action {
    case .search:
      searchedPart = selection?.part ?? .actions
      filter.begin()
    case .rowDown: move(by: 1)
    case .rowUp: move(by: -1)
    case .pageDown: move(by: max(height - 1, 1))
    case .pageUp: move(by: -max(height - 1, 1))
    case .start: move(by: -lines.count)
    case .end: move(by: lines.count)
    case .nextPane: jump(to: (lines.indices.first { $0 > cursor.selected && lines[$0].isHeading } ?? 0) + 1)
    case .choose: return selection.map { [.close] + $0.screenActions } ?? []
    case .help: return toggle(.actions)
    case .legend: return toggle(.legend)
    case .glossary: return toggle(.glossary)
    case .close: return [.close]
    default: break
    }
    return []
  }

  /// At a term, a digit goes to a related one. At an action, it starts a number, so that `4x` works as soon as it has been read.
  private mutating func handle(digit: Int, _ key: KeyEvent) -> [ScreenAction] {
    if selection?.part == .actions && !nodes.isEmpty { return [.close, .key(key)] }
    let related = relatedTerms
    guard related.indices.contains(digit - 1), let word = Glossary.entry(for: related[digit - 1])?.word else { return [] }
    if rows.contains(where: { $0.term?.word == word }) { listAll { $0.term?.word == word } }
    return []
  }

  private mutating func toggle(_ part: HelpRow.Part) -> [ScreenAction] {
    if selection?.part == part { return [.close] }
    listAll { $0.part == part }
    return []
  }

  /// The first click on an action selects it, and the second runs it.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let position) = target, lines.indices.contains(position), !lines[position].isHeading else { return [] }
    if position == cursor.selected && lines[position].part == .actions { return [.close] + lines[position].screenActions }
    cursor = ListCursor(selected: position, offset: cursor.window(count: lines.count, height: height).lowerBound)
    return []
  }
}

// Drawing.
extension HelpOverlay {
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    if absentSigns == nil && selection?.part != .actions { leaveOutAbsentSymbols(canvas) }
    let title = dialog.map { "Help \(canvas.glyphs.middleDot) \($0)" } ?? (selection?.part ?? searchedPart).rawValue
    // Besides its rows, the box has a frame, the search line, a heading, and a rule above the description.
    let neededHeight = rows.count + Self.detailRows + 5
    let boxHeight = min(Self.sizeMax.height, rect.height - 2, neededHeight)
    let room = canvas.box(title, keyHints, width: Self.sizeMax.width, height: boxHeight)
    drawSearch(in: room.row(0), on: &canvas)
    let body = room.rows(1)
    guard let selection else { return canvas.write(StyledText("Nothing matches. Try fewer or other words.", .dim), row: 1, in: body) }

    // A definition needs most of the box.
    height = max(selection.part == .glossary ? body.height / 4 + 1 : body.height - Self.detailRows - 1, 1)
    let visible = cursor.window(count: lines.count, height: height)
    let glyphs = canvas.glyphs
    let texts = lines.indices.map { visible.contains($0) ? lines[$0].line(width: max(body.width - 2, 0), glyphs) : StyledText() }
    canvas.list(texts, cursor, in: body.rows(0, count: height))
    canvas.write(StyledText(String(repeating: glyphs.timelineLine, count: body.width), .border), row: height, in: body)
    let below = body.rows(height + 1)
    let detail = description(of: selection, context).flatMap { glyphs.show($0).wrapped(toColumns: max(below.width, 1)) }
    for (row, line) in detail.enumerated() { canvas.write(line, row: row, in: below) }
    drawRelatedTerms(in: below.rows(detail.count + 1), on: &canvas)
  }

  private mutating func leaveOutAbsentSymbols(_ canvas: Canvas) {
    // An array is many times faster to search than a string.
    let screen: [UInt32] = canvas.buffer.picture().unicodeScalars.map { $0.value }
    let present = Set(screen)
    func isOnScreen(_ sign: String) -> Bool {
      let wanted: [UInt32] = sign.unicodeScalars.map { $0.value }
      guard let first = wanted.first else { return true }
      return present.isSuperset(of: wanted) && screen.indices.contains { screen[$0] == first && screen[$0...].starts(with: wanted) }
    }
    absentSigns = Legend.groups.flatMap { $0.entries }.map { $0.sign }.filter { !isOnScreen(canvas.glyphs.show($0)) }
    guard searchText == nil, let current = selection else { return }
    listAll { current.part == .legend ? $0.part == .legend : $0.term == current.term }
  }

  private func drawSearch(in line: Rect, on canvas: inout Canvas) {
    if let text = filter.text {
      return LineEditor(text: text).draw(prompt: "/ ", in: line, glyphs: canvas.glyphs, on: &canvas.buffer)
    }
    guard let key = canvas.keys.keys(of: .search).first else { return }
    let hasExamples = !nodes.isEmpty && selection?.part == .actions
    let examples = hasExamples ? " in your own words, such as “kill S4” or “start over”" : ""
    canvas.write(StyledText(KeyName.text(key), .prompt) + StyledText(" to search" + examples, .dim), row: 0, in: line)
    canvas.hit(line, .key(key))
  }

  private func description(of row: HelpRow, _ context: RenderContext) -> [StyledText] {
    guard let term = row.term else { return [StyledText(row.detail, .explanation)] }
    let isFast = context.source.run?.settings.fastPath ?? (context.cluster.fastTrack != .unsupported)
    let rules = term.rules(fastPath: isFast).map { StyledText($0.citation, .explanation) }
    return [StyledText(term.word, .title, .bold), StyledText(term.text)] + rules
  }

  /// Draws the related terms, each with the digit that jumps to it.
  private func drawRelatedTerms(in room: Rect, on canvas: inout Canvas) {
    var row = 0
    var column = 0
    for (position, word) in relatedTerms.enumerated() {
      let digit = "\(position + 1)"
      let link = StyledText(isTyping ? "" : digit + " ", .key, .bold) + StyledText(word, .match)
      if column > 0 && column + link.columns > room.width {
        row += 1
        column = 0
      }
      canvas.write(link, row: row, column: column, in: room)
      if !isTyping { canvas.hit(room.row(row).columns(column, count: link.columns), .key(.character(Character(digit)))) }
      column += link.columns + 3
    }
  }
}
