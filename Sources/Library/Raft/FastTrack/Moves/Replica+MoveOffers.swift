/// A leader *offers moves* when it promises to append the loser of a collision at a later index. It does so only while every member has the
/// setting, because an older release could recover a moved entry and commit it twice (rule E10.2).
///
/// A member that is down cannot say so, and a new leader then relies on the last offer that it saw. The member may return with an older
/// release, so a fast quorum must have answered. The rest are less than half of any election's voters (rule R1), and under rule E5 a
/// leader recovers only what more than half report.
extension Replica {
  /// Lets a new leader presume that the other members support moves if the previous leader offered them, so that a member that is down does
  /// not hold up the offer.
  mutating func inheritMoveSupport(_ leadership: inout Leadership) {
    guard proposer.wasMoveOffered || broken.contains(.silenceAllowsMoves) && config.rules.movesLosers else { return }
    leadership.moves.presumedSupporters = NodeIDSet(otherMembers)
  }

  /// Reads from a follower's append or heartbeat response whether it supports moves, and updates the leader's offer if that is news.
  @inline(__always)
  mutating func noteMoveSupport(in message: Message, _ leadership: inout Leadership) {
    guard message.kind.announcesMoves, message.from != id else { return }
    let isPresumed: Bool = leadership.moves.presumedSupporters.contains(message.from)
    if message.allowsMoves && leadership.moves.isOffered && !isPresumed { return }
    let hasChanged: Bool = message.allowsMoves != leadership.moves.supporters.contains(message.from)
    if hasChanged || isPresumed { changeMoveSupport(to: message, &leadership) }
  }

  /// Notes whether a member allows moves, and tells the followers if that begins or ends the offer.
  private mutating func changeMoveSupport(to response: Message, _ leadership: inout Leadership) {
    let wasOffered: Bool = leadership.moves.isOffered
    leadership.moves.presumedSupporters.remove(response.from)
    if response.allowsMoves { leadership.moves.supporters.insert(response.from) } else { leadership.moves.supporters.remove(response.from) }
    updateMoveOffer(&leadership)
    guard leadership.moves.isOffered != wasOffered else { return }
    // The followers would otherwise not hear of it until the next heartbeat. A withdrawal is urgent only for followers that then stop
    // proposing on the fast track.
    if leadership.moves.isOffered || policies.needsMoveOffer { broadcastAppend(&leadership) }
  }

  /// Recomputes whether the leader offers to move the losers of collisions: every other member must support that, and only a few of them
  /// may be merely presumed to.
  mutating func updateMoveOffer(_ leadership: inout Leadership) {
    let others: [NodeID] = otherMembers
    let supporters: [NodeID] = others.filter { leadership.moves.supporters.contains($0) }
    let presumed: [NodeID] = others.filter { leadership.moves.presumedSupporters.contains($0) }
    let coversEveryMember: Bool = !others.isEmpty && supporters.count + presumed.count == others.count
    let isOffered: Bool = coversEveryMember && presumed.count <= presumedSupporterCountMax
    if isOffered != leadership.moves.isOffered { record(.movesOffered(isOffered)) }
    leadership.moves.supporters = NodeIDSet(supporters)
    leadership.moves.presumedSupporters = NodeIDSet(presumed)
    leadership.moves.isOffered = isOffered
    proposer.wasMoveOffered = isOffered && config.rules.avoidsDelays
  }

  private var otherMembers: [NodeID] { tracker.progress.ids.filter { $0 != id } }

  /// How many members may be presumed to support moves without having answered: as many as a fast quorum can do without. A silent learner
  /// counts too, because it may become a voter.
  private var presumedSupporterCountMax: Int {
    if broken.contains(.movesOfferedWithoutQuorum) { return .max }
    if tracker.config.voters.isJoint { return 0 }
    let voterCount: Int = tracker.config.voters.incoming.voters.count
    return voterCount - QuorumSize.fast(voters: voterCount)
  }

  /// For model checking only: the leader treats every member as allowing moves, which merges the states that differ in who has said so.
  package mutating func assumeMoveSupport() {
    withLeadership { replica, leadership in
      leadership.moves.supporters = NodeIDSet(replica.tracker.progress.ids)
      leadership.moves.presumedSupporters = NodeIDSet()
      replica.updateMoveOffer(&leadership)
    }
  }

  /// Notes from the leader's append or heartbeat whether it offers to move a proposal that loses its index to a later one. If so, a
  /// collision costs no time, and this node may use the fast track at once.
  @inline(__always)
  mutating func noteMoveOffer(in message: Message) {
    guard config.rules.movesLosers else { return }
    proposer.wasMoveOffered = message.allowsMoves && config.rules.avoidsDelays
    guard message.allowsMoves != proposer.isMoveOffered else { return }
    proposer.isMoveOffered = message.allowsMoves
    if message.allowsMoves && config.rules.yieldsUnderContention { proposer.contention.assumeQuiet() }
  }

  /// Rule E10.3: without an offer, the node proposes through the leader, because a collision would take longer than classic Raft.
  @inline(__always)
  package var awaitsMoveOffer: Bool { policies.needsMoveOffer && !proposer.isMoveOffered }
}
