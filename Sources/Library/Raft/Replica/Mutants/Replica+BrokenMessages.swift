/// Mutants that send wrong messages or mishandle storage acknowledgements.
extension Replica {
  /// Injects a bug for tests: marks all entries up to `index` as stable, without checking which entries were actually written.
  mutating func countAsWritten(through index: LogIndex) {
    guard index >= log.unstable.offset, let term = log.unstable.term(at: index) else { return }
    log.unstable.stable(to: EntryPosition(term: term, index: index))
  }

  /// Injects bugs for tests: empties the slots that a fast proposal targets, so that it overwrites them. It does nothing in a correct node.
  @inline(__always)
  mutating func mutateSlots(before proposal: Message, after last: EntryPosition) {
    guard !broken.isSound, mayCastFastVotes(lastTerm: last.term) else { return }
    for entry in proposal.entries where entry.index > last.index {
      if broken.overwritesSlots && entry.index <= windowEnd(behind: last.index) { slots.makeRoom(for: entry) }
      if broken.contains(.staleSlotOverwritten) && !isFresh(at: entry.index) { slots.makeRoom(for: entry) }
    }
  }

  /// Injects the bug `votesForWhatIsProposed` for tests: votes for the proposed entries, whatever the node's slots hold.
  mutating func voteForProposed(_ entries: [Entry]) {
    guard leader != noNode, let last = entries.last else { return }
    send(Message(kind: .fastVote, to: leader, index: last.index, entries: entries))
  }
}

extension Message {
  /// The amount by which a vote request overstates the sender's last log index. Correct nodes leave this value at 0 and never read it.
  ///
  /// The `slotsCountAsLog` mutant (rule R8) stores the value in `rejectHint`, which vote requests don't otherwise use. Voters subtract the
  /// value from the request's last index, so that they still report every entry that rule R9 requires.
  var overclaim: LogIndex {
    get { min(rejectHint, index) }
    set { rejectHint = newValue }
  }
}
