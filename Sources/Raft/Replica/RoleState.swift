/// A node's role, with what only a node in this role has. It changes in the `become…` functions of ``Replica`` only.
package enum RoleState: Hashable, Sendable {
  /// Follows a leader, or waits for one.
  case follower
  /// Asks whether it would be elected.
  case preCandidate(CampaignVotes)
  /// Asks for votes.
  case candidate(Candidacy)
  /// Leads. A leader's functions take the leadership out for each message, so it has to be cheap to move.
  case leader(Boxed<Leadership>)
  /// Leads, while a leader's function has the leadership in its hands and changes it where it is, uncopied. Never between two steps.
  case leading

  /// The role alone.
  @inline(__always)
  package var role: Role {
    switch self {
    case .follower: .follower
    case .preCandidate: .preCandidate
    case .candidate: .candidate
    case .leader, .leading: .leader
    }
  }

  /// The votes of the campaign that is under way, if one is.
  package var votes: CampaignVotes? {
    switch self {
    case .preCandidate(let votes): votes
    case .candidate(let candidacy): candidacy.votes
    case .follower, .leader, .leading: nil
    }
  }
}

extension Replica {
  /// The node's role.
  @inline(__always)
  package var role: Role { state.role }

  /// What only a candidate has; nil in every other role.
  package var candidacy: Candidacy? {
    if case .candidate(let candidacy) = state { candidacy } else { nil }
  }

  /// What only a leader has; nil in every other role.
  package var leadership: Leadership? {
    if case .leader(let leadership) = state { leadership.wrappedValue } else { nil }
  }

  /// Whom the leadership is being transferred to; `noNode` when it is not, and at nodes that do not lead.
  package var transferee: NodeID {
    if case .leader(let leadership) = state { leadership.wrappedValue.transferee } else { noNode }
  }

  /// The index of the snapshot that a leader waits to see replaced by a newer one; 0 when it does not, and at nodes that do not lead.
  package var snapshotOutgrown: LogIndex {
    if case .leader(let leadership) = state { leadership.wrappedValue.snapshotOutgrown } else { 0 }
  }

  /// How a node answered the campaign that is under way here; nil when it has not, or when there is none.
  package func campaignVote(of voter: NodeID) -> Bool? { state.votes?.vote(of: voter) }

  /// Hands the leadership to a leader's function, which may change it; nothing happens at a node that does not lead. If the node has stepped
  /// down when the function returns, the leadership is gone.
  @inline(__always)
  mutating func lead<Failure: Error>(_ function: (inout Self, inout Leadership) throws(Failure) -> Void) throws(Failure) {
    guard var leadership = takeLeadership() else { return }
    defer { giveBack(leadership) }
    try function(&self, &leadership.wrappedValue)
  }

  /// Takes the leadership out of a leader's state, to be given back; nil at a node that does not lead.
  @inline(__always)
  mutating func takeLeadership() -> Boxed<Leadership>? {
    switch state {
    case .leader: break
    case .leading: preconditionFailure("a leader's function has the leadership already")
    case .follower, .preCandidate, .candidate: return nil
    }
    // Exchanged, not copied: nothing of it is retained.
    var taken = RoleState.leading
    swap(&state, &taken)
    switch consume taken {
    case .leader(let leadership): return leadership
    case .follower, .preCandidate, .candidate, .leading: return nil
    }
  }

  /// Gives the leadership back, unless the node has stepped down meanwhile.
  @inline(__always)
  mutating func giveBack(_ leadership: consuming Boxed<Leadership>) {
    if case .leading = state { state = .leader(leadership) }
  }
}

extension RoleState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(role)
    switch self {
    case .preCandidate(let votes): encoder.encode(votes)
    case .candidate(let candidacy): encoder.encode(candidacy)
    case .leader(let leadership): encoder.encode(leadership.wrappedValue)
    case .follower, .leading: break
    }
  }
}

extension RoleState: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    var role = role
    archive.pass(&role)
    switch role {
    case .follower: self = .follower
    case .preCandidate:
      var votes = votes ?? CampaignVotes()
      archive.pass(&votes)
      self = .preCandidate(votes)
    case .candidate:
      var candidacy = if case .candidate(let candidacy) = self { candidacy } else { Candidacy() }
      archive.pass(&candidacy)
      self = .candidate(candidacy)
    case .leader:
      var leadership = if case .leader(let leadership) = self { leadership.wrappedValue } else { Leadership(pendingConfIndex: 0, noop: 0) }
      archive.pass(&leadership)
      self = .leader(Boxed(wrappedValue: leadership))
    }
  }
}
