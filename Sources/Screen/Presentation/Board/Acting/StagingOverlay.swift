import Raft
import Runs
import Simulation
import TerminalUI

/// Prompts on the notice line for the only nodes that a proposal reaches, or that a candidate asks.
struct StagingOverlay: NodePrompt {
  static let place: String = "the choice of nodes"
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(fixed: "Enter", label: "go"), KeyHintSpec(fixed: "1-9", label: "add or remove a node"),
    KeyHintSpec(fixed: "Esc", label: "cancel"),
  ]
  static let openingKey = OpeningKey(
    [.character("&")], .campaignWith, .cluster, "elect with",
    .about(more: ["Right after rival proposals or campaigns, choose which one each node hears first."]) {
      "Hold an election at \($0), with only the voters that you choose"
    }
  ) { context, run in
    if !context.isNodeNamed, !context.ui.isInExercise, let rivalry = StagedRivalry(in: run) {
      return [.pause, .open(RivalsOverlay(rivalry))]
    }
    let candidate = context.ui.selectedNode
    guard run.cluster.running(candidate) != nil else { return [.problem("\(nodeName(candidate)) is not running.")] }
    return context.ui.isInExercise ? [refusalInExercise] : [.open(StagingOverlay(at: candidate, proposing: nil, in: run))]
  }
  static let refusalInExercise: ScreenAction = .problem("In an exercise, you choose the messages yourself.")

  private static let valueColumnsMax: Int = 10

  private let node: NodeID
  /// Nil for an election.
  private let value: String?
  var editor: NodeEditor

  init(at node: NodeID, proposing value: String?, in run: Run) {
    self.node = node
    self.value = value
    editor = NodeEditor(nodes: run.cluster.nodes.map { $0.id }.filter { $0 != node })
  }

  var keyHints: [KeyHintSpec] {
    var keyHints = Self.allKeyHints
    if value != nil { keyHints[0].label = "deliver now, drop the rest" }
    return keyHints
  }

  func submit(_ context: RenderContext) -> [ScreenAction] {
    guard let value else { return [.performStaged([Ballot(candidate: node, supporters: editor.chosen).command])] }
    return [.line("\(Command.propose(.id(node), value)) " + NodeList.text("to", editor.chosen.map { .id($0) }))]
  }

  func line(_ context: RenderContext) -> DialogLine {
    let shown = value?.cut(toColumns: Self.valueColumnsMax, ellipsis: "…")
    let prompt = shown.map { " \(nodeName(node)) sends ‘\($0)’ only to" } ?? " \(nodeName(node)) asks for the votes of"
    var line = DialogLine.row(context.ui.glyphs.show(StyledText(prompt + " ", .prompt)), target: .nothing)
    for other in editor.nodes {
      let name = nodeName(other)
      let box = editor.chosen.contains(other) ? StyledText("[\(name)]", NodeEditor.chosenStyle) : StyledText(" \(name) ", .dim)
      line.append(link: box, to: .node(other))
      line.cells.append(StyledText(" "))
    }
    if editor.chosen.isEmpty { line.cells.append(StyledText("[none]", NodeEditor.chosenStyle)) }
    return line
  }
}
