import Raft

extension FastTrackClosedReason {
  /// Why the fast track is closed, as a clause such as `its no-op at index 3 is not committed yet (commit index 2)`. The caller must name
  /// the node first, because the clause may refer to it as "it".
  package var words: String {
    switch self {
    case .notLeader: "it is not the leader"
    case .noopUncommitted(let noop, let commit): "its no-op at index \(noop) is not committed yet (commit index \(commit))"
    case .confChangePending(let index): "the membership change at index \(index) is not applied yet"
    case .jointConfiguration: "the configuration is joint"
    case .barrierUncommitted(let barrier, let commit):
      "the no-op after the membership change, at index \(barrier), is not committed yet (commit index \(commit))"
    }
  }
}
