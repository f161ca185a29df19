import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The menu of a node that was clicked. Each row shows the key that does the same.
struct NodeMenuOverlay: ListComponent {
  static let place: String = "a node's menu"
  static let allKeyHints: [KeyHintSpec] =
    [KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.choose, label: "choose")] + KeyHintSpec.close("close")

  private let node: NodeID
  private var choices: [(label: String, action: ScreenAction)] = []
  var cursor = ListCursor()

  init(_ node: NodeID, in run: Run) {
    self.node = node
    if run.cluster.node(node)?.isAlive == true {
      choices = [("Propose a value", .main(.propose)), ("Read", .main(.read)), ("Crash", .main(.crash))]
      if run.leaderID != node { choices.append(("Start an election", .main(.campaign))) }
    } else {
      choices = [("Restart", .main(.restart))]
    }
    if run.nodeIDs.count > 1 { choices.append(("Isolate from the others", .perform(.isolate(.id(node))))) }
    if !run.cluster.network.cutLinks.isEmpty { choices.append(("Heal the network", .main(.heal))) }
    choices += [("Membership and snapshots", .main(.members)), ("Inspect", .main(.inspect))]
  }

  func count(_ context: RenderContext) -> Int { choices.count }
  func take(_ row: Int, _ context: RenderContext) -> [ScreenAction] { [choices[row].action] }

  /// One click chooses a row, as in any menu.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let row) = target, choices.indices.contains(row) else { return [] }
    return [.close] + take(row, context)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let lines: [StyledText] = choices.map { choice in
      let key: String = if case .main(let action) = choice.action { context.keys.name(of: action) } else { "" }
      return StyledText(choice.label.padded(toColumns: 27)) + StyledText(key, .dim)
    }
    canvas.choice(nodeName(node), lines, cursor, keyHints)
  }
}
