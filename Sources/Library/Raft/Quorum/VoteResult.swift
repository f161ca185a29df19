/// The result of an election, given the votes cast so far.
@usableFromInline
package enum VoteResult: UInt8, Hashable, Sendable, CaseIterable, CustomStringConvertible {
  /// The result depends on votes that have not been cast yet.
  case pending = 1
  /// Too many voters have rejected the candidate for it to reach a quorum.
  case lost
  /// A quorum has voted for the candidate.
  case won

  /// etcd/raft's name, such as `VoteWon`.
  @usableFromInline package var description: String {
    switch self {
    case .pending: "VotePending"
    case .lost: "VoteLost"
    case .won: "VoteWon"
    }
  }
}
