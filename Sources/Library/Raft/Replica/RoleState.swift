/// A node's role and its role-specific state. Only the `become…` methods of ``Replica`` change the role.
package enum RoleState: Hashable, Sendable {
  case follower
  case preCandidate(CampaignVotes)
  case candidate(Candidacy)
  /// The leader's state is boxed, because it is moved out of this enum and back for every message.
  case leader(Boxed<Leadership>)
  /// A temporary replacement for the `leader` case while the leader state is moved out to be mutated in place. It is never visible outside
  /// a call into the node.
  case leading

  @inline(__always)
  package var role: Role {
    switch self {
    case .follower: .follower
    case .preCandidate: .preCandidate
    case .candidate: .candidate
    case .leader, .leading: .leader
    }
  }

  /// The votes of the current campaign, if there is one.
  package var votes: CampaignVotes? {
    switch self {
    case .preCandidate(let votes): votes
    case .candidate(let candidacy): candidacy.votes
    case .follower, .leader, .leading: nil
    }
  }
}

extension Replica {
  @inline(__always)
  package var role: Role { state.role }

  /// The candidate state, or nil in any other role.
  package var candidacy: Candidacy? {
    if case .candidate(let candidacy) = state { candidacy } else { nil }
  }

  /// The leader state, or nil in any other role.
  package var leadership: Leadership? {
    if case .leader(let leadership) = state { leadership.wrappedValue } else { nil }
  }

  /// The target of the leadership transfer, or `noNode` if there is none or the node is not the leader.
  package var transferee: NodeID {
    if case .leader(let leadership) = state { leadership.wrappedValue.transferee } else { noNode }
  }

  /// The index of the outdated snapshot that the leader has asked the application to replace. It is 0 if there is no such snapshot or if
  /// the node is not the leader.
  package var snapshotOutgrown: LogIndex {
    if case .leader(let leadership) = state { leadership.wrappedValue.snapshotOutgrown } else { 0 }
  }

  /// Returns how `voter` voted in the current campaign, or nil if it has not responded or there is no campaign.
  package func campaignVote(of voter: NodeID) -> Bool? { state.votes?.vote(of: voter) }

  /// Calls `function` with mutable access to the leader state, or does nothing if the node is not the leader. The state is discarded if the
  /// node steps down during the call.
  @inline(__always)
  mutating func withLeadership<Failure: Error>(_ function: (inout Self, inout Leadership) throws(Failure) -> Void) throws(Failure) {
    guard var leadership = takeLeadership() else { return }
    defer { restoreLeadership(leadership) }
    try function(&self, &leadership.wrappedValue)
  }

  /// Moves the leader state out, or returns nil if the node is not the leader. The caller must put it back.
  @inline(__always)
  mutating func takeLeadership() -> Boxed<Leadership>? {
    switch state {
    case .leader: break
    case .leading: preconditionFailure("the leader's state is already borrowed")
    case .follower, .preCandidate, .candidate: return nil
    }
    // Swap instead of copying, to avoid retaining the state.
    var taken = RoleState.leading
    swap(&state, &taken)
    switch consume taken {
    case .leader(let leadership): return leadership
    case .follower, .preCandidate, .candidate, .leading: return nil
    }
  }

  /// Puts the leader state back, unless the node has stepped down in the meantime.
  @inline(__always)
  mutating func restoreLeadership(_ leadership: consuming Boxed<Leadership>) {
    if case .leading = state { state = .leader(leadership) }
  }
}
