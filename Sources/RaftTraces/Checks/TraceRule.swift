/// A rule that a trace can break. The raw value is its name in reports.
///
/// The rules from Figure 2 of the Raft paper come before the safety properties, so that a cause is reported before its symptom.
public enum TraceRule: String, CaseIterable, Sendable {
  case durableVote = "durable-vote"
  case upToDateVote = "up-to-date-vote"
  case truncateOnConflict = "truncate-on-conflict"
  case commitOwnTerm = "commit-own-term"
  case commitMatchedEntries = "commit-matched-entries"
  case electionQuorum = "election-quorum"
  case commitQuorum = "commit-quorum"
  case durableLog = "durable-log"
  case termsIncrease = "terms-never-decrease"
  case oneVote = "one-vote"
  case oneLeader = "one-leader"
  case leaderAppendOnly = "leader-append-only"
  case logMatching = "log-matching"
  case leaderCompleteness = "leader-completeness"
  case committedEntries = "committed-entries"
  case appliedValues = "applied-values"
  case linearizable

  /// A statement of the rule, followed by a reference to the Raft paper.
  public var statement: String { "\(text.allows) (\(text.source))" }

  /// The name of the built-in lesson that teaches the rule.
  public var lesson: String { text.lesson }

  private var text: (allows: String, source: String, lesson: String) {
    switch self {
    case .durableVote:
      (
        "A node stores votedFor before it responds, and still has that vote after a restart.", "Figure 2, State: persistent state",
        "a-lost-disk"
      )
    case .upToDateVote:
      (
        "A node grants its vote only if the candidate's log is at least as up to date as its own. The later last term wins, and the length "
          + "only breaks a tie.", "Figure 2, RequestVote RPC, step 2; section 5.4.1", "safety-in-one-picture"
      )
    case .truncateOnConflict:
      (
        "A follower deletes entries only if one conflicts with a new entry: same index, different term. A late or repeated append must not "
          + "truncate the log.", "Figure 2, AppendEntries RPC, step 3", "log-repair"
      )
    case .commitOwnTerm:
      (
        "A leader commits by counting replicas only if the entry is from its current term. Older entries commit together with a later one.",
        "Figure 2, Rules for Leaders; section 5.4.2", "figure-8"
      )
    case .commitMatchedEntries:
      (
        "A follower sets commitIndex to min(leaderCommit, index of last new entry). Entries after that are not known to match the leader's.",
        "Figure 2, AppendEntries RPC, step 5", "log-repair"
      )
    case .electionQuorum:
      ("A candidate becomes leader only with votes from a majority in its term.", "Figure 2, Rules for Candidates", "leader-election")
    case .commitQuorum:
      ("A leader commits an entry only once a majority has stored it.", "Figure 2, Rules for Leaders", "replication-and-commit")
    case .durableLog:
      (
        "A node stores its log before it responds, and still has those entries after a restart.", "Figure 2, State: persistent state",
        "a-lost-disk"
      )
    case .termsIncrease: ("currentTerm only increases, and survives a restart.", "Figure 2, State: persistent state", "leader-election")
    case .oneVote: ("A node votes for at most one candidate in a term.", "Figure 2, RequestVote RPC, step 2", "leader-election")
    case .oneLeader: ("A term has at most one leader.", "Figure 3, Election Safety", "leader-election")
    case .leaderAppendOnly: ("A leader never overwrites or deletes its own entries.", "Figure 3, Leader Append-Only", "log-repair")
    case .logMatching:
      (
        "Logs that have an entry with the same index and term are identical up to it. A follower rejects an append unless it has the entry "
          + "at prevLogIndex with prevLogTerm.", "Figure 3, Log Matching; Figure 2, AppendEntries RPC, step 2", "log-repair"
      )
    case .leaderCompleteness:
      ("A leader has every entry that was committed in an earlier term.", "Figure 3, Leader Completeness", "safety-in-one-picture")
    case .committedEntries: ("A committed entry never changes, and is the same on every node.", "section 5.4", "safety-in-one-picture")
    case .appliedValues: ("Every node applies the same value at an index.", "Figure 3, State Machine Safety", "safety-in-one-picture")
    case .linearizable: ("Each client operation takes effect at one instant between its call and its return.", "section 8", "reads")
    }
  }
}
