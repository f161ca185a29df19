import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TerminalUI

/// Prompts on the notice line for the sides of a partition. The default isolates the leader in a minority.
struct PartitionOverlay: NodePrompt {
  static let place: String = "the partition prompt"
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(fixed: "Enter", label: "split"), KeyHintSpec(fixed: "1-9", label: "add nodes to this side"),
    KeyHintSpec(fixed: "|", label: "next side"),
    KeyHintSpec(fixed: "Esc", label: "cancel"),
  ]
  static let openingKey = OpeningKey(
    [.character("|")], .partition, .network, "partition",
    HelpText("Partition the network", "Press Enter to put the leader in a minority, or type node numbers to choose the sides.")
  ) { context, run in opening(for: run, selectedNode: context.ui.selectedNode) }

  static func opening(for run: Run, selectedNode: NodeID) -> [ScreenAction] {
    run.nodeIDs.count < 2 ? [.problem("A cluster of one node cannot be partitioned.")] : [.open(PartitionOverlay(run, selectedNode))]
  }

  private let proposal: [NodeID]
  private let cutLinks: [Link]
  /// The sides of the partition that the user has typed or clicked so far. All remaining nodes form one more side.
  var editor: NodeEditor

  private init(_ run: Run, _ selectedNode: NodeID) {
    editor = NodeEditor(nodes: run.nodeIDs, separator: .character("|"))
    cutLinks = run.cluster.network.cutLinks
    let first: NodeID = run.leaderID ?? selectedNode
    let voters: [NodeID] = run.membership.voters
    proposal = ([first] + voters.filter { $0 != first }).prefix(max((voters.count - 1) / 2, 1)).sorted()
  }

  var keyHints: [KeyHintSpec] {
    guard editor.chosen.isEmpty else { return Self.allKeyHints }
    return Self.allKeyHints.map { $0.fixedKeys == "1-9" ? KeyHintSpec(fixed: "1-9", label: "choose your own sides") : $0 }
  }

  private var sides: [[NodeID]] {
    let chosen: [[NodeID]] = editor.chosen.isEmpty ? [proposal] : editor.groups.map { $0.sorted() }
    return (chosen + [editor.nodes.filter { !chosen.joined().contains($0) }]).filter { !$0.isEmpty }
  }

  func submit(_ context: RenderContext) -> [ScreenAction] {
    let sides: [[NodeID]] = sides
    guard sides.count > 1 else { return [.problem("A partition needs at least two sides.")] }
    // The new partition replaces any earlier one, so first heal the cut links between nodes that are now on the same side.
    let inside: [Link] = cutLinks.filter { link in
      sides.contains { $0.contains(link.from) && $0.contains(link.to) }
    }
    return (inside.isEmpty ? [] : [.apply(.reconnect(inside))]) + [.perform(.partition(sides.map { $0.map { .id($0) } }))]
  }

  func line(_ context: RenderContext) -> DialogLine {
    let style = NodeEditor.chosenStyle
    var line = DialogLine.row(StyledText(" Partition into ", .prompt) + StyledText(" ", style), target: .nothing)
    for (position, side) in sides.enumerated() {
      if position > 0 { line.cells.append(StyledText("| ", style)) }
      for node in side {
        line.append(link: StyledText(context.cluster.name(of: node), style), to: .node(node))
        line.cells.append(StyledText(" ", style))
      }
    }
    return line
  }
}
