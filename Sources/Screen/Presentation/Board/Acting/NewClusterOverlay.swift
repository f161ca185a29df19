import Simulation
import TerminalUI

/// The form behind a bare `:new`. It composes the words of a cluster line, and runs `:new` with them.
struct NewClusterOverlay: FormDialog {
  private struct Field: Sendable {
    let title: String
    /// The label of each choice, and its word in a cluster line.
    let choices: [(label: String, word: String)]
    let help: String
    var needsFastTrack: Bool = false
  }

  static let place: String = "the form for a new cluster"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.choose, label: "start"), KeyHintSpec.rows("row", place: .bar),
      KeyHintSpec(.columnLeft, .columnRight, label: "change", place: .bar),
      KeyHintSpec(fixed: "1-9", label: "set the number of nodes", place: .help),
    ] + KeyHintSpec.close("cancel")

  private static let fields: [Field] = [
    Field(
      title: "Nodes", choices: (1...ClusterSettings.nodeCountMax).map { ("\($0)", "nodes=\($0)") },
      help: "Type a digit, or use the arrow keys."),
    Field(
      title: "Protocol", choices: [("Fast Raft", ""), ("Classic Raft", "classic")],
      help: "Classic Raft sends every value through the leader."),
    Field(
      title: "Direct", choices: [("off", ""), ("on", "direct")], help: "With direct commits, a proposer counts the answers itself.",
      needsFastTrack: true),
    Field(
      title: "Rules", choices: [("paper", ""), ("tuned", "tuned"), ("recommended", "recommended")],
      help: "Real nodes run recommended, which includes tuned and direct.",
      needsFastTrack: true),
  ]
  private static let nodesField: Int = 0
  private static let protocolField: Int = 1
  private static let rulesField: Int = 3
  private static let titleColumns: Int = 11

  /// The position of the choice in each field.
  private var chosen: [Int]
  let shape: DialogShape = .form(width: 64)
  let holdsWork: Bool = true
  var cursor = ListCursor()

  /// - Parameter settings: The cluster whose choices the form starts with.
  init(like settings: ClusterSettings) {
    let switches = [!settings.fastPath, settings.options[.direct], settings.options.isTuned]
    chosen = [min(max(settings.nodeCount, 1), ClusterSettings.nodeCountMax) - 1] + switches.map { $0 ? 1 : 0 }
    if settings.options.isRecommended { chosen[Self.rulesField] = Self.fields[Self.rulesField].choices.count - 1 }
  }

  /// The positions of the fields that apply to the chosen protocol. They come first.
  private var activeFields: [Int] { Self.fields.indices.filter { !Self.fields[$0].needsFastTrack || chosen[Self.protocolField] == 0 } }

  private var command: String {
    let words = activeFields.map { Self.fields[$0].choices[chosen[$0]].word }
    return (["new"] + words.filter { !$0.isEmpty }).joined(separator: " ")
  }

  func rowCount(_ context: RenderContext) -> Int { activeFields.count }

  mutating func moveColumn(by steps: Int, _ context: RenderContext) {
    let count = Self.fields[cursor.selected].choices.count
    chosen[cursor.selected] = (chosen[cursor.selected] + count + steps % count) % count
  }

  mutating func pick(column: Int, _ context: RenderContext) -> [ScreenAction] {
    chosen[cursor.selected] = column
    return []
  }

  mutating func enter(digit: Int) {
    if digit > 0 { chosen[Self.nodesField] = digit - 1 }
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [.choose: [.close, .remember(command, prompt: PromptOverlay(.command).historyName), .line(command)]]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let fields = Self.fields.indices.map { line(ofField: $0, context.ui.glyphs) }
    var help = DialogLine.row(StyledText(Self.fields[cursor.selected].help, .explanation))
    if cursor.selected == Self.nodesField {
      help.textBesideButtons = StyledText("A cluster usually has an odd number of nodes.", .explanation)
    }
    return DialogContent(
      title: "New cluster", header: fields, footer: [.blank, help, .row(StyledText(command: command))],
      buttons: [(.close, "Cancel"), (.choose, "Start")])
  }

  private func line(ofField row: Int, _ glyphs: GlyphSet) -> DialogLine {
    let field = Self.fields[row]
    let isSelected = row == cursor.selected
    let title = StyledText((isSelected ? glyphs.pointer : " ") + field.title, .text, .bold).padded(toColumns: Self.titleColumns)
    guard activeFields.contains(row) else { return .row(title + StyledText(" only in Fast Raft", .dim)) }
    var line = DialogLine(kind: .options(labels: field.choices.map { $0.label }, chosen: chosen[row]), cells: [title])
    line.isSelected = isSelected
    for (column, choice) in field.choices.enumerated() {
      let isChosen = column == chosen[row]
      let label = isChosen ? StyledText("[\(choice.label)]", .match, .bold) : StyledText(" \(choice.label) ")
      line.append(link: label, to: .link(row: row, column: column), isSelected: isSelected && isChosen)
    }
    return line
  }
}
