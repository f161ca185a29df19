/// The description of a rule of classic Raft.
struct RaftRuleText: Hashable, Sendable {
  var name: String
  /// A short reference to its source.
  var place: String
  var sentence: String
  /// All references: the paper (Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm), the thesis (Ongaro: Consensus:
  /// Bridging Theory and Practice), and files of etcd/raft.
  var sources: String

  init(_ name: String, _ place: String, _ sentence: String, _ sources: String) {
    self.name = name
    self.place = place
    self.sentence = sentence
    self.sources = sources
  }
}

extension Rule {
  /// Where the paper, the thesis and etcd/raft define the rule. Nil for rules of the fast track.
  public var sources: String? { raftText?.sources }

  /// Nil for rules of the fast track.
  var raftText: RaftRuleText? {
    if rawValue <= Self.l7.rawValue { return nil }
    return rawValue < Self.throughLeader.rawValue ? electionText : rawValue < Self.jointQuorums.rawValue ? logText : memberText
  }

  private var electionText: RaftRuleText {
    switch self {
    case .majority:
      RaftRuleText(
        "majority", "paper §5.2", "elections and commits need more than half of the voters, so any two quorums share a voter.",
        "Raft paper §5.2; thesis 3.4; etcd/raft quorum/majority.go")
    case .terms:
      RaftRuleText(
        "terms", "paper §5.1", "a node that sees a higher term adopts it and becomes a follower; messages from older terms are ignored.",
        "Raft paper §5.1; thesis 3.3; etcd/raft raft.go, Step")
    case .oneVote:
      RaftRuleText(
        "one vote a term", "paper §5.2",
        "a node votes for at most one candidate per term, first come, first served, so each term has at most one leader.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, Step")
    case .electionTimeout:
      RaftRuleText(
        "election timeout", "paper §5.2",
        "a node that does not hear from a leader starts an election; the timeout is randomized to avoid split votes.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, tickElection")
    case .electionRestriction:
      RaftRuleText(
        "election restriction", "paper §5.4.1", "a node votes only for a candidate whose log is at least as up to date as its own.",
        "Raft paper §5.4.1; thesis 3.6.1; etcd/raft log.go, isUpToDate")
    case .preVote:
      RaftRuleText(
        "pre-vote", "thesis 9.6",
        "a node checks that it could win before raising its term, so a rejoining node does not disrupt the leader.",
        "Raft thesis 9.6; etcd/raft raft.go, campaign")
    case .checkQuorum:
      RaftRuleText(
        "check-quorum", "thesis 6.2", "a leader steps down if it does not hear from a quorum within an election timeout.",
        "Raft thesis 6.2; etcd/raft raft.go, MsgCheckQuorum")
    case .leaderLease:
      RaftRuleText(
        "leader lease", "thesis 4.2.3", "a node ignores vote requests if it has heard from its leader within an election timeout.",
        "Raft thesis 4.2.3; etcd/raft raft.go, Step")
    case .leadershipTransfer:
      RaftRuleText(
        "leadership transfer", "thesis 3.10",
        "the leader stops accepting proposals, brings its successor up to date and tells it to campaign at once.",
        "Raft thesis 3.10; etcd/raft raft.go, MsgTransferLeader and MsgTimeoutNow")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }

  private var logText: RaftRuleText {
    switch self {
    case .throughLeader:
      RaftRuleText(
        "through the leader", "paper §8", "proposals and reads go to the leader; a node that does not know of one drops them.",
        "Raft paper §8; thesis 6.2; etcd/raft raft.go, stepFollower")
    case .leaderAppendOnly:
      RaftRuleText(
        "leader append-only", "paper §5.3", "a leader only appends to its log; it never overwrites or deletes entries.",
        "Raft paper §5.3, figure 3; thesis 3.5; etcd/raft raft.go, appendEntry")
    case .logMatching:
      RaftRuleText(
        "log matching", "paper §5.3",
        "logs that share an entry are identical up to it; a follower truncates its log where it conflicts with the leader's.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, maybeAppend")
    case .commitRule:
      RaftRuleText(
        "commit rule", "paper §5.4.2",
        "a leader counts replicas only for entries from its own term; earlier entries commit along with them.",
        "Raft paper §5.4.2 and figure 8; thesis 3.6.2; etcd/raft raft.go, maybeCommit")
    case .commitIndex:
      RaftRuleText(
        "commit index", "paper §5.3", "followers learn the commit index from the leader and apply entries up to it, in order.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, commitTo")
    case .noop:
      RaftRuleText(
        "no-op", "paper §8", "a new leader appends a no-op in its own term; once that commits, so do all earlier entries.",
        "Raft paper §8; thesis 6.4; etcd/raft raft.go, becomeLeader")
    case .durability:
      RaftRuleText(
        "durability", "thesis 3.8", "a message is sent only after the term, vote and entries that it depends on are on disk.",
        "Raft thesis 3.8 and 10.2.1; etcd/raft doc.go and rawnode.go")
    case .snapshots:
      RaftRuleText(
        "snapshots", "paper §7", "only applied entries are compacted; a node that needs compacted entries gets a snapshot instead.",
        "Raft paper §7; thesis 5; etcd/raft raft.go, restore")
    case .flowControl:
      RaftRuleText(
        "flow control", "etcd/raft tracker",
        "the leader probes a follower, replicates to it or sends it a snapshot, and limits what is in flight.",
        "etcd/raft tracker/progress.go and inflights.go; thesis 10.2.1")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }

  private var memberText: RaftRuleText {
    switch self {
    case .jointQuorums:
      RaftRuleText(
        "joint quorums", "thesis 4.3",
        "in a joint configuration, elections and commits need a majority of both the old and the new voters.",
        "Raft paper §6; thesis 4.3; etcd/raft quorum/joint.go")
    case .oneChange:
      RaftRuleText(
        "one change at a time", "thesis 4.1", "a membership change is accepted only after the previous one has been applied.",
        "Raft thesis 4.1; etcd/raft raft.go, pendingConfIndex")
    case .learners:
      RaftRuleText(
        "learners", "thesis 4.2.1", "a learner replicates the log, but does not vote, count toward a quorum or lead.",
        "Raft thesis 4.2.1; etcd/raft tracker/tracker.go")
    case .readIndex:
      RaftRuleText(
        "read index", "thesis 6.4",
        "the leader notes its commit index, confirms its leadership with a quorum and answers once that index is applied.",
        "Raft paper §8; thesis 6.4; etcd/raft read_only.go")
    case .leaseReads:
      RaftRuleText(
        "lease reads", "thesis 6.4.1",
        "the leader answers reads from its lease alone; clock drift, delays or restarted voters can make them stale.",
        "Raft thesis 6.4.1; etcd/raft raft.go, ReadOnlyLeaseBased")
    default: preconditionFailure("the rule \(rawValue) has no text")
    }
  }
}
