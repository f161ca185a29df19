import Simulation

extension Glossary {
  static let clusterWords = [
    Entry(
      "term", aliases: ["currentTerm"],
      "A number that increases with each election and acts as Raft's logical clock. A term has at most one leader. A node that "
        + "sees a higher term adopts it and becomes a follower.", related: ["leader", "election"],
      rules: [.terms, .oneVote]),
    Entry(
      "leader", aliases: ["MsgForgetLeader"],
      "The node that decides the order of entries during a term. It appends new entries to its log and replicates them to the "
        + "other nodes.",
      related: ["term", "follower", "candidate"]),
    Entry(
      "stale leader", aliases: ["split brain"],
      "A leader that has not yet heard of a newer term, usually because of a partition. Two nodes then act as leaders, but there "
        + "is no split brain: the stale one lacks a majority, so it cannot commit new entries.",
      related: ["partition", "term"], rules: [.terms]),
    Entry(
      "follower",
      "A node that replicates the leader's log and votes in elections.", related: ["leader"]),
    Entry(
      "candidate",
      "A node that is running for election. It has moved to a new term and asks the other nodes for their votes.",
      related: ["election", "vote"], rules: [.oneVote]),
    Entry(
      "pre-vote", aliases: ["pre-candidate", "MsgPreVote", "MsgPreVoteResp"],
      "A trial round before an election. A node starts the real election only if a majority would vote for it, so a node that "
        + "rejoins after a partition cannot depose a working leader.", related: ["election"], rules: [.preVote]),
    Entry(
      "election", aliases: ["MsgHup", "leader election"],
      "How a cluster chooses its leader. A node that has not heard from a leader for a while moves to the next term, votes for "
        + "itself and asks the others for their votes. A majority of votes makes it the leader.",
      related: ["vote", "classic quorum", "recovery"]),
    Entry(
      "vote", aliases: ["grant", "votedFor", "voteGranted", "MsgVoteResp"],
      "In an election, a node's support for one candidate. A node votes once per term and stores its vote on disk. On the fast "
        + "track, a node's message telling the leader which value it has at an index.", related: ["fast vote", "hint"]),
    Entry(
      "classic quorum", aliases: ["quorum", "majority", "⌈n/2⌉"],
      "More than half of the voters: ⌊n/2⌋+1. Any two classic quorums share a voter.",
      related: ["fast quorum"], rules: [.r1]),
    Entry(
      "cluster size", aliases: ["odd", "fault tolerance"],
      "Clusters usually have an odd number of voters. Three survive one failure, and five survive two. A fourth or a sixth voter "
        + "makes the majority larger by one, so the cluster survives no more failures than before.", related: ["classic quorum"]),
    Entry(
      "Byzantine fault", aliases: ["Byzantine", "fault model"],
      "A fault in which a node breaks the protocol, for example by lying about its log. Raft does not tolerate this, or a disk that "
        + "loses acknowledged writes. It tolerates crashes, and messages that are lost, delayed, duplicated or reordered.",
      related: ["cluster size", "persistent state"]),
    Entry(
      "fast quorum", aliases: ["⌈3n/4⌉"],
      "Three quarters of the voters, rounded up: ⌈3n/4⌉. A fast quorum includes more than half of any majority, so a "
        + "new leader can recognize a value committed on the fast track.",
      related: ["classic quorum", "recovery"], rules: [.r1, .r5]),
    Entry(
      "heartbeat", aliases: ["MsgHeartbeat", "MsgHeartbeatResp", "MsgBeat", "HeartbeatTick"],
      "A message that tells followers that the leader is alive and how far it has committed. It carries no entries. The screen shows "
        + "a heartbeat only while it is in flight.",
      related: ["election timeout"], rules: [.electionTimeout, .commitIndex]),
    Entry(
      "election timeout", aliases: ["timeout", "timer", "tick", "ElectionTick"],
      "How many ticks, or steps of its clock, a node waits to hear from a leader before it starts an election. It is "
        + "randomized in each term, so that two nodes rarely start at the same time.", related: ["election"]),
    Entry(
      "leadership transfer", aliases: ["transfer", "MsgTransferLeader", "MsgTimeoutNow"],
      "To hand over its role, the leader stops accepting proposals, brings a successor's log up to date and tells "
        + "that node to start an election immediately.", related: ["leader"], rules: [.leadershipTransfer]),
    Entry(
      "check-quorum", aliases: ["checkquorum", "lease", "MsgCheckQuorum", "lease-based read-only queries"],
      "A leader steps down if it has not heard from a majority for an election timeout. In addition, a node that has recently "
        + "heard from its leader ignores vote requests.", related: ["leader"], rules: [.checkQuorum, .leaderLease]),
  ]

  static let logWords = [
    Entry(
      "log",
      "The sequence of entries that every node stores, indexed from 1. Nodes that apply the same entries in the same order "
        + "reach the same state.",
      related: ["entry", "index"], rules: [.logMatching, .leaderAppendOnly]),
    Entry(
      "entry",
      "One item of the log. It has a value, an index, and the term in which a leader appended it.", related: ["log", "content identifier"]),
    Entry(
      "index",
      "The position of an entry in the log, starting at 1.", related: ["log"]),
    Entry(
      "no-op", aliases: ["noop"],
      "An entry without a value, which every new leader appends. Once the no-op is committed, "
        + "so is every entry before it.",
      related: ["open fast track"], rules: [.r3]),
    Entry(
      "committed", aliases: ["commit"],
      "A committed entry is permanent: no later leader can have a different value at that index. The logs mark committed "
        + "entries with ✓. Their header shows which track committed each index first.",
      related: ["commit index", "fast commit", "applied"],
      rules: [.commitRule]),
    Entry(
      "commit index", aliases: ["frontier", "classic frontier", "leaderCommit"],
      "The highest index that a node knows to be committed. With the fast track, a node has two commit indexes. The classic "
        + "commit index covers classic commits, and the fast commit index also covers fast commits.",
      related: ["fast commit index"], rules: [.r15]),
    Entry(
      "fast commit index", aliases: ["fast frontier"],
      "The highest index whose value a node knows to be committed on the fast track, or by a direct commit. It is separate from "
        + "the commit index, because a fast commit makes an entry's value final, but not its term.", related: ["commit index"],
      rules: [.r15]),
    Entry(
      "applied", aliases: ["apply", "lastApplied", "state machine", "MsgStorageApply", "MsgStorageApplyResp"],
      "An entry is applied when the state machine has executed it. Each node applies committed entries in log order.",
      related: ["committed"]),
    Entry(
      "append", aliases: ["MsgApp", "maybeAppend", "MaxInflightMsgs", "MaxSizePerMsg", "log replication", "flow control", "batching"],
      "MsgApp, the leader's message with new entries. A node accepts the entries only if its log has the preceding entry. Logs "
        + "that share an entry are identical up to it. A leader batches entries up to a size, and limits the appends in flight to a node.",
      related: ["acknowledgement"], rules: [.durability, .r7]),
    Entry(
      "acknowledgement", aliases: ["MsgAppResp"],
      "MsgAppResp, a follower's reply to an append. It gives the index up to which the follower has the leader's entries on "
        + "disk.",
      related: ["append"]),
    Entry(
      "snapshot", aliases: ["MsgSnap", "lastIncludedIndex", "lastIncludedTerm", "MsgSnapStatus"],
      "The state of the state machine at a certain index. It replaces all entries up to that index. A leader sends it to a node "
        + "that needs entries which the leader has compacted.",
      related: ["compaction"], rules: [.r12]),
    Entry(
      "compaction", aliases: ["compact", "log compaction"],
      "A node removes log entries that a snapshot covers. It never compacts beyond the classic commit index, because it may "
        + "still have to report later entries to a new leader.",
      related: ["snapshot"], rules: [.r12]),
    Entry(
      "vote request", aliases: ["MsgVote"],
      "MsgVote, in which a candidate states its term and identifies its last log entry. The term and the entry must be on disk "
        + "before the request is sent. Otherwise a candidate could crash, restart with a shorter log and campaign again in the "
        + "same term, as the scenario break-m26 shows.",
      related: ["candidate"], rules: [.r18]),
    Entry(
      "linearizable read", aliases: ["read", "read index", "MsgReadIndex", "MsgReadIndexResp", "safe read-only queries"],
      "A read that sees every write that finished before it began. The leader notes its commit index and confirms that it is "
        + "still the leader. The node that received the read answers once it has applied its log up to that index.", rules: [.r16]),
    Entry(
      "message kind", aliases: ["kind", "Msg"],
      "MsgVote and MsgPreVote ask for votes. MsgApp carries entries, MsgSnap a snapshot, MsgProp a proposal and MsgReadIndex a "
        + "read. MsgHeartbeat prevents new elections, and MsgTimeoutNow tells a node to campaign. The suffix Resp marks a "
        + "reply. MsgFastProp and MsgFastVote belong to the fast track.", related: ["append", "heartbeat", "vote request"]),
    Entry(
      "message delay", aliases: ["delay"],
      "The time that one message takes from node to node. Delays are counted along the chain of messages that led to an event. "
        + "The leader commits a follower's proposal after two delays on the fast track, or three on the classic track.",
      related: ["fast track", "classic track"]),
  ]

  /// The variables of Figure 2 of the Raft paper that no other entry covers.
  static let stateWords = [
    Entry(
      "persistent state",
      aliases: [
        "Figure 2", "stable storage", "disk", "hard state", "Storage", "MsgStorageAppend", "MsgStorageAppendResp", "NewMemoryStorage",
        "parallel leader disk writes",
      ],
      "What a node must have on disk before it replies to a message. Figure 2 of the Raft paper lists currentTerm, votedFor and "
        + "the log. Everything else can be rebuilt after a crash.", related: ["term", "vote", "log"], rules: [.durability]),
    Entry(
      "next index", aliases: ["MsgUnreachable"],
      "nextIndex, the index of the next entry that the leader will send to a follower. It starts just after the leader's last "
        + "entry, and goes back when the follower rejects an append.", related: ["match index", "preceding entry"]),
    Entry(
      "match index",
      "matchIndex, the highest index up to which the leader knows that a follower has its entries. The leader commits an entry of "
        + "its own term once the match indexes of a majority have reached it.", related: ["next index", "committed"], rules: [.commitRule]),
    Entry(
      "preceding entry", aliases: ["prevLogIndex", "prevLogTerm", "consistency check"],
      "The entry just before those in an append, which names it by prevLogIndex and prevLogTerm. A follower that lacks it rejects "
        + "the append, and the leader tries again from an earlier entry.", related: ["append", "next index"], rules: [.logMatching]),
    Entry(
      "last entry", aliases: ["lastLogIndex", "lastLogTerm"],
      "The end of a candidate's log, which its vote request names by lastLogIndex and lastLogTerm. A voter refuses if its own last "
        + "entry has a higher term, or the same term and a higher index.", related: ["vote request"], rules: [.electionRestriction]),
  ]
}
