import Raft
import Simulation

extension ClusterModel {
  /// Checks that a committed moved entry is the only way in which its payload commits (rule E10).
  mutating func checkMoves(_ state: SystemState) {
    let indexes: ClosedRange<Int> = 1...ExplorationBounds.numberMax
    for index in indexes where Content.isValue(code: state.committed[index]) && state.committed[index] & Content.movedMark != 0 {
      let proposal: UInt32 = state.committed[index] & ~Content.movedMark
      var commit: String { "\(Content.phrase(ofCode: proposal)) is moved and committed at index \(index)" }
      for other in indexes where other != index && state.committed[other] & ~Content.movedMark == proposal {
        reportViolation(.oneIndex, "\(commit), and is also committed at index \(other)")
      }
      for column in 0..<bounds.nodeCount where table.handovers[Int(state.nodes[column])].codes.contains(proposal) {
        reportViolation(.oneIndex, "\(commit), but a proposer that learns what \(nodeName(NodeID(column + 1))) knows hands it over")
      }
    }
  }
}
