/// What mutants send and take for written.
extension Replica {
  /// Takes everything up to an index for written, whatever was written there.
  mutating func countAsWritten(through index: LogIndex) {
    guard index >= log.unstable.offset, let term = log.unstable.term(at: index) else { return }
    log.unstable.stable(to: EntryPosition(term: term, index: index))
  }

  /// `votesForWhatIsProposed`: votes for what is proposed, whatever the slots hold.
  mutating func voteForProposed(_ entries: [Entry]) {
    guard leader != noNode, let last = entries.last else { return }
    send(Message(kind: .fastVote, to: leader, index: last.index, entries: entries))
  }
}

extension Message {
  /// By how many indexes a request for a vote claims more than its sender's log. It is 0 at a correct node, and none reads it.
  ///
  /// A mutant of rule R8 says so in a field that requests have no use for. So its voters still report all that rule R9 asks for.
  var overclaim: LogIndex {
    get { min(rejectHint, index) }
    set { rejectHint = newValue }
  }
}
