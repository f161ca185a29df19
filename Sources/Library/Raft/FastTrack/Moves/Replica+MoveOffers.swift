/// A leader *offers moves* when it promises to append the loser of a collision at a later index (rule E10.2).
///
/// It begins once a fast quorum has answered it. With fewer nodes, no proposal could commit on votes, and the voters would sync twice for
/// nothing. Only an answer without the setting ends the offer, because that member may be of a release that would recover a moved entry.
extension Replica {
  /// Reads from a follower's append or heartbeat response whether it supports moves, and updates the leader's offer if that is news.
  @inline(__always)
  mutating func noteMoveSupport(in message: Message, _ leadership: inout Leadership) {
    guard message.kind.announcesMoves, message.from != id else { return }
    if config.rules.legacy.offersMovesOnlyToAll { return noteMoveSupportOfAll(in: message, &leadership) }
    if message.allowsMoves && leadership.moves.isOffered { return }
    if leadership.moves.noteAnswer(of: message.from, supports: message.allowsMoves) { reviseMoveOffer(&leadership) }
  }

  /// Recomputes the offer after an answer, and tells the followers if it has begun or ended.
  mutating func reviseMoveOffer(_ leadership: inout Leadership) {
    let wasOffered: Bool = leadership.moves.isOffered
    updateMoveOffer(&leadership)
    guard leadership.moves.isOffered != wasOffered else { return }
    // The followers would otherwise not hear of it until the next heartbeat. A withdrawal is urgent only for followers that then stop
    // proposing on the fast track.
    if leadership.moves.isOffered || policies.needsMoveOffer { broadcastAppend(&leadership) }
  }

  /// Recomputes whether the leader offers to move the losers of collisions. Answers of former members no longer count.
  mutating func updateMoveOffer(_ leadership: inout Leadership) {
    leadership.moves.keepAnswers(of: otherMembers)
    let isOffered: Bool = config.rules.legacy.offersMovesOnlyToAll ? allSupportMoves(leadership.moves) : mayOfferMoves(leadership.moves)
    if isOffered != leadership.moves.isOffered { record(.movesOffered(isOffered)) }
    leadership.moves.isOffered = isOffered
    rememberMoveOffer(isOffered)
  }

  /// Whether no member has answered without the setting, and the offer has begun or a fast quorum has answered.
  private func mayOfferMoves(_ moves: MoveLeadership) -> Bool {
    guard moves.objectors.isEmpty || broken.contains(.movesOfferedDespiteObjection) else { return false }
    if moves.isOffered || offersMovesWithoutQuorum { return true }
    let voters: NodeIDSet = tracker.config.voters.incoming.voters
    let answerCount: Int = voters.count { $0 == id || moves.supporters.contains($0) }
    return answerCount >= QuorumSize.fast(voters: voters.count)
  }

  var offersMovesWithoutQuorum: Bool { broken.contains(.movesOfferedWithoutQuorum) }

  var otherMembers: [NodeID] { tracker.progress.ids.filter { $0 != id } }

  /// For model checking only: the leader treats every member as allowing moves, which merges the states that differ in who has said so.
  package mutating func assumeMoveSupport() {
    withLeadership { replica, leadership in
      leadership.moves.supporters = NodeIDSet(replica.tracker.progress.ids)
      leadership.moves.objectors = NodeIDSet()
      leadership.moves.presumedSupporters = NodeIDSet()
      replica.updateMoveOffer(&leadership)
    }
  }

  /// Notes from the leader's append or heartbeat whether it offers to move a proposal that loses its index to a later one. If so, a
  /// collision costs no time, and this node may use the fast track at once.
  @inline(__always)
  mutating func noteMoveOffer(in message: Message) {
    guard config.rules.movesLosers else { return }
    rememberMoveOffer(message.allowsMoves)
    guard message.allowsMoves != proposer.isMoveOffered else { return }
    proposer.isMoveOffered = message.allowsMoves
    if message.allowsMoves && config.rules.yieldsUnderContention { proposer.contention.assumeQuiet() }
  }

  /// Rule E10.3: without an offer, the node proposes through the leader, because a collision would take longer than classic Raft.
  @inline(__always)
  package var awaitsMoveOffer: Bool { policies.needsMoveOffer && !proposer.isMoveOffered }
}
