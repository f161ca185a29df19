import Raft

/// Why a proposal did not commit on the fast track at its original log index.
public struct FallBack: Hashable, Sendable {
  public enum Cause: Hashable, Sendable {
    /// The leader doesn't use the fast track, because its append already goes to every node.
    case leaderProposed
    case notOpenToProposer(ClassicReason)
    /// Another value won the index, so the proposal was retried at a later one or on the classic track.
    case lostIndex(LogIndex, winner: EntryValue?)
    /// Other values got so many votes that none could reach a fast quorum.
    case splitVote(votes: Int, needed: Int)
    case unreachableVoters(down: [NodeID], cutOff: [NodeID], needed: Int)
    /// The proposal did not reach these voters, or their votes were lost.
    case silentVoters([NodeID], needed: Int)
    /// The classic track committed the entry while the missing votes were in flight.
    case lateVotes(votes: Int, needed: Int)
    /// The entry had its votes, but an earlier one did not.
    case earlierIndex
    case trackClosed
    /// The leader chose the value without waiting for a quorum of votes.
    case decidedAlone(DecisionCause)
    /// A new leader recovered the value from the entries that its voters reported.
    case recovered(by: NodeID)
  }

  public let cause: Cause
  public let event: Int

  /// Whether the cause says why the votes fell short, which is known only once the classic track has committed the entry.
  var isAboutVotes: Bool {
    switch cause {
    case .splitVote, .unreachableVoters, .silentVoters, .lateVotes, .earlierIndex, .trackClosed: true
    case .leaderProposed, .notOpenToProposer, .lostIndex, .decidedAlone, .recovered: false
    }
  }
}
