import Raft
import Simulation

extension ClusterModel {
  /// Requests a read index from a leader and checks that it is not stale. Reads do not affect later steps, so this produces no new state.
  ///
  /// The read is answered immediately. That is the worst case: terms only increase, so any node that could confirm the leader's authority
  /// later can also confirm it now.
  mutating func read(at leader: NodeID, _ state: SystemState) {
    let term = table[state.nodes[Int(leader) - 1]].term
    let confirming = (0..<bounds.nodeCount).reduce(UInt8(0)) { table[state.nodes[$1]].termAfterCrash <= term ? $0 | 2 << $1 : $0 }
    let known = (1...ExplorationBounds.numberMax).last { Content.isValue(code: state.committed[$0]) } ?? 0
    for position in table.outcome(of: state.nodes[Int(leader) - 1], .read(confirming: confirming), ties: []).messages {
      let index = table.envelope(table.sent[Int(position)]).index
      if index >= known { continue }
      let value = Content.phrase(ofCode: state.committed[known])
      reportViolation(
        .linearizable, "\(nodeName(leader)) answers a read at index \(index), although \(value) is committed at index \(known)")
    }
  }
}
