import Raft

/// The leader's state, at the end of an event, for an index at which it counted fast votes.
public struct CountedIndex: Hashable, Sendable {
  /// Why a leader cannot act on the votes, regardless of how many it has.
  public enum Blocker: Hashable, Sendable {
    /// This earlier index is still undecided.
    case undecided(LogIndex)
    /// This earlier index is still uncommitted.
    case uncommitted(LogIndex)
    /// A leadership transfer is in progress, during which the leader decides nothing.
    case handingOver(to: NodeID)
    /// The leader has reached its limit on uncommitted entries.
    case tailFull
    case closed(FastTrackClosedReason)
  }

  public var leader: NodeID
  public var index: LogIndex
  /// The value that the leader chose for the index, or nil if it is undecided.
  public var placed: ContentID?
  /// What prevents the leader from deciding the index or, once decided, from committing it on the fast track.
  public var blocker: Blocker?
}

extension CountedIndex {
  /// Returns nil if the node is no longer the leader.
  init?(_ index: LogIndex, at leader: Replica) {
    guard leader.role == .leader else { return nil }
    (self.leader, self.index) = (leader.id, index)
    let (last, frontier, reason) = (leader.log.lastIndex, leader.log.frontier, leader.fastTrackClosedReason)
    if index <= last {
      placed = leader.log.entry(at: index)?.content ?? ContentID.none
      if index > frontier + 1 { blocker = .uncommitted(frontier + 1) }
      if let reason { blocker = .closed(reason) }
    } else if leader.transferee != noNode {
      blocker = .handingOver(to: leader.transferee)
    } else if index > last + 1 {
      blocker = .undecided(last + 1)
    } else if leader.config.uncommittedEntriesSizeMax != 0 && !Self.awaitsPayload(at: index, leader) {
      blocker = .tailFull
    }
  }

  /// Whether the leader knows the values at `index` only by their content IDs (rule E2).
  private static func awaitsPayload(at index: LogIndex, _ leader: Replica) -> Bool {
    leader.slots.entry(at: index) == nil
      && leader.leadership?.fast.possibleEntries.tally(at: index)?.values.allSatisfy(\.lacksPayload) == true
  }
}
