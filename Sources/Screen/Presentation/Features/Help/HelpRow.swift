import Explanations
import Lessons
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// One line of the help: an action, a symbol or a glossary term.
struct HelpRow: Sendable {
  enum Part: String, Sendable {
    case actions = "Actions"
    case legend = "Legend"
    case glossary = "Glossary"
    case lessons = "Lessons"
  }

  enum Kind: Sendable {
    /// Enter performs these actions.
    case action([ScreenAction])
    /// An action at the selected node.
    case atSelection([ScreenAction])
    /// An action at the nodes that the user names. `summary` describes it at any nodes.
    case atNodes(Action, key: String, example: String, summary: @Sendable (String) -> String)
    case symbol(LegendEntry)
    case term(Glossary.Entry)
    /// A lesson, a page or a scenario, which only a search lists.
    indirect case lesson(ContentsRow)
    case heading
  }

  private static let labelColumns: Int = 12

  var kind: Kind
  var section: String
  /// The keys, the command's name or the symbol.
  var label: String
  var text: String
  /// A note at the right edge, such as the command that does the same as the keys.
  var note: String = ""
  /// The full description, which is shown while the row is selected.
  var detail: String = ""
  /// The name of the action, command or term.
  var name: String = ""
  /// Other words by which a search finds the row.
  var keywords: String = ""
  /// Whether the row is a command whose first argument is a node.
  var isCommandAtNode: Bool = false

  var part: Part {
    switch kind {
    case .symbol: .legend
    case .term: .glossary
    case .lesson: .lessons
    default: .actions
    }
  }

  var isHeading: Bool { if case .heading = kind { true } else { false } }
  var term: Glossary.Entry? { if case .term(let entry) = kind { entry } else { nil } }

  /// What Enter does once the help has closed.
  var screenActions: [ScreenAction] {
    switch kind {
    case .action(let actions), .atSelection(let actions): actions
    case .atNodes(let action, _, let example, _): [.open(PromptOverlay(.nodes(action), suggestion: example))]
    case .lesson(let row): row.screenActions
    case .symbol, .term, .heading: []
    }
  }

  /// Whether Enter leaves a prompt to fill in.
  var opensPrompt: Bool {
    guard case .push(let dialog)? = screenActions.last else { return false }
    return dialog.unwrapped(as: PromptOverlay.self) != nil
  }

  /// The row as it applies to the nodes that a search mentions. Nil if it would act on another node.
  func applied(to nodes: [NodeID]) -> HelpRow? {
    if case .atSelection = kind { return nil }
    var row = self
    if isCommandAtNode, let node = nodes.first { row.kind = .action([.open(PromptOverlay(.command, text: "\(name) \(node) "))]) }
    guard case .atNodes(let action, let key, _, let summary) = kind else { return row }
    let numbers = nodes.map { "\($0)" }
    row.kind = .action([.atNodes(action, nodes)])
    row.label = action == .contend ? numbers.joined() + key : numbers.map { $0 + key }.joined(separator: " ")
    row.text = summary(nodeNames(nodes))
    row.detail = row.text + "."
    return row
  }

  func line(width: Int, _ glyphs: GlyphSet) -> StyledText {
    let shown: StyledText
    switch kind {
    case .heading: return StyledText(section, .heading, .bold)
    case .symbol(let entry): shown = StyledText(label.replacing(text: "✓", with: glyphs.tick), entry.style)
    default: shown = StyledText(label, .text, .bold)
    }
    let start = (StyledText(" ") + glyphs.show(shown) + StyledText("  ")).padded(toColumns: Self.labelColumns + 1)
    let line = start + glyphs.show(StyledText(text, term == nil ? Style.text : Style(.dim)))
    let end = glyphs.show(StyledText("  " + note, .dim))
    guard !note.isEmpty, line.columns + end.columns <= width else { return line.cut(toColumns: width, glyphs) }
    return line.padded(toColumns: width - end.columns) + end
  }
}

extension HelpRow {
  /// A row for each hint of a dialog or a pane that has a key.
  static func rows(for keyHints: [KeyHintSpec], in section: String, _ map: KeyMap) -> [HelpRow] {
    keyHints.filter { $0.actions != [.help] }.compactMap { spec in
      let keys = spec.actions.flatMap { action in map.keys(of: action).filter { map.action(for: $0, among: keyHints) == action } }
      let label = spec.fixedKeys.isEmpty ? keys.map(KeyName.text).joined(separator: " ") : spec.fixedKeys
      if label.isEmpty { return nil }
      let key = keys.first ?? KeyName.key(spec.fixedKeys)
      let name = spec.actions.first?.name ?? ""
      return HelpRow(
        kind: .action(key.map { [.key($0)] } ?? []), section: section, label: label, text: spec.helpText?.summary ?? spec.label,
        detail: spec.help,
        name: name, keywords: spec.label + " " + HelpSearch.keywords(of: name))
    }
  }

  /// A result of searching the course. Nil for a heading.
  init?(found row: ContentsRow) {
    if let term = row.term {
      self.init(kind: .term(term), section: "", label: term.word, text: term.text, note: Part.glossary.rawValue, name: term.word)
    } else if let page = row.page {
      self.init(kind: .lesson(row), section: "", label: "page", text: page.title, note: page.lesson.name, detail: page.excerpt)
    } else if let item = row.item {
      self.init(kind: .lesson(row), section: "", label: item.kind.rawValue, text: item.title, note: item.name, detail: item.summary)
    } else {
      return nil
    }
  }

  static let legend: [HelpRow] = Legend.groups.flatMap { group in
    group.entries.map { entry in
      HelpRow(
        kind: .symbol(entry), section: "Symbols: \(group.title)", label: entry.mark, text: entry.meaning, detail: entry.meaning,
        keywords: "symbol legend")
    }
  }

  static let glossary: [HelpRow] = Glossary.entries.map { entry in
    // The paper writes `matchIndex` for `match index`.
    let keywords = entry.names + [entry.word.replacing(text: " ", with: "")]
    return HelpRow(
      kind: .term(entry), section: "Terms", label: entry.word, text: entry.aliases.joined(separator: ", "), name: entry.word,
      keywords: keywords.joined(separator: " "))
  }
}
