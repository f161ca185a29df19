/// Up to release 0.11, a leader offered moves only while every member supported them. A new leader presumed that of a few silent members,
/// if it had seen its predecessor's offer.
extension Replica {
  /// Remembers the last offer that this node has seen or made, for the time when it leads.
  @inline(__always)
  mutating func rememberMoveOffer(_ isOffered: Bool) {
    if config.rules.legacy.offersMovesOnlyToAll { proposer.wasMoveOffered = isOffered && config.rules.avoidsDelays }
  }

  /// Lets a new leader presume that the other members support moves if the previous leader offered them.
  mutating func inheritMoveSupport(_ leadership: inout Leadership) {
    guard config.rules.legacy.offersMovesOnlyToAll else { return }
    guard proposer.wasMoveOffered || broken.contains(.silenceAllowsMoves) && config.rules.movesLosers else { return }
    leadership.moves.presumedSupporters = NodeIDSet(otherMembers)
  }

  /// Reads from a follower's response whether it supports moves, which replaces any presumption.
  mutating func noteMoveSupportOfAll(in response: Message, _ leadership: inout Leadership) {
    let isPresumed: Bool = leadership.moves.presumedSupporters.contains(response.from)
    if response.allowsMoves && leadership.moves.isOffered && !isPresumed { return }
    let hasChanged: Bool = response.allowsMoves != leadership.moves.supporters.contains(response.from)
    guard hasChanged || isPresumed else { return }
    leadership.moves.presumedSupporters.remove(response.from)
    if response.allowsMoves { leadership.moves.supporters.insert(response.from) } else { leadership.moves.supporters.remove(response.from) }
    reviseMoveOffer(&leadership)
  }

  /// Whether every other member supports moves, and only a few of them are merely presumed to.
  func allSupportMoves(_ moves: MoveLeadership) -> Bool {
    let otherCount: Int = otherMembers.count
    let coversEveryMember: Bool = otherCount > 0 && moves.supporters.count + moves.presumedSupporters.count == otherCount
    return coversEveryMember && moves.presumedSupporters.count <= presumedSupporterCountMax
  }

  /// As many members as a fast quorum can do without. A silent learner counts too, because it may become a voter.
  private var presumedSupporterCountMax: Int {
    if offersMovesWithoutQuorum { return .max }
    if tracker.config.voters.isJoint { return 0 }
    let voterCount: Int = tracker.config.voters.incoming.voters.count
    return voterCount - QuorumSize.fast(voters: voterCount)
  }
}
