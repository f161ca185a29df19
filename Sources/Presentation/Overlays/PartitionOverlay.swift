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
  /// The sides of the partition that the user has typed so far. All remaining nodes form one more side.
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
    default:
      guard let node = press.digit.map({ NodeID($0) }), nodes.contains(node) else { break }
      let wasChosen: Bool = typed[typed.count - 1].contains(node)
      typed = typed.map { $0.filter { $0 != node } }
      if !wasChosen { typed[typed.count - 1].append(node) }
    }
    return []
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
    let line: Rect = context.ui.layout?.notice ?? rect.row(rect.height - 2)
    let text: String = sides.map { $0.map(context.cluster.name).joined(separator: " ") }.joined(separator: " | ")
    canvas.buffer.fill(line)
    canvas.write(StyledText(" Partition into ", .prompt) + StyledText(" \(text) ", .linkCut, [.bold, .reverse]), row: 0, in: line)
  }
}
