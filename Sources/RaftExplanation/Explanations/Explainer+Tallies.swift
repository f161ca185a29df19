import Raft
import RaftSimulation

/// The votes that a leader had counted at an index when it recorded a decision.
struct CountedVotes {
  var index: LogIndex
  var content: ContentID
  var votesForContent: Int
  var votes: Int
  var voters: Int
}

/// What counted votes lead to, and what can keep the leader from acting on them.
extension Explainer {
  /// The thresholds for choosing a value and for a fast commit, taking mutants into account.
  func needed(of voters: Int) -> (toDecide: Int, toCommit: Int) {
    let broken = settings.mutants.broken
    return (QuorumSize.classic(voters: voters, broken: broken), QuorumSize.fast(voters: voters, broken: broken))
  }

  /// The leader's view of the index after the event.
  func countedIndex(_ tally: CountedVotes, by node: NodeID) -> CountedIndex? {
    circumstances.counted.first { $0.leader == node && $0.index == tally.index }
  }

  /// Whether the leader decided the index in this event.
  func isDecidedNow(_ index: LogIndex, by node: NodeID) -> Bool {
    happened.contains { if case .decision(node, .decided(index, _, _, _, _, _, _)) = $0 { true } else { false } }
  }

  /// What keeps the leader from acting on votes that are enough. Nil if they are not enough or it has acted.
  func hindrance(to tally: CountedVotes, of node: NodeID) -> CountedIndex.Blocker? {
    guard let counted = countedIndex(tally, by: node), let hindrance = counted.hindrance, !isCommitted(tally.index) else { return nil }
    let (toDecide, toCommit) = needed(of: tally.voters)
    let isEnough = counted.placed.map { $0 == tally.content && tally.votesForContent >= toCommit } ?? (tally.votes >= toDecide)
    return isEnough ? hindrance : nil
  }

  func words(for hindrance: CountedIndex.Blocker) -> String {
    switch hindrance {
    case .undecided(let index): "index \(index) has to be decided first"
    case .uncommitted(let index): "index \(index) has to commit first"
    case .handingOver(let successor): "it cannot decide while it is transferring leadership to \(nodeName(successor))"
    case .tailFull: "it cannot decide now, because its uncommitted entries have reached their limit"
    case .closed(let closure): "the fast track is closed (\(closure.phrase))"
    }
  }
}
