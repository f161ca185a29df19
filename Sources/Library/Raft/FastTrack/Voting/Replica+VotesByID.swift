/// Rule E2: votes that carry a content ID and a digest instead of the payload.
///
/// The leader normally has the payload from the proposal. If the proposal was lost, the leader asks one voter to repeat its vote in full.
extension Replica {
  @inline(__always)
  var digest: PayloadDigest { config.hasRedactedPayloads ? .redacted : .computed }

  /// Whether this node's votes omit payloads. A follower omits them only if the leader has announced support for such votes, because any
  /// other leader would mistake a missing payload for an empty one.
  @inline(__always)
  var votesByID: Bool { leader == id ? config.rules.votesByContentID : leaderAcceptsVotesByID }

  /// Records whether the leader's message announces support for votes without payloads.
  @inline(__always)
  mutating func noteVoteFormat(ofLeader message: Message) {
    if config.rules.votesByContentID { leaderAcceptsVotesByID = message.acceptsVotesByID }
  }

  /// Asks a voter to resend its votes with their payloads. The leader can't decide an index without the payload.
  ///
  /// A vote can reach the leader before the proposal does, so the payload may still be on its way. The leader therefore asks only once,
  /// when its own vote would complete a classic quorum at that index. If the payload still doesn't arrive, the leader decides the index
  /// after a timeout (rule L3).
  ///
  /// - Parameter counted: The votes from `voter` that were just counted and have no payload.
  mutating func requestPayloads(of counted: [Entry], from voter: NodeID, _ leadership: inout Leadership) {
    let threshold: Int = max(QuorumSize.classic(voters: tracker.config.voters.incoming.voters.count) - 1, 1)
    let wanted: [Entry] = counted.filter { entry in
      guard let tally: PossibleEntries.Tally = leadership.fast.possibleEntries.tally(at: entry.index) else { return false }
      return entry.index > log.lastIndex && tally.votes.count == threshold && tally.values.allSatisfy { $0.lacksPayload }
    }
    guard let first: Entry = wanted.first else { return }
    send(Message(kind: .fastVote, to: voter, index: first.index, entries: wanted, reject: true))
  }

  /// Answers the leader's request for payloads that it lacks, by repeating the votes with their payloads. Like any votes, they are sent
  /// only if the last log entry is from the current term (rule R2).
  mutating func repeatVotesInFull(from first: LogIndex, through last: LogIndex?, askedBy sender: NodeID) {
    guard role == .follower, sender == leader, mayCastFastVotes, let last else { return }
    if tracksFreshness { return voteForFreshSlots(from: first, through: last, repeatCount: 0, omitsPayloads: false) }
    let positions: Range<Int> = slots.positions(from: first, through: last)
    observeVotes(for: positions)
    sendVotes(slots.entries(at: positions, 0..<0))
  }

  /// Returns the values whose payloads the leader has, and which it can therefore append. A payload comes either from a vote or from the
  /// leader's own self-approved entry.
  mutating func withPayloads(_ values: [Entry], slot: Entry?) -> [Entry] {
    var complete: [Entry] = []
    for value in values {
      if value.lacksPayload, let slot, slot.content == value.content {
        requireSamePayload(slot, value)
        complete.append(slot)
      } else if !value.lacksPayload || broken.contains(.decidesWithoutPayload) {
        complete.append(value)
      }
    }
    return complete
  }
}
