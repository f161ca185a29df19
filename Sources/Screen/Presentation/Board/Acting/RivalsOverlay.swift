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
    editor = NodeEditor(nodes: rivalry.listeners, separator: rivalry.rivals.count > 2 ? .character("|") : nil)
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

  func line(_ context: RenderContext) -> DialogLine {
    var line = DialogLine.row(StyledText(""), target: .nothing)
    for (position, audience) in audiences.enumerated() {
      let prompt = (position == 0 ? " " : "| ") + name(of: rivals[position]) + " first reaches "
      line.cells.append(context.ui.glyphs.show(StyledText(prompt, .prompt)))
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
