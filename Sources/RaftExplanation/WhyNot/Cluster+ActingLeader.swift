import Raft
import RaftSimulation

/// A leader whose term is over is no leader to anybody, though it may not know that: the one that was elected after it may be down.
extension Cluster {
  /// The leader, unless so many voters have seen a higher term that it can reach no quorum any more.
  var actingLeader: NodeID? { leader.flatMap { deserters(of: $0).isEmpty ? $0 : nil } }

  /// The voters that have seen a higher term than a leader's, where the rest is no quorum; empty as long as the rest is one.
  func deserters(of leader: NodeID) -> [NodeID] {
    guard let replica = running(leader)?.replica else { return [] }
    let count = replica.count { voter in
      guard let node = node(voter) else { return nil }
      return (node.raft?.replica.term ?? node.disk.hardState.term) > replica.term ? false : nil
    }
    return count.isOutOfReach ? Set(count.halves.flatMap(\.opposing)).sorted() : []
  }

  /// That nobody leads, or only somebody whose term is over.
  var leaderless: String {
    guard let leader, let deposal = deposal(of: leader) else { return "nobody leads" }
    return "nobody leads but \(nodeName(leader)), whose term is over (\(deposal))"
  }

  /// `S2 and S3 have seen a higher term than its 1`; nil as long as a leader can reach a quorum.
  func deposal(of leader: NodeID) -> String? {
    let others = deserters(of: leader)
    guard let term = running(leader)?.replica.term, !others.isEmpty else { return nil }
    return "\(nodeNames(others)) \(others.count == 1 ? "has" : "have") seen a higher term than its \(term)"
  }
}
