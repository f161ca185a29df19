/// Rule E9.3: a granted pre-vote can carry its commit position in fields that release 0.6 does not read.
///
/// That release takes the index from a granted pre-vote, but stays in its term, which is unsafe if the entry is from an earlier term than
/// the sender's.
extension Message {
  var isGrantedPreVote: Bool { kind == .preVoteResponse && !reject }

  /// The commit position that a message of an election carries, hidden or not.
  package var sharedCommit: EntryPosition? { commitPosition ?? hiddenCommitPosition }

  /// The commit position that a granted pre-vote carries in `commit` and `rejectHint`, where release 0.6 does not look for it.
  var hiddenCommitPosition: EntryPosition? {
    guard isGrantedPreVote, commit > 0, commitPosition == nil else { return nil }
    return EntryPosition(term: Term(rejectHint), index: commit)
  }

  /// Stores a granted pre-vote's commit position in `commit` and `rejectHint`, where release 0.6 does not look for it.
  mutating func setHiddenCommitPosition(_ position: EntryPosition) {
    commit = position.index
    rejectHint = position.term.value
  }

  /// The message as release 0.7 sent it, or nil if it hides nothing. Share tokens have digests of that form.
  var revealingCommitPosition: Message? {
    guard let position: EntryPosition = hiddenCommitPosition else { return nil }
    var message: Message = self
    message.commitPosition = position
    message.commit = 0
    message.rejectHint = 0
    return message
  }
}
