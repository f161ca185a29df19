extension Rule {
  /// The title of a numbered rule, or the source of a Raft rule.
  public var title: String { text.title }

  /// What the rule says, in one sentence.
  public var sentence: String { text.sentence }

  private var text: (title: String, sentence: String) {
    if let raftText { return (raftText.place, raftText.sentence) }
    return rawValue < Self.l1.rawValue ? safetyText : livenessText
  }

  private var safetyText: (title: String, sentence: String) {
    switch self {
    case .r1:
      (
        "quorums",
        "a classic quorum is a majority and a fast quorum is three quarters, so a fast quorum includes most of any classic quorum."
      )
    case .r2:
      (
        "the voter's gate",
        "a node votes only for the value in its slot, and only if its last leader-approved entry is from the current term."
      )
    case .r3: ("the leader's gate", "a leader counts fast votes only after its own no-op is committed on the classic track.")
    case .r4:
      ("deciding", "once a classic quorum has voted, the leader appends the value with the most votes. It does so once per index and term.")
    case .r5:
      (
        "the fast commit",
        "an index commits once a fast quorum has voted for the leader's value in this term and all earlier indexes are "
          + "committed."
      )
    case .r6:
      (
        "the classic commit",
        "an entry from the leader's term commits once a classic quorum has it in its log. Whichever track finishes first wins."
      )
    case .r7: ("appending", "logs are matched by index and term. A truncated entry moves to a slot, and slots above it are kept.")
    case .r8: ("up-to-date", "candidates are compared by their last leader-approved entry only; slots do not count.")
    case .r9: ("hints", "with its vote, a node reports every entry that it has above the candidate's log, in full.")
    case .r10:
      ("recovery", "a new leader keeps each value that a majority of its voters report, gives it the new term, and then appends a no-op.")
    case .r11: ("durability", "a vote or an acknowledgement is sent only after everything that it depends on is on disk.")
    case .r12:
      (
        "compaction",
        "only applied entries up to the classic commit index are compacted. Voters refuse a candidate whose log ends before that."
      )
    case .r13: ("membership changes stay classic", "they are never stored in slots, demoted, reported or recovered.")
    case .r14:
      (
        "membership",
        "the leader makes one change at a time. The fast track stays closed until the change and the no-op after it are committed."
      )
    case .r15:
      (
        "two frontiers",
        "a fast commit fixes an entry's value but not its term, so it advances a separate fast frontier, not the commit index."
      )
    case .r16: ("reads", "a new leader serves no reads until its no-op is committed. The read index is the higher of the two frontiers.")
    case .r18:
      (
        "vote requests",
        "a vote request is sent only after the candidate's term, vote, log and slots are on disk."
      )
    case .r17:
      (
        "one setting",
        "the fast path is fixed for the whole cluster and the life of its storage. Switching it off at run time only stops new "
          + "fast proposals."
      )
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }

  private var livenessText: (title: String, sentence: String) {
    switch self {
    case .l1:
      (
        "one index at a time",
        "a fast proposal targets one index at a time, and is resent until that index is known to be committed."
      )
    case .l2:
      ("one track at a time", "a proposal never uses both tracks under one identifier; the state machine removes duplicates.")
    case .l3:
      (
        "no waiting forever",
        "the leader decides an index without a quorum if it has waited too long or a classic entry has to follow it."
      )
    case .l4:
      (
        "repeated votes",
        "a node votes for all its slots when it learns of a leader, repeats its lowest slots in later votes, and answers "
          + "duplicate proposals again."
      )
    case .l5:
      ("the window", "a node fills slots only within a fixed window above its log, and tells other proposers which indexes are taken.")
    case .l6:
      (
        "pipelining",
        "a proposer targets the first index after all those that it knows to be in use; proposals that arrive early wait in "
          + "their slots."
      )
    case .l7: ("lagging nodes", "a node whose log does not match the leader's does not vote until the classic track has caught it up.")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }
}
