import Raft
import RaftSimulation

extension ClusterModel where Grain == MacroSteps {
  /// Asks a leader for a read index, and judges it. A read changes nothing that a later step depends on, so it leads to no new state.
  ///
  /// Whoever could confirm the leader later can do so now, since terms only grow. So a read that is answered at once is the hardest case.
  mutating func read(at leader: NodeID, _ state: SystemState) {
    let term = table[state.nodes[Int(leader) - 1]].term
    let confirming = (0..<bounds.nodeCount).reduce(UInt8(0)) { table[state.nodes[$1]].termAfterCrash <= term ? $0 | 2 << $1 : $0 }
    let known = (1...ExplorationBounds.numberMax).last { Content.isValue(code: state.committed[$0]) } ?? 0
    for position in table.outcome(of: state.nodes[Int(leader) - 1], .read(confirming: confirming), ties: []).messages {
      let index = table.envelope(table.sent[Int(position)]).index
      if index >= known { continue }
      let value = Content.name(ofCode: state.committed[known])
      object(.linearizable, "\(nodeName(leader)) answers a read at index \(index), although \(value) is committed at \(known)")
    }
  }
}
