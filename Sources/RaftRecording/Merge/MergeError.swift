import Raft

/// The reason that a set of recordings can't be merged.
package enum MergeError: Error, Hashable, Sendable {
  /// No recordings were given.
  case nothing
  /// The fast track is enabled in the first recording and disabled in the second.
  case otherFastPath(String, String)
  /// Two recordings with the same node ID overlap in time.
  case overlap(NodeID, String, String)
}

extension MergeError: CustomStringConvertible {
  /// A one-line description that includes the file names.
  package var description: String {
    switch self {
    case .nothing: "there is no recording"
    case .otherFastPath(let with, let without):
      "\(with) is of a cluster with the fast track, and \(without) of one without it: they do not belong together"
    case .overlap(let node, let one, let other):
      "\(one) and \(other) are both of node \(node), at the same time: they are of two clusters"
    }
  }
}
