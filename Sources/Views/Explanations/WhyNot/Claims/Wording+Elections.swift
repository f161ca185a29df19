import Raft
import Simulation
import TextFormats

extension Wording {
  func campaigning(_ nodes: [NodeID], _ isPreVote: Bool) -> Phrase {
    (
      nodes.count == 1 ? nodes[0] : nil,
      "\(nodes.count == 1 ? "has" : "\(nodeNames(nodes)) have") started \(isPreVote ? "a pre-vote" : "an election")"
    )
  }

  func lease(_ node: NodeID, _ leader: NodeID, _ ticks: Int) -> Phrase {
    (
      node,
      "ignores vote requests outside a leadership transfer "
        + (node == leader
          ? "while it leads" : "until \(nodeName(leader))'s lease expires, after \(counted(ticks, "more tick")) of silence")
    )
  }
}
