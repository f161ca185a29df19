/// Rule E10.2: a leader offers moves only while every member has the setting, because an older release could recover a moved entry.
extension Replica {
  @inline(__always)
  mutating func noteMoveSupport(in message: Message, _ leadership: inout Leadership) {
    guard message.kind.announcesMoves, message.from != id else { return }
    if message.allowsMoves && leadership.moves.isOffered { return }
    if message.allowsMoves != leadership.moves.supporters.contains(message.from) { changeMoveSupport(to: message, &leadership) }
  }

  private mutating func changeMoveSupport(to response: Message, _ leadership: inout Leadership) {
    if response.allowsMoves { leadership.moves.supporters.insert(response.from) } else { leadership.moves.supporters.remove(response.from) }
    updateMoveOffer(&leadership)
    // The followers would otherwise not hear of the offer until the next heartbeat.
    if leadership.moves.isOffered { broadcastAppend(&leadership) }
  }

  mutating func updateMoveOffer(_ leadership: inout Leadership) {
    let others: [NodeID] = tracker.progress.ids.filter { $0 != id }
    let supporters: [NodeID] = others.filter { leadership.moves.supporters.contains($0) }
    let isOffered: Bool = !others.isEmpty && supporters == others
    if isOffered != leadership.moves.isOffered { record(direct: .movesOffered(isOffered)) }
    leadership.moves.supporters = NodeIDSet(supporters)
    leadership.moves.isOffered = isOffered
  }

  /// Makes a leader treat every member as having the setting, so that a search need not tell apart which of them have said so.
  package mutating func assumeMoveSupport() {
    withLeadership { replica, leadership in
      leadership.moves.supporters = NodeIDSet(replica.tracker.progress.ids)
      replica.updateMoveOffer(&leadership)
    }
  }

  /// Takes the offer, or its absence, from the leader's append or heartbeat.
  @inline(__always)
  mutating func noteMoveOffer(in message: Message) {
    guard config.movesLosers, message.allowsMoves != proposer.isMoveOffered else { return }
    proposer.isMoveOffered = message.allowsMoves
    if message.allowsMoves && config.yieldsUnderContention { proposer.contention.assumeQuiet() }
  }

  /// Archives the state that exists only with ``Config/movesLosers``.
  mutating func serializeMoves(through archive: inout some StateArchive) {
    proposer.serializeMoves(through: &archive)
    withLeadership { archive.serialize(&$1.moves) }
  }
}
