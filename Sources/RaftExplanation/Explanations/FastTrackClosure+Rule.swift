import Raft

extension FastTrackClosure {
  /// The rule that closes the track: the leader's gate, or what concerns the membership.
  var rule: Rule {
    switch self {
    case .notLeader, .noopUncommitted: .r3
    case .confChangePending, .jointConfiguration, .barrierUncommitted: .r14
    }
  }
}
