import Raft
import RaftExplanation
import RaftSimulation

/// One proposal in both lanes of a race.
public struct RaceRow: Hashable, Sendable {
  /// The request, by the same name in both lanes.
  public var request: RequestID
  /// What was proposed, in few letters.
  public var tag: String
  /// When it was proposed, in microseconds; the same in both lanes.
  public var proposedAt: UInt64
  /// What became of it with the fast track.
  public var fast: ProposalResult
  /// What became of it without.
  public var classic: ProposalResult
  /// How far it has come with the fast track.
  public var fastProgress: RaceProgress
  /// How far it has come without.
  public var classicProgress: RaceProgress

  /// By how many microseconds the fast lane committed it earlier; negative when it was later, nil while either lane has not committed it.
  public var microsecondsAhead: Int64? {
    guard let one = fast.microseconds, let other = classic.microseconds else { return nil }
    return Int64(other) - Int64(one)
  }

  /// The same as the difference of whole milliseconds, so that the numbers on a screen add up.
  public var millisecondsAhead: Int? {
    guard let one = fast.microseconds, let other = classic.microseconds else { return nil }
    return Int(other / 1000) - Int(one / 1000)
  }

  /// How many message delays the fast lane needed less until somebody knew the commit; negative when it needed more, nil when either lane
  /// has not committed it, or by no single path of messages.
  public var delaysAhead: Int? {
    guard let one = fast.delaysToCommit, let other = classic.delaysToCommit else { return nil }
    return other - one
  }

  /// Which lane is ahead with it; nil when neither is.
  public var leader: CommitTrack? {
    switch (fast.isCommitted, classic.isCommitted) {
    case (true, false): return .fast
    case (false, true): return .classic
    case (false, false): return nil
    case (true, true):
      let difference = delaysAhead ?? (fast.microseconds ?? 0 < classic.microseconds ?? 0 ? 1 : -1)
      return difference == 0 ? nil : difference > 0 ? .fast : .classic
    }
  }

  /// The row in words.
  public var text: String {
    "\(tag) (\(nodeName(request.client))): fast \(fast.text); classic \(classic.text)"
      + (delaysAhead.map { "; " + Self.words(ahead: $0) } ?? "")
  }

  static func words(ahead delays: Int) -> String {
    if delays == 0 { return "level" }
    return "\(delays > 0 ? "fast" : "classic") ahead by \(counted(abs(delays), "message delay"))"
  }
}

/// How a race stands.
public struct RaceStanding: Hashable, Sendable {
  /// How many proposals were made.
  public var proposalCount: Int
  /// How many are committed with the fast track.
  public var fastCommitCount: Int
  /// How many are committed without.
  public var classicCommitCount: Int
  /// Over how many proposals message delays can be compared.
  public var comparedCount: Int
  /// How many message delays the fast lane needed less in all of these.
  public var delaysAhead: Int
  /// By how many microseconds the fast lane committed all of them earlier that both have committed; negative when it was later.
  public var microsecondsAhead: Int64
  /// How many proposals of the fast lane fell back to the classic track.
  public var fallBackCount: Int

  /// Which lane is ahead: by commits, then by message delays; nil when they are level.
  public var leader: CommitTrack? {
    if fastCommitCount != classicCommitCount { return fastCommitCount > classicCommitCount ? .fast : .classic }
    return delaysAhead == 0 ? nil : delaysAhead > 0 ? .fast : .classic
  }

  /// The standing in one line.
  public var text: String {
    if proposalCount == 0 { return "nothing is proposed yet" }
    let counts = "fast \(fastCommitCount) of \(proposalCount) committed, classic \(classicCommitCount)"
    let delays = comparedCount == 0 ? "" : "; " + RaceRow.words(ahead: delaysAhead) + " over \(counted(comparedCount, "proposal"))"
    let fallBacks = fallBackCount == 0 ? "" : "; \(counted(fallBackCount, "fall-back"))"
    return counts + delays + fallBacks
  }
}
