import ClusterView
import Raft
import Runs
import Simulation
import TerminalUI

/// A menu of membership changes, leadership transfer, snapshots and log compaction.
struct MembersOverlay: ChoiceList {
  static let place = "the membership menu"
  static let allKeyHints = KeyHintSpec.list("run", openedBy: .members)
  static let openingKey = OpeningKey(
    [.character("M")], .members, .cluster, "members",
    "Change the membership, transfer leadership, take a snapshot or compact a log."
  ) { context, _ in [.open(MembersOverlay(context))] }

  private var choices: [(command: Command, help: String)]
  let title: String = "Members"
  var cursor = ListCursor()

  init(_ context: RenderContext) {
    let node = context.ui.selectedNode
    let ids = context.source.nodeIDs
    // The lowest unused node ID, or nil if the cluster already has the maximum number of nodes.
    let next = (1...NodeID(ClusterSettings.nodeCountMax)).first { !ids.contains($0) }
    choices = [(.transfer(.id(node), nil), "transfer leadership to S\(node)")]
    if let next { choices += [(.add(next, nil), "add S\(next) as a voter"), (.learner(next, nil), "add S\(next) as a learner")] }
    if context.cluster.voters?.contains(node) != true { choices.append((.add(node, nil), "make S\(node) a voter")) }
    choices.append((.remove(node, nil), "remove S\(node) from the cluster"))
    if let next {
      let both = [MemberChange(kind: .add, node: next), MemberChange(kind: .remove, node: node)]
      choices += [
        (.joint(JointChange(both)), "add and remove in one joint change, then leave the joint configuration automatically"),
        (.joint(JointChange(both, transition: .jointExplicit)), "a joint change that you end with :leave"),
      ]
    }
    choices += [
      (.leave(), "leave the joint configuration"),
      (.snapshot(.id(node)), "take a snapshot at S\(node)"),
      (.compact(.id(node), nil), "compact S\(node)'s log as far as possible"),
    ]
  }

  func rows(_ context: RenderContext) -> [ChoiceRow] {
    let columns = choices.map { "\($0.command)".columns }.max() ?? 0
    return choices.map { choice in
      let command = StyledText("\(choice.command)".padded(toColumns: columns), .text, .bold)
      return ChoiceRow(text: command + StyledText("  " + choice.help, .dim), actions: [.perform(choice.command)])
    }
  }
}
