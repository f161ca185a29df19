import Raft
import RaftExplanation
import RaftSimulation

/// What became of a proposal in one cluster.
public struct ProposalResult: Hashable, Sendable {
  /// The event in which it was proposed.
  public var proposedByEvent: Int
  /// The index at which it was committed first, if it is.
  public var index: LogIndex?
  /// On which track.
  public var track: CommitTrack?
  /// The event in which the first node knew the commit.
  public var committedByEvent: Int?
  /// The message delays from the proposal until the first node, the leader, knew the commit; nil when a tick or another request caused it.
  public var delaysToCommit: Int?
  /// The message delays until the proposer knew it, likewise.
  public var delaysAtProposer: Int?
  /// The message delays until every live node knew it; nil while one does not, or when one was told by another cause.
  public var delaysEverywhere: Int?
  /// The time from the proposal until the first node knew the commit, in microseconds.
  public var microseconds: UInt64?
  /// The time until the proposer knew it, in microseconds.
  public var microsecondsAtProposer: UInt64?
  /// The time until every live node knew it, in microseconds.
  public var microsecondsEverywhere: UInt64?
  /// Why it did not go the straight fast way: each reason with the event that shows it. Empty in a classic cluster.
  public var fallBacks: [FallBack] = []

  /// Whether it is committed.
  public var isCommitted: Bool { index != nil }

  /// The result in words.
  public var text: String {
    guard let index, let track else { return "waits" + reasons }
    let delays = delaysToCommit.map { counted($0, "message delay") } ?? "no single path of messages"
    return "\(index) \(track == .fast ? "!" : "=") after \(delays)" + reasons
  }

  private var reasons: String { fallBacks.isEmpty ? "" : " (" + fallBacks.map(\.text).joined(separator: "; ") + ")" }
}
