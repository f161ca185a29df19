import Raft

/// An index at which a leader has counted fast votes in an event, as it was for the leader when the event had happened.
public struct CountedIndex: Hashable, Sendable {
  /// What keeps a leader from using votes, however many there are.
  public enum Hindrance: Hashable, Sendable {
    /// This index, which comes before, has no decision yet.
    case undecided(LogIndex)
    /// This index, which comes before, is not committed yet.
    case uncommitted(LogIndex)
    /// The leader hands its leadership over, and decides nothing meanwhile.
    case handingOver(to: NodeID)
    /// The leader's entries that are not committed have reached their limit.
    case tailFull
    /// The fast track is closed.
    case closed(FastTrackClosure)
  }

  /// The leader.
  public var leader: NodeID
  /// The index.
  public var index: LogIndex
  /// What the leader has placed there; nil while it has decided nothing.
  public var placed: ContentID?
  /// What keeps it from deciding there, or, where it has, from committing that fast.
  public var hindrance: Hindrance?
}

extension CountedIndex {
  /// Looks at a leader; nil where the node leads no more.
  init?(_ index: LogIndex, at leader: Replica) {
    guard leader.role == .leader else { return nil }
    (self.leader, self.index) = (leader.id, index)
    let (last, frontier, closure) = (leader.log.lastIndex, leader.log.frontier, leader.fastTrackClosure)
    if index <= last {
      placed = leader.log.entry(at: index)?.content ?? ContentID.none
      if index > frontier + 1 { hindrance = .uncommitted(frontier + 1) }
      if let closure { hindrance = .closed(closure) }
    } else if leader.transferee != noNode {
      hindrance = .handingOver(to: leader.transferee)
    } else if index > last + 1 {
      hindrance = .undecided(last + 1)
    } else if leader.config.uncommittedEntriesSizeMax != 0 {
      hindrance = .tailFull
    }
  }
}
