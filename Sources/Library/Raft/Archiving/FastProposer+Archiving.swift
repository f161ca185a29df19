extension FastProposer: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(incarnation: incarnation)
    encoder.encode(isIncarnationStable)
    encoder.encode(isSuspended)
    encoder.encode(inFlight)
    encoder.encode(taken)
    encoder.encode(sequence)
    // Encode the contention detector only if it has changed from its initial state, which happens only with `ProtocolRules.yieldsUnderContention`.
    if contention != ContentionDetector() { encoder.encode(contention) }
    if !lost.isEmpty { encoder.encode(lost) }
    if let resendTimer, !encoder.omits(.clocks) { encoder.encode(resendTimer) }
    if isMoveOffered { encoder.encode("moves") }
    if wasMoveOffered { encoder.encode("earlier moves") }
    if reserved > 0 || searched > 0 {
      encoder.encode(reserved)
      encoder.encode(searched)
    }
  }
}

extension FastProposer.Pending: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(entry)
    encoder.encode(attempt)
    encoder.encode(lostAt)
    if !encoder.omits(.clocks) { encoder.encode(ticks) }
    if foreignEntryCountBefore > 0 { encoder.encode(foreignEntryCountBefore) }
    // The age is negated so that it cannot be mistaken for the optional count before it.
    if age > 0 && !encoder.omits(.clocks) { encoder.encode(-age) }
    if hasOutlivedLeader { encoder.encode("has outlived its leader") }
    if move != PendingMove() { encoder.encode(move) }
  }
}

extension FastProposer: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &incarnation)
    archive.serialize(&isIncarnationStable)
    archive.serialize(&isSuspended)
    archive.serialize(&inFlight, blank: Pending(entry: Entry()))
    archive.serialize(&firstIndex)
    archive.serialize(counter: &lastIndex)
    archive.serialize(counter: &taken)
    archive.serialize(&contention)
    archive.serialize(counter: &sequence)
    resolvedCount = inFlight.count { $0.isResolved }
    checkOrder()
  }
}

extension FastProposer.Pending: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&entry)
    archive.serialize(natural: &attempt)
    archive.serialize(natural: &ticks)
    archive.serialize(&lostAt, blank: 0) { $0.serialize(&$1) }
    archive.serialize(counter: &foreignEntryCountBefore)
    archive.serialize(&isResolved)
  }
}

extension FastProposer {
  /// Archives what ``serialize(with:)`` leaves out, because recordings without `ProtocolRules.boundsProposals` don't have it.
  mutating func serializeLifetimes(through archive: inout some StateArchive) {
    archive.serialize(&lost, blank: Pending(entry: Entry()))
    for position in lost.indices { archive.serialize(natural: &lost[position].age) }
    for position in inFlight.indices { archive.serialize(natural: &inFlight[position].age) }
  }

  /// Archives the state that recordings have had since release 0.14.
  mutating func serializeResending(through archive: inout some StateArchive) {
    var timer: ResendTimer = resendTimer ?? ResendTimer()
    archive.serialize(&timer)
    resendTimer = timer
    for position in inFlight.indices { archive.serialize(&inFlight[position].hasOutlivedLeader) }
  }

  /// Archives the state for proposals that the leader may move to a later index. Only recordings with `ProtocolRules.movesLosers` have it.
  mutating func serializeMoves(through archive: inout some StateArchive) {
    archive.serialize(&isMoveOffered)
    archive.serialize(counter: &reserved)
    archive.serialize(counter: &searched)
    for position in inFlight.indices { archive.serialize(&inFlight[position].move) }
    for position in lost.indices { archive.serialize(&lost[position].move) }
  }
}
