import Raft
import Runs
import Simulation
import TerminalUI

/// Prompts on the notice line for the nodes that hear each rival first. Those that the user leaves out hear the last rival first.
struct RivalsOverlay: NodePrompt {
  static let place: String = StagingOverlay.place
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(fixed: "Enter", label: "deliver"), KeyHintSpec(fixed: "1-9", label: "move a node"),
    KeyHintSpec(fixed: "|", label: "next rival"), KeyHintSpec(fixed: "Esc", label: "cancel"),
  ]
  private static let valueColumnsMax: Int = 6

  private let rivalry: Boxed<StagedRivalry>
  var editor: NodeEditor

  init(_ rivalry: StagedRivalry) {
    self.rivalry = Boxed(wrappedValue: rivalry)
    let separator: KeyEvent? = rivalry.rivals.count > 2 ? .character("|") : nil
    editor = NodeEditor(nodes: rivalry.listeners, separator: separator, groupCount: rivalry.rivals.count)
  }

  private var rivals: [StagedRivalry.Rival] { rivalry.wrappedValue.rivals }

  var keyHints: [KeyHintSpec] { Self.allKeyHints.filter { $0.fixedKeys != "|" || editor.separator != nil } }

  private var audiences: [[NodeID]] {
    let chosen = rivals.indices.dropLast().map { $0 < editor.groups.count ? editor.groups[$0] : [] }
    return chosen + [editor.nodes.filter { !chosen.joined().contains($0) }]
  }

  func submit(_ context: RenderContext) -> [ScreenAction] {
    context.source.run.map { [.performStaged(rivalry.wrappedValue.commands(audiences: audiences, in: $0))] } ?? []
  }

  /// Each rival gets its own line if one line is too short for them all.
  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let whole = line(context)
    let lines = whole.text.columns <= room.width ? [whole] : rivals.indices.map { line(of: $0..<$0 + 1, context) }
    return DialogContent(body: Array(lines.dropLast()), footer: Array(lines.suffix(1)), chosenNodes: editor.chosen)
  }

  func line(_ context: RenderContext) -> DialogLine { line(of: rivals.indices, context) }

  private func line(of positions: Range<Int>, _ context: RenderContext) -> DialogLine {
    var line = DialogLine.row(StyledText(""), target: .nothing)
    for (position, audience) in audiences.enumerated() where positions.contains(position) {
      let prompt = (position == positions.lowerBound ? " " : "| ") + name(of: rivals[position]) + " first reaches "
      let isPassedOver = position < editor.groups.count - 1
      line.cells.append(context.ui.glyphs.show(StyledText(prompt, isPassedOver ? .dim : .prompt)))
      let isChosen = position < rivals.count - 1
      for node in audience {
        let box = isChosen ? StyledText("[\(nodeName(node))]", NodeEditor.chosenStyle) : StyledText(nodeName(node))
        line.append(link: box, to: .node(node))
        line.cells.append(StyledText(" "))
      }
      if audience.isEmpty { line.cells.append(StyledText("none ", .dim)) }
    }
    return line
  }

  private func name(of rival: StagedRivalry.Rival) -> String {
    rival.value.map { "‘\($0.cut(toColumns: Self.valueColumnsMax, ellipsis: "…"))’" } ?? nodeName(rival.node)
  }
}
