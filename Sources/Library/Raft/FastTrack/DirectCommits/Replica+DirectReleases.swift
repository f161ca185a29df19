/// The leader's part in direct commits. It *releases* an index, which permits the proposer to count a quorum and commit by itself, and it
/// delays the reads that could miss such a commit (rules E6.1, E6.4).
extension Replica {
  /// Remembers whether a fast proposer wants to count the voters' replies itself (a direct commit). The leader needs to know that when it
  /// appends the entry, which may be long after the proposal arrived.
  mutating func noteAsker(of proposal: Message, _ leadership: inout Leadership) {
    if proposal.wantsDirectCommit && tracker.progress.position(of: proposal.from) != nil {
      leadership.direct.askers.insert(proposal.from)
    } else {
      leadership.direct.askers.remove(proposal.from)
    }
  }

  /// For model checking only: the leader acts as if these nodes had asked for direct commits, so that states that differ only in who has
  /// asked become equal.
  package mutating func assumeAskers(_ nodes: NodeIDSet) { withLeadership { $1.direct.askers = nodes } }

  /// Whether the proposal in the leader's slot at `index` is from a node that counts the replies itself. That node needs the leader's
  /// append to do so, so the leader appends without waiting for votes (rule E6.1).
  mutating func isAwaitedDirectly(at index: LogIndex, _ leadership: inout Leadership) -> Bool {
    guard config.rules.commitsDirectly, let entry: Entry = slots.entry(at: index) else { return false }
    return leadership.direct.askers.contains(entry.content.node)
  }

  /// Rule E6.1: lets a follower commit the entries that the leader has just appended for it. The fast track must be open, so that every
  /// configuration change up to them is committed, and the follower can count with the same voters as the leader.
  mutating func releaseEntries(from first: LogIndex, to proposer: NodeID, _ leadership: inout Leadership) {
    guard proposer != id, tracker.progress.position(of: proposer) != nil else { return }
    guard closedReason(&leadership) == nil || broken.contains(.releasesWhileClosed) else { return }
    for index in first...log.lastIndex {
      leadership.direct.release(index, to: proposer)
      record(.indexReleased(index: index, proposer: proposer))
    }
    copyAcknowledgement(of: log.lastIndex, to: proposer)
  }

  /// Raises a read index to the highest index that a follower may commit by itself. That follower may already have told its client of the
  /// commit, so a read must include the entry (rule E6.4).
  func readIndex(atLeast commit: LogIndex, _ leadership: inout Leadership) -> LogIndex {
    broken.contains(.readsIgnoreRelease) ? commit : max(commit, leadership.direct.released)
  }

  /// Rule E6.4: answers a read once its index is known to be committed. Until then the entry may be lost, and the reader would wait forever.
  mutating func respondOnceCommitted(to request: Message, index: LogIndex, _ leadership: inout Leadership) {
    if index <= log.knownCommit { return respond(to: request, index: index) }
    leadership.direct.heldReads.append(DirectLeadership.HeldRead(request: request, index: index))
    record(.readHeld(index: index, from: request.from.ifAny ?? id))
  }

  /// Answers the reads that waited for their read index to commit, and forgets which proposers waited for the committed entries. Call this
  /// whenever one of the leader's commit indexes advances.
  mutating func finishReleasedEntries(_ leadership: inout Leadership) {
    let commit: LogIndex = log.knownCommit
    leadership.direct.forgetWaiters(through: commit)
    if leadership.direct.heldReads.isEmpty { return }
    for read in leadership.direct.heldReads where read.index <= commit {
      record(.reasoned(.heldRead(index: read.index)))
      respond(to: read.request, index: read.index)
    }
    leadership.direct.heldReads.removeAll { $0.index <= commit }
  }
}
