import Raft

/// A slow part of a cluster, behind which entries pile up.
enum Lag: String, CaseIterable {
  case applier, disk, follower

  func delays(_ message: Message, laggard: NodeID) -> Bool {
    switch self {
    case .applier: message.to == .localApplyThread
    case .disk: message.to == .localAppendThread
    case .follower: message.to == laggard
    }
  }
}
