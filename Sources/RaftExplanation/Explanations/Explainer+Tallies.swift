import Raft
import RaftSimulation

/// The votes that a leader had counted at an index, as one of its records says.
struct CountedVotes {
  var index: LogIndex
  var content: ContentID
  var votesForContent: Int
  var votes: Int
  var voters: Int
}

/// What votes lead to, or what keeps them from that.
extension Explainer {
  /// The votes that let a leader decide, and those that commit a value fast, as this core counts.
  func needed(of voters: Int) -> (toDecide: Int, toCommit: Int) {
    let broken = settings.mutants.broken
    return (QuorumSize.classic(voters: voters, broken: broken), QuorumSize.fast(voters: voters, broken: broken))
  }

  /// The index as it was for its leader after the event.
  func countedIndex(_ tally: CountedVotes, by node: NodeID) -> CountedIndex? {
    circumstances.counted.first { $0.leader == node && $0.index == tally.index }
  }

  /// Whether the leader has decided the index in the event that is told of.
  func isDecidedNow(_ index: LogIndex, by node: NodeID) -> Bool {
    happened.contains { if case .decision(node, .decided(index, _, _, _, _, _, _)) = $0 { true } else { false } }
  }

  /// What keeps a leader from using votes that are enough; nil where they are not, or where it has used them.
  func hindrance(to tally: CountedVotes, of node: NodeID) -> CountedIndex.Hindrance? {
    guard let counted = countedIndex(tally, by: node), let hindrance = counted.hindrance, !isCommitted(tally.index) else { return nil }
    let (toDecide, toCommit) = needed(of: tally.voters)
    let isEnough = counted.placed.map { $0 == tally.content && tally.votesForContent >= toCommit } ?? (tally.votes >= toDecide)
    return isEnough ? hindrance : nil
  }

  /// `2 has to be decided first`
  func words(for hindrance: CountedIndex.Hindrance) -> String {
    switch hindrance {
    case .undecided(let index): "\(index) has to be decided first"
    case .uncommitted(let index): "\(index) has to be committed first"
    case .handingOver(let successor): "it hands over to \(nodeName(successor)), and decides nothing meanwhile"
    case .tailFull: "it decides nothing now, since its uncommitted entries have reached their limit"
    case .closed(let closure): "the fast track is closed (\(closure.words))"
    }
  }
}
