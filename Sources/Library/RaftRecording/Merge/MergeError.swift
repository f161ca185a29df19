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
    case .nothing: "no recordings were given"
    case .otherFastPath(let with, let without):
      "\(with) uses the fast track and \(without) does not, so they do not belong together"
    case .overlap(let node, let one, let other):
      "\(one) and \(other) both record node \(node) at the same time; expected each node once, from one cluster"
    }
  }
}
