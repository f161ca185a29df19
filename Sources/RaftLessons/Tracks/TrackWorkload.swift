import Raft

/// The nodes that propose in a comparison. S1 is the leader.
public enum TrackWorkload: Hashable, Sendable {
  /// One follower proposes alone.
  case node(NodeID)
  /// A separate cluster is run for each follower, with that follower as the only proposer. The results are then combined.
  case follower
  /// The leader proposes. It appends immediately on either track.
  case leader
  /// All followers propose at the same moment.
  case contended

  /// The name used in reports.
  public var name: String {
    switch self {
    case .node(let id): "S\(id)"
    case .follower: "follower"
    case .leader: "leader"
    case .contended: "contended"
    }
  }

  /// The groups of simultaneous proposers. Each group is measured in its own cluster.
  func groups(nodeCount: Int) -> [[NodeID]] {
    let followers: [NodeID] = (2...NodeID(max(nodeCount, 2))).map { $0 }
    return switch self {
    case .node(let id): [[id]]
    case .follower: followers.map { [$0] }
    case .leader: [[1]]
    case .contended: [followers]
    }
  }
}
