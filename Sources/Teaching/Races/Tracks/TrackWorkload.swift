import Raft

/// The nodes that propose in a comparison. S1 is the leader.
package enum TrackWorkload: Hashable, Sendable {
  /// One follower proposes alone.
  case node(NodeID)
  /// A separate cluster is run for each follower, with that follower as the only proposer. The results are then combined.
  case follower
  /// The leader proposes. It appends immediately on either track.
  case leader
  /// All followers propose at the same moment.
  case contended
  /// One client writes back to back at the leader, while a follower that has not yet noticed it proposes on the fast track. This is the
  /// worst case: the proposal collides with the leader's. Each follower proposes once, in a cluster of its own.
  case busy

  /// The name used in reports.
  package var name: String {
    switch self {
    case .node(let id): "S\(id)"
    case .follower: "follower"
    case .leader: "leader"
    case .contended: "contended"
    case .busy: "busy"
    }
  }

  /// The groups of simultaneous proposers. Each group is measured in its own cluster.
  func groups(nodeCount: Int) -> [[NodeID]] {
    let followers: [NodeID] = (2...NodeID(max(nodeCount, 2))).map { $0 }
    return switch self {
    case .node(let id): [[id]]
    case .follower, .busy: followers.map { [$0] }
    case .leader: [[1]]
    case .contended: [followers]
    }
  }
}
