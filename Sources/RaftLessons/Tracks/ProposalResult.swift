import Raft
import RaftExplanation
import RaftSimulation

/// The result of a proposal in one cluster.
public struct ProposalResult: Hashable, Sendable {
  /// The event in which it was proposed.
  public var proposedByEvent: Int
  /// The index at which it first committed, if any.
  public var index: LogIndex?
  /// The track that committed it.
  public var track: CommitTrack?
  /// The event in which the leader committed it.
  public var committedByEvent: Int?
  /// The message delays until the leader committed it, or nil if a tick or another request caused the commit.
  public var delaysToCommit: Int?
  /// The message delays until the proposer learned of the commit, or nil in the same cases.
  public var delaysAtProposer: Int?
  /// The message delays until every live node learned of the commit, or nil in the same cases.
  public var delaysEverywhere: Int?
  /// The time until the leader committed it, in microseconds.
  public var microseconds: UInt64?
  /// The time until the proposer learned of the commit, in microseconds.
  public var microsecondsAtProposer: UInt64?
  /// The time until every live node learned of the commit, in microseconds.
  public var microsecondsEverywhere: UInt64?
  /// The reasons why it did not commit directly on the fast track. Empty in a classic cluster.
  public var fallBacks: [FallBack] = []

  public var isCommitted: Bool { index != nil }

  /// A one-line description.
  public var text: String {
    guard let index, let track else { return "waits" + reasons }
    let delays = delaysToCommit.map { counted($0, "message delay") } ?? "no single path of messages"
    return "\(index) \(track == .fast ? "!" : "=") after \(delays)" + reasons
  }

  private var reasons: String { fallBacks.isEmpty ? "" : " (" + fallBacks.map(\.text).joined(separator: "; ") + ")" }
}
