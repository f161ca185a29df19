import Raft

/// Who proposes while the tracks are compared.
public enum TrackWorkload: String, Hashable, Sendable, CaseIterable {
  /// S5, which follows: what the fast track is made for.
  case follower
  /// S1, which leads: it appends right away, on either track.
  case leader
  /// S2 to S5 at the same moment, for the same indexes.
  case contended

  /// The nodes that propose, of so many.
  func proposers(of count: Int) -> [NodeID] {
    switch self {
    case .follower: [NodeID(count)]
    case .leader: [1]
    case .contended: (2...NodeID(max(count, 2))).map { $0 }
    }
  }
}
