import RaftSimulation
import TerminalUI

/// The form behind a bare `:new`. It composes the words of a cluster line, and runs `:new` with them.
struct NewClusterOverlay: Component {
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
      title: "Rules", choices: [("paper", ""), ("tuned", "tuned")], help: "The fast track as published, or as real nodes run it.",
      needsFastTrack: true),
  ]
  private static let nodesField: Int = 0
  private static let protocolField: Int = 1
  private static let titleColumns: Int = 11
  private static let width: Int = 64
  /// A click target is a field's position times this, plus the position of the choice.
  private static let targetsPerField: Int = 100

  /// The position of the choice in each field.
  private var chosen: [Int]
  private var selectedField: Int = 0

  /// - Parameter settings: The cluster whose choices the form starts with.
  init(like settings: ClusterSettings) {
    let switches = [!settings.fastPath, settings.options[.direct], settings.options.isTuned]
    chosen = [min(max(settings.nodeCount, 1), ClusterSettings.nodeCountMax) - 1] + switches.map { $0 ? 1 : 0 }
  }

  /// The positions of the fields that apply to the chosen protocol.
  private var activeFields: [Int] { Self.fields.indices.filter { !Self.fields[$0].needsFastTrack || chosen[Self.protocolField] == 0 } }

  private var command: String {
    let words = activeFields.map { Self.fields[$0].choices[chosen[$0]].word }
    return (["new"] + words.filter { !$0.isEmpty }).joined(separator: " ")
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if let digit = press.digit {
      if digit > 0 { chosen[Self.nodesField] = digit - 1 }
      return []
    }
    let choiceCount = Self.fields[selectedField].choices.count
    switch press.action {
    case .rowDown: selectedField = activeFields.first { $0 > selectedField } ?? selectedField
    case .rowUp: selectedField = max(selectedField - 1, 0)
    case .columnRight: chosen[selectedField] = (chosen[selectedField] + 1) % choiceCount
    case .columnLeft: chosen[selectedField] = (chosen[selectedField] + choiceCount - 1) % choiceCount
    case .choose: return [.close, .remember(command), .line(command)]
    default: return press.closing
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let number) = target, activeFields.contains(number / Self.targetsPerField) else { return [] }
    selectedField = number / Self.targetsPerField
    chosen[selectedField] = number % Self.targetsPerField
    return []
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    // Below the fields come a blank line, the selected field's help and the command.
    let room = canvas.box("New cluster", keyHints, width: Self.width, height: Self.fields.count + 5)
    for position in Self.fields.indices { drawField(at: position, in: room.row(position), on: &canvas) }
    canvas.write(StyledText(Self.fields[selectedField].help, .explanation), row: Self.fields.count + 1, in: room)
    canvas.write(StyledText(":" + command, .prompt), row: Self.fields.count + 2, in: room)
  }

  private func drawField(at position: Int, in line: Rect, on canvas: inout Canvas) {
    let field = Self.fields[position]
    let isSelected = position == selectedField
    var text = StyledText((isSelected ? canvas.glyphs.pointer : " ") + field.title, .text, .bold).padded(toColumns: Self.titleColumns)
    guard activeFields.contains(position) else { return canvas.write(text + StyledText(" only in Fast Raft", .dim), row: 0, in: line) }
    var chosenPlace = line
    for (number, choice) in field.choices.enumerated() {
      let isChosen = number == chosen[position]
      let label = isChosen ? StyledText("[\(choice.label)]", .match, .bold) : StyledText(" \(choice.label) ")
      let place = line.columns(text.columns, count: label.columns)
      canvas.hit(place, .choice(position * Self.targetsPerField + number))
      if isChosen { chosenPlace = place }
      text += label
    }
    canvas.write(text, row: 0, in: line)
    if isSelected { canvas.buffer.select(chosenPlace) }
  }
}
