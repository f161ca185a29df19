extension Rule {
  struct Text {
    let name: String
    let title: String
    let sentence: String
    let sources: String?

    init(_ name: String, _ title: String, _ sentence: String, _ sources: String? = nil) {
      self.name = name
      self.title = title
      self.sentence = sentence
      self.sources = sources
    }
  }

  /// The rule's name, title, description and sources. "Paper" means In Search of an Understandable Consensus Algorithm (Ongaro and
  /// Ousterhout), and "thesis" means Consensus: Bridging Theory and Practice (Ongaro).
  var text: Text {
    switch self {
    case .r1:
      Text(
        "R1", "quorums",
        "elections and classic commits need a majority of the voters (a classic quorum). A fast commit needs three quarters (a fast quorum)."
      )
    case .r2:
      Text(
        "R2", "casting fast votes",
        "a node votes only for the first value that it stored at an index, and only if its last leader-approved entry is from the current term."
      )
    case .r3:
      Text("R3", "no-op first", "fast votes can commit an entry only after the leader's own no-op is committed on the classic track.")
    case .r4:
      Text(
        "R4", "choosing a value",
        "the leader appends the value with the most votes so far. It chooses only once per index and term.")
    case .r5:
      Text(
        "R5", "fast commit",
        "an index commits once all earlier indexes are committed and a fast quorum has voted for the leader's chosen value in this term.")
    case .r6:
      Text(
        "R6", "classic commit",
        "an entry from the leader's term commits once a majority has acknowledged it, unless the fast track commits it first.")
    case .r7:
      Text(
        "R7", "appending",
        "logs are matched by index and term. A leader's entry replaces a self-approved or conflicting one at the same index."
      )
    case .r8: Text("R8", "comparing logs", "logs are compared by their last leader-approved entry; self-approved entries do not count.")
    case .r9:
      Text(
        "R9", "voters' reports", "when a node grants its vote, it also sends every entry that it has past the end of the candidate's log.")
    case .r10:
      Text(
        "R10", "recovery",
        "a new leader keeps each value reported by a majority of the nodes that elected it. It appends these in its own term, then a no-op."
      )
    case .r11: Text("R11", "durability", "a vote or an acknowledgement is sent only after everything that it depends on is on disk.")
    case .r12:
      Text(
        "R12", "compaction",
        "only applied entries up to the classic commit index are compacted. A voter refuses a candidate that lacks its compacted entries."
      )
    case .r13:
      Text("R13", "classic track only", "a membership change is never self-approved, reported to a candidate or recovered.")
    case .r14:
      Text(
        "R14", "membership",
        "the leader makes one change at a time. The fast track stays closed through the change, any joint configuration "
          + "and the no-op that follows.")
    case .r15:
      Text(
        "R15", "two commit indexes",
        "a new leader can change the term of a fast-committed entry, so fast commits have a separate commit index.")
    case .r16:
      Text("R16", "reads", "a new leader serves no reads until its no-op is committed. The read index covers commits on either track.")
    case .r17:
      Text(
        "R17", "all nodes or none",
        "either all nodes support the fast track or none do, for the life of the cluster. A running cluster can only pause new fast proposals."
      )
    case .r18:
      Text(
        "R18", "vote requests", "a vote request is sent only after the candidate's term, vote, log and self-approved entries are on disk.")
    case .r19: Text("R19", "applying", "an entry is applied only after it and the node's current term are on disk.")
    case .l1:
      Text(
        "L1", "one index per proposal", "a proposer resends its value for the same index until it learns what was committed there."
      )
    case .l2:
      Text("L2", "one track at a time", "a proposal is never sent on both tracks with the same ID; the state machine removes duplicates.")
    case .l3:
      Text(
        "L3", "decision timeout",
        "the leader stops waiting for votes and chooses a value when a timeout expires, or when it has to append a later entry.")
    case .l4:
      Text(
        "L4", "repeated votes",
        "a node sends all its votes to a new leader, repeats earlier votes with each new vote, and votes again on a duplicate proposal.")
    case .l5:
      Text(
        "L5", "proposal window",
        "a node accepts proposals only within a fixed window past the end of its log, and tells proposers which indexes are taken.")
    case .l6:
      Text(
        "L6", "pipelining",
        "a proposer picks the next index that it believes to be free, without waiting for earlier indexes to commit.")
    case .l7:
      Text("L7", "lagging nodes", "a node whose log does not match the leader's does not vote until the classic track has caught it up.")
    case .e1:
      Text(
        "E1", "eager append",
        "an eager leader appends a proposal as soon as it arrives. Votes still count, so whichever track finishes first commits it.")
    case .e4:
      Text(
        "E4", "handover and expiry",
        "a proposal that loses its index continues on the classic track, and one that is still open after two election timeouts expires.")
    case .e5:
      Text(
        "E5", "fresh proposals",
        "a node votes only for proposals that it received recently and in its term, and a new leader recovers only what a majority reports."
      )
    case .e6:
      Text(
        "E6", "direct commit",
        "a proposer counts copies of the replies itself, and commits an entry if the leader allows it. Reads wait for such entries."
      )
    case .e7:
      Text(
        "E7", "proposal lifetime",
        "until it expires, a proposal survives a transfer, a full log or one node's compaction. The leader's old votes expire too.")
    case .e8:
      Text(
        "E8", "commit in elections",
        "vote requests and refusals carry the sender's classic commit index, and a node that has that entry commits it too.")
    case .e9:
      Text(
        "E9", "membership stalls",
        "granted votes carry the commit index too, and a new member restores a snapshot from before it joined.")
    case .e10:
      Text("E10", "moving the loser", "the leader appends a proposal that has lost its index at once, at the end of its log.")
    case .e12:
      Text("E12", "stepping aside", "a proposer goes through the leader while a fast proposal would gain it no time.")
    case .e13:
      Text(
        "E13", "resending a forward",
        "in release 0.13, a follower forwards a proposal again until it sees it appended. The leader appends one copy.")
    case .majority:
      Text(
        "majority", "Raft paper §5.2", "elections and commits need more than half of the voters, so any two quorums share a voter.",
        "Raft paper §5.2; thesis 3.4; etcd/raft quorum/majority.go")
    case .terms:
      Text(
        "terms", "Raft paper §5.1",
        "a node that sees a higher term adopts it and becomes a follower, and it refuses a request from an older term.",
        "Raft paper §5.1; thesis 3.3; etcd/raft raft.go, Step")
    case .oneVote:
      Text(
        "one vote a term", "Raft paper §5.2",
        "a node votes for at most one candidate per term, first come, first served, so each term has at most one leader.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, Step")
    case .electionTimeout:
      Text(
        "election timeout", "Raft paper §5.2",
        "a node that does not hear from a leader starts an election; the timeout is randomized to avoid split votes.",
        "Raft paper §5.2; thesis 3.4; etcd/raft raft.go, tickElection")
    case .electionRestriction:
      Text(
        "election restriction", "Raft paper §5.4.1", "a node votes only for a candidate whose log is at least as up to date as its own.",
        "Raft paper §5.4.1; thesis 3.6.1; etcd/raft log.go, isUpToDate")
    case .preVote:
      Text(
        "pre-vote", "Raft thesis §9.6",
        "a node checks that it could win before raising its term, so a rejoining node does not disrupt the leader.",
        "Raft thesis 9.6; etcd/raft raft.go, campaign")
    case .checkQuorum:
      Text(
        "check-quorum", "Raft thesis §6.2", "a leader steps down if it does not hear from a quorum within an election timeout.",
        "Raft thesis 6.2; etcd/raft raft.go, MsgCheckQuorum")
    case .leaderLease:
      Text(
        "leader lease", "Raft thesis §4.2.3",
        "a node that has heard from its leader within an election timeout ignores vote requests, except in a leadership transfer.",
        "Raft thesis 4.2.3; etcd/raft raft.go, Step")
    case .leadershipTransfer:
      Text(
        "leadership transfer", "Raft thesis §3.10",
        "the leader stops accepting proposals, brings its successor up to date and tells it to campaign immediately.",
        "Raft thesis 3.10; etcd/raft raft.go, MsgTransferLeader and MsgTimeoutNow")
    case .throughLeader:
      Text(
        "through the leader", "Raft thesis §6.2",
        "a follower forwards requests to the leader, or drops them if it knows of none. In the Raft paper, it redirects them.",
        "Raft thesis 6.2; etcd/raft raft.go, stepFollower")
    case .leaderAppendOnly:
      Text(
        "leader append-only", "Raft paper §5.3", "a leader only appends to its log; it never overwrites or deletes entries.",
        "Raft paper §5.3, figure 3; thesis 3.5; etcd/raft raft.go, appendEntry")
    case .logMatching:
      Text(
        "log matching", "Raft paper §5.3",
        "two logs that share an entry are identical up to that entry. A follower truncates entries that conflict.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, maybeAppend")
    case .commitRule:
      Text(
        "commit rule", "Raft paper §5.4.2",
        "an entry from the leader's own term commits once a majority has acknowledged it; earlier entries commit only along with it.",
        "Raft paper §5.4.2 and figure 8; thesis 3.6.2; etcd/raft raft.go, maybeCommit")
    case .commitIndex:
      Text(
        "commit index", "Raft paper §5.3",
        "followers learn the commit index from the leader and apply entries up to it. Unlike in the paper, it survives a restart.",
        "Raft paper §5.3; thesis 3.5; etcd/raft log.go, commitTo")
    case .noop:
      Text(
        "no-op", "Raft paper §8", "a new leader appends a no-op in its own term; once that commits, so do all earlier entries.",
        "Raft paper §8; thesis 6.4; etcd/raft raft.go, becomeLeader")
    case .durability:
      Text(
        "durability", "Raft thesis §3.8", "a reply is sent only after the term, vote and entries that it depends on are on disk.",
        "Raft thesis 3.8 and 10.2.1; etcd/raft doc.go and rawnode.go")
    case .snapshots:
      Text(
        "snapshots", "Raft paper §7", "only applied entries are compacted; a node that needs compacted entries gets a snapshot instead.",
        "Raft paper §7; thesis 5; etcd/raft raft.go, restore")
    case .flowControl:
      Text(
        "flow control", "etcd/raft tracker",
        "the leader tracks each follower's state (probe, replicate or snapshot) and limits the messages in flight to it.",
        "etcd/raft tracker/progress.go and inflights.go; thesis 10.2.1")
    case .jointQuorums:
      Text(
        "joint quorums", "Raft thesis §4.3",
        "in a joint configuration, elections and commits need separate majorities of the old voters and of the new voters.",
        "Raft paper §6; thesis 4.3; etcd/raft quorum/joint.go")
    case .oneChange:
      Text(
        "one change at a time", "Raft thesis §4.1",
        "a membership change waits until the previous one is applied. In the thesis, a change counts as soon as it is appended.",
        "Raft thesis 4.1; etcd/raft raft.go, pendingConfIndex")
    case .learners:
      Text(
        "learners", "Raft thesis §4.2.1", "a learner replicates the log, but does not count toward a quorum or lead.",
        "Raft thesis 4.2.1; etcd/raft tracker/tracker.go")
    case .readIndex:
      Text(
        "read index", "Raft thesis §6.4",
        "the leader notes its commit index, confirms its leadership with a quorum and answers once that index is applied.",
        "Raft paper §8; thesis 6.4; etcd/raft read_only.go")
    case .leaseReads:
      Text(
        "lease reads", "Raft thesis §6.4.1",
        "the leader answers reads from its lease alone; clock drift, delays or restarted voters can make them stale.",
        "Raft thesis 6.4.1; etcd/raft raft.go, ReadOnlyLeaseBased")
    case .timedLease:
      Text(
        "timed lease", "Raft thesis §6.4.1",
        "nodes that answer a heartbeat elect no one for an election timeout; the leader reads alone for a little less than that.",
        "Raft thesis 6.4.1; etcd/raft does not time its leases")
    }
  }
}
