import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// Prompts on the notice line for the only nodes that a proposal reaches, or that a candidate asks.
struct StagingOverlay: Component {
  static let place: String = "the choice of nodes"
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(fixed: "Enter", label: "go"), KeyHintSpec(fixed: "1-9", label: "add or remove a node"),
    KeyHintSpec(fixed: "Esc", label: "cancel"),
  ]
  static let openingKey: OpeningKey = OpeningKey(
    [.character("&")], .campaignWith, .cluster, "elect with", "Hold an election at the selected node, with only the voters that you choose."
  ) { context, run in
    let candidate = context.ui.selectedNode
    guard run.cluster.running(candidate) != nil else { return [.problem("\(nodeName(candidate)) is not running.")] }
    return context.ui.isInExercise ? [refusalInExercise] : [.open(StagingOverlay(at: candidate, proposing: nil, in: run))]
  }
  static let refusalInExercise: ScreenAction = .problem("In an exercise, you choose the messages yourself.")

  private static let valueColumnsMax: Int = 10

  private let node: NodeID
  /// Nil for an election.
  private let value: String?
  private let others: [NodeID]
  private var chosen: [NodeID] = []

  init(at node: NodeID, proposing value: String?, in run: Run) {
    self.node = node
    self.value = value
    others = run.cluster.nodes.map { $0.id }.filter { $0 != node }
  }

  var isTyping: Bool { true }
  var backdrop: Backdrop { .visible }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.key {
    case .escape: return [.close]
    case .enter: return [.close, staging]
    case .backspace: chosen = chosen.dropLast()
    default: if let digit = press.digit { toggle(NodeID(digit)) }
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .node(let node) = target { toggle(node) }
    return []
  }

  private mutating func toggle(_ node: NodeID) {
    guard others.contains(node) else { return }
    chosen = chosen.contains(node) ? chosen.filter { $0 != node } : chosen + [node]
  }

  private var staging: ScreenAction {
    guard let value else { return .holdElection([Ballot(candidate: node, supporters: chosen).command]) }
    return .line("\(Command.propose(.id(node), value)) " + NodeList.text("to", chosen.map { .id($0) }))
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    canvas.takeOverNodes(marking: chosen)
    let line = context.ui.layout?.notice ?? rect.row(rect.height - 2)
    canvas.buffer.fill(line)
    canvas.hit(line, .nothing)
    let shown = value?.cut(toColumns: Self.valueColumnsMax, ellipsis: "…")
    let prompt = shown.map { " \(nodeName(node)) sends ‘\($0)’ only to" } ?? " \(nodeName(node)) asks for the votes of"
    var text = canvas.glyphs.show(StyledText(prompt + " ", .prompt))
    for other in others {
      let isChosen = chosen.contains(other)
      let box = isChosen ? "[\(nodeName(other))]" : " \(nodeName(other)) "
      canvas.hit(line.columns(text.columns, count: box.columns), .node(other))
      text += StyledText(box, isChosen ? Canvas.chosenStyle : Style(.dim)) + StyledText(" ")
    }
    canvas.write(text, row: 0, in: line)
  }
}
