/// What is said of a rule of Raft itself.
struct RaftRuleText: Hashable, Sendable {
  /// What people call it.
  var name: String
  /// Where it stands, in few letters.
  var place: String
  /// What it says, in one sentence.
  var sentence: String
  /// All places: the paper (Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm), the thesis (Ongaro: Consensus: Bridging Theory
  /// and Practice), and etcd/raft's files.
  var sources: String

  init(_ name: String, _ place: String, _ sentence: String, _ sources: String) {
    self.name = name
    self.place = place
    self.sentence = sentence
    self.sources = sources
  }
}

extension Rule {
  /// Where a rule of Raft itself stands: section of the paper and the thesis, file of etcd/raft. Nil for rules of the fast track.
  public var sources: String? { raftText?.sources }

  /// What is said of a rule of Raft itself; nil for those of the fast track.
  var raftText: RaftRuleText? {
    if rawValue <= Self.l7.rawValue { return nil }
    return rawValue < Self.throughLeader.rawValue ? electionText : rawValue < Self.jointQuorums.rawValue ? logText : memberText
  }

  private var electionText: RaftRuleText {
    switch self {
    case .majority:
      RaftRuleText(
        "majority", "paper §5.2", "elections and commits take more than half of the voters; any two majorities share a voter.",
        "Raft paper §5.2; thesis 3.4; etcd/raft quorum/majority.go")
    case .terms:
      RaftRuleText(
        "terms", "paper §5.1", "a node that sees a higher term takes it over and follows; messages of older terms count for nothing.",
        "Raft paper §5.1; thesis 3.3; etcd/raft raft.go, Step")
    case .oneVote:
      RaftRuleText(
        "one vote a term", "paper §5.2",
        "a node votes for one candidate a term, first come, first served; so a term has one leader at most.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, Step")
    case .electionTimeout:
      RaftRuleText(
        "election timeout", "paper §5.2",
        "a node that hears of no leader for a random time starts an election; the time is random so that votes seldom split.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, tickElection")
    case .electionRestriction:
      RaftRuleText(
        "election restriction", "paper §5.4.1", "a node votes only for a candidate whose log is at least as up to date as its own.",
        "Raft paper §5.4.1; thesis 3.6.1; etcd/raft log.go, isUpToDate")
    case .preVote:
      RaftRuleText(
        "pre-vote", "thesis 9.6",
        "a node asks whether it would win before it takes a new term, so that one that comes back deposes nobody.",
        "Raft thesis 9.6; etcd/raft raft.go, campaign")
    case .checkQuorum:
      RaftRuleText(
        "check-quorum", "thesis 6.2", "a leader that hears from no quorum for an election timeout steps down.",
        "Raft thesis 6.2; etcd/raft raft.go, MsgCheckQuorum")
    case .leaderLease:
      RaftRuleText(
        "leader lease", "thesis 4.2.3", "a node that heard from its leader within an election timeout does not answer other candidates.",
        "Raft thesis 4.2.3; etcd/raft raft.go, Step")
    case .leadershipTransfer:
      RaftRuleText(
        "leadership transfer", "thesis 3.10",
        "a leader brings its successor up to date, takes no proposals meanwhile, and lets it campaign at once.",
        "Raft thesis 3.10; etcd/raft raft.go, MsgTransferLeader and MsgTimeoutNow")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }

  private var logText: RaftRuleText {
    switch self {
    case .throughLeader:
      RaftRuleText(
        "through the leader", "paper §8", "proposals and reads go to the leader; a node that knows none refuses them.",
        "Raft paper §8; thesis 6.2; etcd/raft raft.go, stepFollower")
    case .leaderAppendOnly:
      RaftRuleText(
        "leader append-only", "paper §5.3", "a leader only appends to its log; it never changes or cuts an entry.",
        "Raft paper §5.3, figure 3; thesis 3.5; etcd/raft raft.go, appendEntry")
    case .logMatching:
      RaftRuleText(
        "log matching", "paper §5.3",
        "logs with the same entry at an index agree on all before it; a follower's log is cut where it differs.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, maybeAppend")
    case .commitRule:
      RaftRuleText(
        "commit rule", "paper §5.4.2",
        "a leader commits by counting only entries of its own term; what stands before them is committed too.",
        "Raft paper §5.4.2 and figure 8; thesis 3.6.2; etcd/raft raft.go, maybeCommit")
    case .commitIndex:
      RaftRuleText(
        "commit index", "paper §5.3", "followers learn from the leader how far the log is committed, and apply that far, in order.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, commitTo")
    case .noop:
      RaftRuleText(
        "no-op", "paper §8", "a new leader appends an empty entry of its own term; once that is committed, so is all before it.",
        "Raft paper §8; thesis 6.4; etcd/raft raft.go, becomeLeader")
    case .durability:
      RaftRuleText(
        "durability", "thesis 3.8", "a message leaves only after the term, the vote and the entries that it rests on are on disk.",
        "Raft thesis 3.8 and 10.2.1; etcd/raft doc.go and rawnode.go")
    case .snapshots:
      RaftRuleText(
        "snapshots", "paper §7", "a log is cut only up to what is applied; a node that lacks what is cut gets the snapshot instead.",
        "Raft paper §7; thesis 5; etcd/raft raft.go, restore")
    case .flowControl:
      RaftRuleText(
        "flow control", "etcd/raft tracker",
        "a follower is probed, sent entries, or sent a snapshot; what may be on its way to it is limited.",
        "etcd/raft tracker/progress.go and inflights.go; thesis 10.2.1")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }

  private var memberText: RaftRuleText {
    switch self {
    case .jointQuorums:
      RaftRuleText(
        "joint quorums", "thesis 4.3", "between an old and a new membership, elections and commits take a majority of each.",
        "Raft paper §6; thesis 4.3; etcd/raft quorum/joint.go")
    case .oneChange:
      RaftRuleText(
        "one change at a time", "thesis 4.1", "a membership change waits until the one before it is applied.",
        "Raft thesis 4.1; etcd/raft raft.go, pendingConfIndex")
    case .learners:
      RaftRuleText(
        "learners", "thesis 4.2.1", "a learner copies the log; it neither votes nor counts, and cannot lead.",
        "Raft thesis 4.2.1; etcd/raft tracker/tracker.go")
    case .readIndex:
      RaftRuleText(
        "read index", "thesis 6.4",
        "a leader notes its commit index, confirms with a quorum that it still leads, and answers once that much is applied.",
        "Raft paper §8; thesis 6.4; etcd/raft read_only.go")
    case .leaseReads:
      RaftRuleText(
        "lease reads", "thesis 6.4.1",
        "a leader answers reads by its lease alone; if clocks or messages are late, or voters were restarted, the answer can be of the past.",
        "Raft thesis 6.4.1; etcd/raft raft.go, ReadOnlyLeaseBased")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }
}
