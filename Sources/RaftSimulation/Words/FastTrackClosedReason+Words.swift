import Raft

extension FastTrackClosedReason {
  /// Why the fast track is closed, as a clause such as `its no-op at 3 is not committed yet`. The pronoun refers to the node.
  package var words: String {
    switch self {
    case .notLeader: "it is not the leader"
    case .noopUncommitted(let noop, let commit): "its no-op at \(noop) is not committed yet, commit is \(commit)"
    case .confChangePending(let index): "the membership change at \(index) is not applied yet"
    case .jointConfiguration: "the configuration is joint"
    case .barrierUncommitted(let barrier, let commit): "the barrier at \(barrier) is not committed yet, commit is \(commit)"
    }
  }
}
