/// A rule that a trace can break. The raw value is its name in reports.
///
/// The rules from Figure 2 of the Raft paper come before the safety properties, so that a cause is reported before its symptom. The
/// subjects of hints come last.
package enum TraceRule: String, CaseIterable, Sendable {
  case durableVote = "durable-vote"
  case upToDateVote = "up-to-date-vote"
  case truncateOnConflict = "truncate-on-conflict"
  case commitOwnTerm = "commit-own-term"
  case commitMatchedEntries = "commit-matched-entries"
  case commitWithinLog = "commit-within-log"
  case onlyLeaderAppends = "only-leader-appends"
  case rejectOldTerm = "reject-old-term"
  case matchPrevious = "match-previous"
  case storeEntries = "store-entries"
  case adoptTerm = "adopt-term"
  case clearVote = "clear-vote"
  case grantVote = "grant-vote"
  case lowerNextIndex = "lower-next-index"
  case snapshotForward = "snapshot-forward"
  case applyCommitted = "apply-committed"
  case applyInOrder = "apply-in-order"
  case electionQuorum = "election-quorum"
  case commitQuorum = "commit-quorum"
  case durableLog = "durable-log"
  case replyTerm = "reply-term"
  case keepVote = "keep-vote"
  case termsIncrease = "terms-never-decrease"
  case oneVote = "one-vote"
  case oneLeader = "one-leader"
  case leaderAppendOnly = "leader-append-only"
  case logMatching = "log-matching"
  case leaderCompleteness = "leader-completeness"
  case committedEntries = "committed-entries"
  case appliedValues = "applied-values"
  case linearizable
  case randomTimeouts = "random-timeouts"
  case electionTimer = "election-timer"
  case heartbeats
  case countVotes = "count-votes"
  case describeLog = "describe-log"
  case advanceCommit = "advance-commit"
  case catchUp = "catch-up"
  case keepApplying = "keep-applying"
  case answerRequests = "answer-requests"
  case indexRange = "index-range"
  case lateMessages = "late-messages"
  case appendCommands = "append-commands"
  case applyIndex = "apply-index"
  case compactLog = "compact-log"
  case pause

  /// Whether breaking the rule can be a violation. The others give only warnings or hints.
  var isChecked: Bool {
    ![.durableLog, .replyTerm, .keepVote].contains(self) && !Self.allCases.drop { $0 != .randomTimeouts }.contains(self)
  }

  /// A statement of the rule, followed by a reference to the Raft paper.
  package var statement: String { "\(text.allows) (\(text.source))" }

  /// The name of the built-in lesson that teaches the rule.
  package var lesson: String { text.lesson }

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
      (
        "A leader commits an entry only once a majority has stored it. A follower commits no further than leaderCommit.",
        "Figure 2, Rules for Leaders; AppendEntries RPC, step 5", "replication-and-commit"
      )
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
    case .commitWithinLog:
      (
        "A node commits only entries that it has. A follower sets commitIndex to min(leaderCommit, index of last new entry).",
        "Figure 2, AppendEntries RPC, step 5", "replication-and-commit"
      )
    case .onlyLeaderAppends:
      (
        "Only the leader of a term sends appends in it. Check the role and read the term under the same lock.",
        "Figure 2, Rules for Leaders", "partitions-and-stale-leaders"
      )
    case .rejectOldTerm:
      ("A node rejects a request whose term is lower than its own.", "Figure 2, step 1 of both RPCs", "partitions-and-stale-leaders")
    case .matchPrevious:
      (
        "A follower accepts an append of the current term, even an empty one, exactly if it has the entry at prevLogIndex with "
          + "prevLogTerm.", "Figure 2, AppendEntries RPC, step 2", "log-repair"
      )
    case .storeEntries:
      (
        "A follower that accepts an append replaces any conflicting entries, and stores all the new ones.",
        "Figure 2, AppendEntries RPC, steps 3 and 4", "log-repair"
      )
    case .adoptTerm:
      (
        "A node that sees a higher term in any request or reply adopts it, and becomes a follower.", "Figure 2, Rules for All Servers",
        "partitions-and-stale-leaders"
      )
    case .clearVote:
      (
        "votedFor is the vote in the current term, so a node clears it when it adopts a higher term.", "Figure 2, State: persistent state",
        "leader-election"
      )
    case .grantVote:
      (
        "A node grants its vote if it has not voted for another node in the term, and the candidate's log is at least as up to date "
          + "as its own.", "Figure 2, RequestVote RPC, step 2", "leader-election"
      )
    case .lowerNextIndex:
      (
        "If an append fails because the logs differ, the leader lowers nextIndex and tries again.", "Figure 2, Rules for Leaders",
        "log-repair"
      )
    case .snapshotForward:
      ("A node ignores a snapshot that is older than its own, or than what it has applied.", "Figure 13; section 7", "snapshots")
    case .applyCommitted:
      ("A node applies an entry only once it is committed.", "Figure 2, Rules for All Servers", "replication-and-commit")
    case .applyInOrder:
      (
        "A node applies each committed entry once, in the order of the log.", "Figure 2, Rules for All Servers; section 5.3",
        "replication-and-commit"
      )
    case .keepVote:
      (
        "A node keeps its vote for the whole term, and clears it only when the term changes.", "Figure 2, State: persistent state",
        "leader-election"
      )
    case .indexRange:
      (
        "Any index in a message, in nextIndex or in lastApplied may lie before the node's snapshot or beyond its log. Check it before you "
          + "use it.", "Figure 2, AppendEntries RPC, step 2; section 7", "snapshots"
      )
    case .replyTerm:
      ("A reply carries currentTerm, after the node has adopted the request's term.", "Figure 2, results of both RPCs", "leader-election")
    case .randomTimeouts:
      (
        "Each node draws a new random election timeout for each election, so that one of them usually times out well before the "
          + "others.", "section 5.2", "split-votes-and-timers"
      )
    case .electionTimer:
      (
        "A node resets its election timer when it hears from the current leader, grants a vote or starts an election, and at no "
          + "other time. When the timer runs out, it starts an election.", "Figure 2, Rules for Followers and Candidates",
        "split-votes-and-timers"
      )
    case .heartbeats:
      (
        "A leader sends to every follower at once when it is elected, and then much more often than the election timeout. It does "
          + "not wait for one follower before it sends to the next.", "Figure 2, Rules for Leaders; section 5.6", "delays-and-time"
      )
    case .countVotes:
      (
        "A candidate asks all other nodes in parallel, and becomes leader as soon as a majority, counting itself, has voted for it.",
        "Figure 2, Rules for Candidates; section 5.2", "leader-election"
      )
    case .describeLog:
      (
        "A vote request has the index and term of the sender's last entry. An append has those of the entry before its first.",
        "Figure 2, arguments of both RPCs", "log-repair"
      )
    case .advanceCommit:
      (
        "A leader commits an entry of its term once a majority has stored it. A follower learns of that from leaderCommit in the "
          + "next append, even an empty one.", "Figure 2, Rules for Leaders; AppendEntries RPC, step 5", "replication-and-commit"
      )
    case .catchUp:
      (
        "A leader sends each follower the entries from its nextIndex on, or a snapshot, until their logs match. It can skip a whole "
          + "term at each rejection.", "Figure 2, Rules for Leaders; section 5.3", "log-repair"
      )
    case .keepApplying:
      ("A node applies entries until lastApplied reaches commitIndex.", "Figure 2, Rules for All Servers", "replication-and-commit")
    case .lateMessages:
      (
        "A request or a reply may arrive after its term has ended. A node rejects such a request, and drops such a reply.",
        "section 5.1", "partitions-and-stale-leaders"
      )
    case .appendCommands:
      (
        "The leader, and no other node, appends each command from a client to its log.", "Figure 2, Rules for Leaders",
        "replication-and-commit"
      )
    case .applyIndex:
      (
        "A node applies each command with the index that it has in the log, and the first index is 1.",
        "Figure 2, State; Rules for All Servers", "replication-and-commit"
      )
    case .compactLog: ("Once a node has a snapshot, it discards the entries that the snapshot covers.", "section 7", "snapshots")
    case .pause:
      (
        "A leader stays in office only while its heartbeats arrive well within the election timeout. Run fewer tests at once, or "
          + "print less.", "section 5.6", "delays-and-time"
      )
    case .answerRequests:
      (
        "A node answers every request, so it must not hold its lock while it waits for a reply or for the state machine.",
        "Figure 2, Rules for Followers", "delays-and-time"
      )
    }
  }
}
