import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Prompts on the notice line for the sides of a partition. The default isolates the leader in a minority.
struct PartitionOverlay: Component {
  static let place: String = "the partition prompt"
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(fixed: "Enter", label: "split"), KeyHintSpec(fixed: "1-9", label: "add nodes to this side"),
    KeyHintSpec(fixed: "|", label: "next side"),
    KeyHintSpec(fixed: "Esc", label: "cancel"),
  ]
  static let openingKey: OpeningKey = OpeningKey(
    [.character("|")], .partition, .network, "partition",
    "Partition the network. Press Enter to put the leader in a minority, or type node numbers to choose the sides."
  ) { context, run in opening(for: run, selectedNode: context.ui.selectedNode) }

  static func opening(for run: Run, selectedNode: NodeID) -> [ScreenAction] {
    run.nodeIDs.count < 2 ? [.problem("A cluster of one node cannot be partitioned.")] : [.open(PartitionOverlay(run, selectedNode))]
  }

  private let nodes: [NodeID]
  private let proposal: [NodeID]
  private let cutLinks: [Link]
  /// The sides of the partition that the user has typed or clicked so far. All remaining nodes form one more side.
  private var typed: [[NodeID]] = [[]]

  private init(_ run: Run, _ selectedNode: NodeID) {
    nodes = run.nodeIDs
    cutLinks = run.cluster.network.cutLinks
    let first: NodeID = run.leaderID ?? selectedNode
    let voters: [NodeID] = run.membership.voters
    proposal = ([first] + voters.filter { $0 != first }).prefix(max((voters.count - 1) / 2, 1)).sorted()
  }

  var isTyping: Bool { true }
  var backdrop: Backdrop { .visible }

  private var sides: [[NodeID]] {
    let chosen: [[NodeID]] = typed.allSatisfy { $0.isEmpty } ? [proposal] : typed.map { $0.sorted() }
    return (chosen + [nodes.filter { !chosen.joined().contains($0) }]).filter { !$0.isEmpty }
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.key {
    case .escape: return [.close]
    case .enter: return [.close] + screenActions
    case .backspace: if typed[typed.count - 1].popLast() == nil && typed.count > 1 { typed.removeLast() }
    case .character("|"): if typed.last?.isEmpty == false { typed.append([]) }
    default: if let digit = press.digit { toggle(NodeID(digit)) }
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .node(let node) = target { toggle(node) }
    return []
  }

  /// Moves a node to the side that is being chosen, or off it.
  private mutating func toggle(_ node: NodeID) {
    guard nodes.contains(node) else { return }
    let wasChosen: Bool = typed[typed.count - 1].contains(node)
    typed = typed.map { $0.filter { $0 != node } }
    if !wasChosen { typed[typed.count - 1].append(node) }
  }

  private var screenActions: [ScreenAction] {
    let sides: [[NodeID]] = sides
    guard sides.count > 1 else { return [.problem("A partition needs at least two sides.")] }
    // The new partition replaces any earlier one, so first heal the cut links between nodes that are now on the same side.
    let inside: [Link] = cutLinks.filter { link in
      sides.contains { $0.contains(link.from) && $0.contains(link.to) }
    }
    return (inside.isEmpty ? [] : [.apply(.reconnect(inside))]) + [.perform(.partition(sides.map { $0.map { .id($0) } }))]
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    canvas.takeOverNodes(marking: Array(typed.joined()))
    let line: Rect = context.ui.layout?.notice ?? rect.row(rect.height - 2)
    canvas.buffer.fill(line)
    canvas.hit(line, .nothing)
    var text = StyledText(" Partition into ", .prompt) + StyledText(" ", Canvas.chosenStyle)
    for (position, side) in sides.enumerated() {
      if position > 0 { text.append("| ", Canvas.chosenStyle) }
      for node in side {
        let name: String = context.cluster.name(of: node)
        canvas.hit(line.columns(text.columns, count: name.columns), .node(node))
        text.append(name + " ", Canvas.chosenStyle)
      }
    }
    canvas.write(text, row: 0, in: line)
  }
}
