import ClusterView
import Explanations
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// One list of every action, followed by the symbols that are on the screen and the glossary. It can be searched, and Enter runs the
/// selected action. It opens on one screen of the keys that matter now. Over a dialog, it lists that dialog's keys.
struct HelpOverlay: SearchableList {
  static let place: String = "the help"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec(.search, label: "search"), KeyHintSpec(.choose, label: "run"), KeyHintSpec.rows("select")]
    + [KeyHintSpec(.close, label: "close"), KeyHintSpec(.nextPane, label: "next section", place: .bar)] + KeyHintSpec.pages()
    + [KeyHintSpec(.start, .end, label: "go to the top or the end", place: .help)]
    + [KeyHintSpec(.help, .legend, .glossary, label: "go to that part, or close it", place: .help)]

  private static let heightMax: Int = 38
  private static let detailRows: Int = 3
  /// Nearly every page would match a shorter search.
  private static let courseSearchLengthMin: Int = 3
  private static let relatedCountMax: Int = 9
  /// The first screen's heading, and its last row, which leads to the whole list.
  private static let firstScreenExtraRows: Int = 2

  private let rows: [HelpRow]
  /// The dialog whose keys are listed, if any.
  private let dialog: String?
  /// The nodes that a number can name.
  private let nodes: [NodeID]
  /// The rows of the first screen. Empty once the user has gone on to the whole list.
  private var firstRows: [HelpRow] = []
  private var firstTitle: String = ""
  /// The rows that are listed now, with their headings.
  private var lines: [HelpRow] = []
  let shape: DialogShape = .grid(width: 96)
  let runsActions: Bool = true
  var cursor = ListCursor()
  var filter = ListFilter()
  /// The part in which the search began. Its matches come first.
  private var searchedPart: HelpRow.Part = .actions
  /// Nil until a search needs it, because it reads every lesson.
  private var courseSearch: ContentsSearch?
  /// The signs of the symbols that are not on the screen. Nil until a frame needs them, because looking for them is slow.
  private var absentSigns: [String]?
  /// The height of the list in the last layout.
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

  mutating func begin(with rows: [HelpRow], title: String) {
    firstRows = rows
    firstTitle = title
    listFirstScreen(rowCount: rows.count)
    jump(to: 1)
  }

  private var isOnFirstScreen: Bool { !firstRows.isEmpty && searchText == nil }

  private func leadsToWholeList(_ row: Int) -> Bool { isOnFirstScreen && row == lines.count - 1 }

  private mutating func listFirstScreen(rowCount: Int) {
    let heading = HelpRow(kind: .heading, section: firstTitle, label: "", text: "")
    let rest = HelpRow(
      kind: .action([]), section: "", label: "…", text: "All keys and commands", detail: "List every action, the symbols and the glossary.")
    lines = [heading] + firstRows.prefix(max(rowCount, 1)) + [rest]
    cursor.selected = min(cursor.selected, lines.count - 1)
  }

  private mutating func listEveryAction() -> [ScreenAction] {
    listAll { $0.part == .actions }
    return []
  }

  var keyHints: [KeyHintSpec] {
    let enter =
      switch selection?.part {
      case .actions? where leadsToWholeList(cursor.selected): "list"
      case .actions?: selection?.opensPrompt == true ? "fill in" : "run"
      case .lessons?: "open"
      default: "close"
      }
    if let typing = filter.keyHints(enter: enter) { return typing }
    var keyHints = Self.allKeyHints
    keyHints[1].label = enter
    if selection?.part != .actions { keyHints[1] = KeyHintSpec(.choose, label: enter, place: .help) }
    if let tab = keyHints.firstIndex(where: { $0.actions == [.nextPane] }) {
      if selection?.part == .glossary { keyHints[tab].label = "actions" }
      if isOnFirstScreen { keyHints[tab].label = "all keys" }
    }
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
    firstRows = []
    lines = []
    for row in rows {
      if case .symbol(let entry) = row.kind, absentSigns?.contains(entry.sign) == true { continue }
      if row.section != lines.last?.section { lines.append(HelpRow(kind: .heading, section: row.section, label: "", text: "")) }
      lines.append(row)
    }
    jump(to: lines.firstIndex { !$0.isHeading && isWanted($0) } ?? 1)
  }

  private mutating func jump(to position: Int) { cursor = ListCursor(selected: position, offset: position - 1) }

  func rowCount(_ context: RenderContext) -> Int { lines.count }
  func isChosenByClick(_ row: Int) -> Bool {
    if leadsToWholeList(row) { return true }
    return row == cursor.selected && (selection?.part == .actions || selection?.part == .lessons)
  }
  mutating func choose(_ context: RenderContext) -> [ScreenAction] {
    if leadsToWholeList(cursor.selected) { return listEveryAction() }
    return selection.map { [.close] + $0.screenActions } ?? []
  }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    if lines[row].isHeading { return [] }
    cursor.saveScrollPosition(count: lines.count, height: height)
    cursor.selected = row
    return []
  }

  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.move(by: steps, count: lines.count)
    if selection?.isHeading == true { cursor.move(by: steps < 0 && cursor.selected > 0 ? -1 : 1, count: lines.count) }
    cursor.saveScrollPosition(count: lines.count, height: height)
    // Keep the line above in view, since it may be the heading.
    cursor.offset = max(min(cursor.offset, cursor.selected - 1), 0)
    return []
  }

  mutating func beginSearch(_ context: RenderContext) { searchedPart = selection?.part ?? .actions }

  mutating func search(_ context: RenderContext) {
    if isOnFirstScreen { return begin(with: firstRows, title: firstTitle) }
    guard let searchText else { return listAll { [searchedPart] in $0.part == searchedPart } }
    let course = courseRows(matching: searchText, context)
    lines = HelpSearch(searchText, among: nodes).results(in: rows, preferring: searchedPart, course: course)
    if dialog == nil, searchedPart == .actions, let run = context.source.run {
      let spelled = HelpRow.rows(spelledBy: searchText, in: run)
      lines = spelled + lines.filter { line in !spelled.contains { $0.note == line.note } }
    }
    cursor = ListCursor()
  }

  private mutating func courseRows(matching text: String, _ context: RenderContext) -> [HelpRow] {
    guard dialog == nil, text.unicodeScalars.count >= Self.courseSearchLengthMin else { return [] }
    let search = courseSearch ?? ContentsSearch(context.course)
    courseSearch = search
    return search.rows(matching: text).compactMap { HelpRow(found: $0) }
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if isTyping { return nil }
    if let digit = press.digit { return handle(digit: digit, press.key) }
    if isOnFirstScreen && (press.action == .nextPane || press.action == .pageDown) { return listEveryAction() }
    switch press.action {
    case .pageDown: return move(by: max(height - 1, 1), context)
    case .pageUp: return move(by: -max(height - 1, 1), context)
    case .start: return move(by: -lines.count, context)
    case .end: return move(by: lines.count, context)
    case .help: return toggle(.actions)
    case .legend: return toggle(.legend)
    case .glossary: return toggle(.glossary)
    case .nextPane:
      jump(to: (lines.indices.first { $0 > cursor.selected && lines[$0].isHeading } ?? 0) + 1)
      return []
    default: return nil
    }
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
}

// The content.
extension HelpOverlay {
  /// Besides its rows, the box has the search line, a heading, and a rule above the description.
  private func boxHeight(in room: Size) -> Int {
    let rowCount = isOnFirstScreen ? firstRows.count + 1 : rows.count
    return min(Self.heightMax, room.height, rowCount + Self.detailRows + 3)
  }

  mutating func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext) {
    if absentSigns == nil && selection?.part != .actions { leaveOutSymbols(absentFrom: screen(), context.ui.glyphs) }
    guard let selection else { return }
    let belowSearch = boxHeight(in: room) - 1
    // A definition needs most of the box.
    height = max(selection.part == .glossary ? belowSearch / 4 + 1 : belowSearch - Self.detailRows - 1, 1)
    if isOnFirstScreen { listFirstScreen(rowCount: height - Self.firstScreenExtraRows) }
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let glyphs = context.ui.glyphs
    let title = dialog.map { "Help \(glyphs.middleDot) \($0)" } ?? (selection?.part ?? searchedPart).rawValue
    var content = DialogContent(title: title, scrolling: .list, height: boxHeight(in: room), bodyHeight: height)
    content.header = [searchLine(context.keys)]
    guard let selection else {
      let advice = dialog.map { "These are only the keys of \($0)." } ?? "Try fewer or other words."
      content.header += [.blank, .row(StyledText("Nothing matches. " + advice, .dim))]
      return content
    }
    // There are hundreds of rows, so only those in view get their text.
    content.body = Array(repeating: DialogLine(kind: .row), count: lines.count)
    for row in cursor.window(count: lines.count, height: height) {
      content.body[row] = .row(lines[row].line(width: max(room.width - 2, 0), glyphs))
    }
    content.footer = [.row(StyledText(String(repeating: glyphs.timelineLine, count: room.width), .border))]
    content.footer += description(of: selection, context).map { .paragraph($0) }
    content.footer += [.blank] + relatedLines(width: room.width)
    return content
  }

  private mutating func leaveOutSymbols(absentFrom buffer: CellBuffer, _ glyphs: GlyphSet) {
    // An array is many times faster to search than a string.
    let screen: [UInt32] = buffer.picture().unicodeScalars.map { $0.value }
    let present = Set(screen)
    func isOnScreen(_ sign: String) -> Bool {
      let wanted: [UInt32] = sign.unicodeScalars.map { $0.value }
      guard let first = wanted.first else { return true }
      return present.isSuperset(of: wanted) && screen.indices.contains { screen[$0] == first && screen[$0...].starts(with: wanted) }
    }
    absentSigns = Legend.groups.flatMap { $0.entries }.map { $0.sign }.filter { !isOnScreen(glyphs.show($0)) }
    guard searchText == nil, let current = selection else { return }
    listAll { current.part == .legend ? $0.part == .legend : $0.term == current.term }
  }

  private func searchLine(_ keys: KeyMap) -> DialogLine {
    if let text = filter.text { return DialogLine(kind: .input(LineEditor(text: text), suggestion: ""), cells: [StyledText("/ ")]) }
    guard let key = keys.keys(of: .search).first else { return .blank }
    let hasExamples = !nodes.isEmpty && selection?.part == .actions
    let examples = hasExamples ? " in your own words, such as “kill S4” or “start over”" : ""
    return .row(StyledText(KeyName.text(key), .prompt) + StyledText(" to search" + examples, .dim), target: .key(key))
  }

  private func description(of row: HelpRow, _ context: RenderContext) -> [StyledText] {
    guard let term = row.term else { return [StyledText(row.detail, .explanation)] }
    let isFast = context.source.run?.settings.fastPath ?? (context.cluster.fastTrack != .unsupported)
    let rules = term.rules(fastPath: isFast).map { StyledText($0.citation, .explanation) }
    return [StyledText(term.word, .title, .bold), StyledText(term.text)] + rules
  }

  /// The related terms, each with the digit that jumps to it.
  private func relatedLines(width: Int) -> [DialogLine] {
    let gap = StyledText("   ")
    var lines: [DialogLine] = []
    for (position, word) in relatedTerms.enumerated() {
      let digit = "\(position + 1)"
      let link = StyledText(isTyping ? "" : digit + " ", .key, .bold) + StyledText(word, .match)
      if let last = lines.last, (last.text + gap + link).columns <= width {
        lines[lines.count - 1].cells.append(gap)
      } else {
        lines.append(DialogLine(kind: .row))
      }
      lines[lines.count - 1].append(link: link, to: isTyping ? nil : .key(.character(Character(digit))))
    }
    return lines
  }
}
