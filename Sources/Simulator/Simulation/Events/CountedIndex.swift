import Raft

/// A log index for which a leader counted fast votes during an event, and the state of that index at the end of the event.
package struct CountedIndex: Hashable, Sendable {
  /// A reason why the leader cannot decide an index or commit it on the fast track, no matter how many fast votes it has.
  package enum Blocker: Hashable, Sendable {
    /// An earlier index, given by the associated value, is still undecided.
    case undecided(LogIndex)
    /// An earlier index, given by the associated value, is still uncommitted.
    case uncommitted(LogIndex)
    /// A leadership transfer is in progress, during which the leader chooses no new values.
    case handingOver(to: NodeID)
    /// The leader has reached its limit on uncommitted entries.
    case tailFull
    case closed(FastTrackClosedReason)
  }

  package var leader: NodeID
  package var index: LogIndex
  /// The value that the leader chose for the index, or nil if it is undecided.
  package var placed: ContentID?
  /// The reason why the leader cannot decide the index or, if the index is already decided, cannot commit it on the fast track.
  package var blocker: Blocker?
}

extension CountedIndex {
  /// Captures the state of `index` at the leader. Returns nil if the node is no longer the leader.
  init?(_ index: LogIndex, at leader: Replica) {
    guard leader.role == .leader else { return nil }
    self.leader = leader.id
    self.index = index
    let last = leader.log.lastIndex
    let knownCommit = leader.log.knownCommit
    let reason = leader.fastTrackClosedReason
    if index <= last {
      placed = leader.log.entry(at: index)?.content ?? ContentID.none
      if index > knownCommit + 1 { blocker = .uncommitted(knownCommit + 1) }
      if let reason { blocker = .closed(reason) }
    } else if leader.transferee != noNode {
      blocker = .handingOver(to: leader.transferee)
    } else if index > last + 1 {
      blocker = .undecided(last + 1)
    } else if leader.config.uncommittedEntriesSizeMax != 0 && !Self.awaitsPayload(at: index, leader) {
      blocker = .tailFull
    }
  }

  /// Returns whether the leader has only the content IDs of the values proposed for `index`, and none of their payloads (rule E2).
  private static func awaitsPayload(at index: LogIndex, _ leader: Replica) -> Bool {
    leader.slots.entry(at: index) == nil
      && leader.leadership?.fast.possibleEntries.tally(at: index)?.values.allSatisfy { $0.lacksPayload } == true
  }
}
