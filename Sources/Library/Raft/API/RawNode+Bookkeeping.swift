extension RawNode {
  /// Returns the membership as of an applied index, which a snapshot at that index must carry.
  ///
  /// - Throws: ``RaftError/membershipUnknown(_:)`` if the application cannot have applied that index, or the log is compacted beyond it.
  public func membership(at index: LogIndex) throws(RaftError) -> ConfState {
    if let change: LogIndex = awaitedChanges.indexes.first, change <= index {
      throw .membershipUnknown("\(ConfChangeRefusal.changeUnanswered(index: change))")
    }
    // The log forgets a snapshot that is being written as soon as a newer one arrives.
    let lastDelivered: LogIndex = max(replica.log.applying, books?.wrappedValue.memberships.newestIndex ?? 0)
    guard index <= lastDelivered else { throw .membershipUnknown("no Ready has delivered index \(index) yet") }
    guard let members: ConfState = books?.wrappedValue.memberships.members(at: index) else {
      throw .membershipUnknown("index \(index) is older than the log, or than the index from which the node started")
    }
    return members
  }
}

extension RawNode {
  /// Whether the node has already accepted this forwarded proposal, so that the message is a duplicate from the network.
  func isRepeated(_ proposal: Message) -> Bool {
    guard replica.haltReason == nil, let numbers: Range<UInt64> = proposal.proposalNumbers else { return false }
    return books?.wrappedValue.forwards.containsAny(of: numbers, from: proposal.from) == true
  }

  /// Remembers the numbers of a forwarded proposal, so that a duplicate of it is dropped.
  mutating func noteAccepted(_ proposal: Message) {
    if let numbers: Range<UInt64> = proposal.proposalNumbers { books?.wrappedValue.forwards.add(numbers, from: proposal.from) }
  }

  /// Records the membership that the change at `index` has produced, for ``membership(at:)``, and drops the records that are out of date.
  mutating func noteChange(from former: ConfState, to members: ConfState, at index: LogIndex) {
    guard books != nil else { return }
    let lastCompacted: LogIndex = replica.log.storage.firstIndex() - 1
    books?.wrappedValue.memberships.forget(before: min(lastCompacted, index))
    books?.wrappedValue.memberships.add(members, from: index)
    // A new member may have the ID of a former one, and number its proposals from the start.
    books?.wrappedValue.forwards.forget { members.names($0) && !former.names($0) }
  }

  /// Records the membership of the snapshot in `ready`, and gives its read states the application's own contexts again, dropping those that
  /// no read waits for.
  @inline(never)
  mutating func keepBooks(on ready: inout Ready) {
    guard books != nil else { return }
    if let snapshot: Snapshot = ready.snapshot {
      books?.wrappedValue.memberships.add(snapshot.confState, from: snapshot.index)
      // The snapshot may hide that a member was replaced, and the new one's proposals must not be taken for repeats of the old one's.
      books?.wrappedValue.forwards = ReceivedForwards()
    }
    ready.readStates = ready.readStates.compactMap { books?.wrappedValue.reads.finish($0) }
  }

  /// Expires old reads, and ends the leader's wait for snapshots whose delivery the application has never reported. Call this after the
  /// tick has been recorded, because it may give the node further inputs.
  mutating func tickBooks() {
    let electionTicks: Int = replica.config.electionTicks
    books?.wrappedValue.reads.tick(electionTicks: electionTicks)
    let progress: ProgressMap = replica.role == .leader ? replica.tracker.progress : ProgressMap()
    for follower in books?.wrappedValue.snapshots.tick(progress: progress, electionTicks: electionTicks) ?? [] {
      replica.note(.info, "\(replica.name) asks \(follower.hexadecimalName) whether it has the snapshot, since nobody has reported that")
      // The leader then probes after the snapshot, and sends it again only if the follower rejects that.
      stepSnapshotStatus(of: follower, succeeded: true)
    }
  }
}
