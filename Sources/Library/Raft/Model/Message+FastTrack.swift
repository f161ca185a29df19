extension Message {
  /// Whether any fast-track field is set.
  var hasFastTrackFields: Bool {
    if fastPath || fastCommit != 0 { return true }
    for position in entries.indices where !entries[position].content.isNone || entries[position].insertedBy != .unknown { return true }
    return false
  }

  /// In the rejection of a fast proposal, the first index at which the sender has no entry (rule L5).
  package var freeIndex: LogIndex {
    get { rejectHint }
    set { rejectHint = newValue }
  }

  /// Whether this is the leader's request to repeat a vote with its payloads (rule E2). It looks like a rejection without a free index.
  package var isPayloadRequest: Bool { kind == .fastVote && reject && freeIndex == 0 }

  private static let leaderOnlyContext: [UInt8] = Array("Alone".utf8)

  /// Whether this fast proposal was sent to no other node than the leader, so that no votes will follow.
  var isForLeaderOnly: Bool {
    get { hasAttachments && context == Self.leaderOnlyContext }
    set { context = newValue ? Self.leaderOnlyContext : [] }
  }

  /// In a classic proposal, for how many more ticks a node may hold it (rule E7.2). It is 0 unless the proposal is a handover.
  package var handoverTicks: UInt64 {
    get { index }
    set { index = newValue }
  }

  /// In a fast proposal, the term whose leader may move it, or 0 (rule E10.3).
  package var moveTerm: Term {
    get { logTerm }
    set { logTerm = newValue }
  }

  /// Whether this tells a proposer that no moved entry will ever commit for its proposal (rule E10.6).
  package var isMoveRefusal: Bool { kind == .fastVote && reject && moveTerm > 0 }

  /// The message without the fields for direct commits (rule E6) and for moving a losing proposal to a later index (rule E10).
  var withoutDirectCommits: Message {
    var plain: Message = self
    plain.wantsDirectCommit = false
    plain.isCopy = false
    plain.allowsMoves = false
    if release != nil { plain.release = nil }
    return plain
  }

  /// Returns the message as a classic node would have sent it. This removes the fast commit index, the content IDs, and any entries
  /// attached to a vote response for recovery.
  func withoutFastTrack() -> Message {
    var plain: Message = withoutDirectCommits
    plain.fastPath = false
    plain.acceptsVotesByID = false
    plain.fastCommit = 0
    if hintPartCount != 0 || hintPart != 0 {
      plain.hintPart = 0
      plain.hintPartCount = 0
    }
    if kind == .voteResponse { plain.entries = [] }
    for position in plain.entries.indices {
      plain.entries[position].content = .none
      plain.entries[position].insertedBy = .unknown
    }
    return plain
  }
}
