import RaftSimulation

extension Glossary {
  static let clusterWords = [
    Entry(
      "term",
      "A number that grows with each election. It is Raft's clock. A term has at most one leader. A node that hears of a "
        + "higher term moves to it and becomes a follower.", related: ["leader", "election"],
      rules: [.terms, .oneVote]),
    Entry(
      "leader",
      "The one node of a term that decides the order of entries. It appends new entries to its log, and the other nodes copy "
        + "them. The first column shows it as L.",
      related: ["term", "follower", "candidate"]),
    Entry(
      "follower",
      "A node that copies the leader's log and votes in elections. The first column shows it as F.", related: ["leader"]),
    Entry(
      "candidate",
      "A node that runs for election. It has moved to the next term and asks the other nodes for their votes.",
      related: ["election", "vote"], rules: [.oneVote]),
    Entry(
      "pre-vote", aliases: ["pre-candidate"],
      "A question before an election: would you vote for me? A node starts the election only if a majority would. So a node "
        + "that was cut off cannot depose a working leader when it comes back.", related: ["election"], rules: [.preVote]),
    Entry(
      "election",
      "The way a cluster gets a leader. A node that has heard from no leader for some time moves to the next term, votes for "
        + "itself, and asks the others. A majority of votes makes it the leader.", related: ["vote", "classic quorum", "recovery"]),
    Entry(
      "vote", aliases: ["grant"],
      "In an election, a node's promise to one candidate. A node votes once in a term and keeps its vote on disk. On the "
        + "fast track, a node's message to the leader that it has a value at an index.", related: ["fast vote", "hint"]),
    Entry(
      "classic quorum", aliases: ["quorum", "majority"],
      "More than half of the voters: ⌊n/2⌋+1. Any two classic quorums share a voter.",
      related: ["fast quorum"], rules: [.r1]),
    Entry(
      "fast quorum",
      "Three quarters of the voters, rounded up: ⌈3n/4⌉. More than half of any classic quorum belongs to any fast quorum. So "
        + "a new leader can recognise a value that was committed fast.", related: ["classic quorum", "recovery"], rules: [.r1, .r5]),
    Entry(
      "heartbeat",
      "A message without entries. With it a leader shows that it is alive and tells how far it has committed. The screen "
        + "folds heartbeats into one line.",
      related: ["election timeout"], rules: [.electionTimeout, .commitIndex]),
    Entry(
      "election timeout", aliases: ["timeout", "tick"],
      "How many ticks of its clock a node waits for a message from a leader before it starts an election. The number is "
        + "random in each term, so that two nodes rarely start at the same time.", related: ["election"]),
    Entry(
      "leadership transfer", aliases: ["transfer"],
      "A leader hands its role to another node. It stops taking proposals, brings that node's log up to date, and tells the "
        + "node to start an election at once.", related: ["leader"], rules: [.leadershipTransfer]),
    Entry(
      "check-quorum", aliases: ["checkquorum", "lease"],
      "A leader steps down when it has not heard from a majority for an election timeout. And a node that has just heard "
        + "from its leader refuses to vote for another node.", related: ["leader"], rules: [.checkQuorum, .leaderLease]),
  ]

  static let logWords = [
    Entry(
      "log",
      "The list that all nodes keep. It holds entries at indexes, counted from 1. Nodes that apply the same entries in the "
        + "same order get the same result.",
      related: ["entry", "index"], rules: [.logMatching, .leaderAppendOnly]),
    Entry(
      "entry",
      "One item of the log. It has a value, an index, and the term in which a leader placed it.", related: ["log", "content identifier"]),
    Entry(
      "index",
      "The place of an entry in the log, counted from 1.", related: ["log"]),
    Entry(
      "no-op", aliases: ["noop"],
      "An entry without a value. The log matrix draws it as a dot. A new leader appends one first. Once the no-op is "
        + "committed, every entry before it is committed too.",
      related: ["leader's gate"], rules: [.r3]),
    Entry(
      "committed", aliases: ["commit"],
      "Fixed for ever: no later leader can have another value at that index. Committed entries are bold in the log matrix. A "
        + "mark says which track was first: ! is the fast one, = the classic one.", related: ["commit index", "fast commit", "applied"],
      rules: [.commitRule]),
    Entry(
      "commit index", aliases: ["frontier", "classic frontier"],
      "The highest index that a node knows to be committed. The column “commit” shows both tracks: 6+1 means that 6 is "
        + "committed on the classic track, and one more index on the fast track.",
      related: ["fast frontier"], rules: [.r15]),
    Entry(
      "fast frontier",
      "The highest index whose value a node knows to be fixed on the fast track. It stands beside the commit index, because "
        + "a fast commit fixes the value of an entry, but not its term.", related: ["commit index"], rules: [.r15]),
    Entry(
      "applied", aliases: ["apply"],
      "An entry is applied when the program behind the log has carried it out. Each node applies committed entries in their "
        + "order.", related: ["committed"]),
    Entry(
      "append", aliases: ["MsgApp"],
      "The leader's message with new entries, MsgApp. A node accepts them only if its log has the entry just before them. "
        + "Logs that agree on one entry agree on all entries before it.", related: ["acknowledgement"], rules: [.durability, .r7]),
    Entry(
      "acknowledgement", aliases: ["MsgAppResp"],
      "A follower's answer to an append, MsgAppResp. It says up to which index the follower has the leader's entries on disk.",
      related: ["append"]),
    Entry(
      "snapshot",
      "The state of the program after a certain index. It takes the place of all entries up to there. A leader sends it to a "
        + "node that needs entries which are no longer in the leader's log.",
      related: ["compaction"], rules: [.r12]),
    Entry(
      "compaction", aliases: ["compact"],
      "A node cuts entries from its log that a snapshot replaces. It never cuts beyond the classic commit index, because a "
        + "new leader may still have to ask for these entries.",
      related: ["snapshot"], rules: [.r12]),
    Entry(
      "vote request", aliases: ["MsgVote"],
      "A candidate's message MsgVote. It names the candidate's term and the last entry of its log. It leaves only when both "
        + "are on disk. Otherwise a candidate could crash and run again in the same term with a shorter log. The scenario "
        + "break-m26 shows the harm.",
      related: ["candidate"], rules: [.r18]),
    Entry(
      "linearizable read", aliases: ["read", "read index"],
      "A read that sees every write that was finished before it began. The leader notes its commit index and checks that it "
        + "still leads. The node answers once it has applied its log up to that index.", rules: [.r16]),
    Entry(
      "message kind", aliases: ["kind", "Msg"],
      "MsgVote and MsgPreVote ask for votes. MsgApp carries entries, MsgSnap a snapshot, MsgHeartbeat a sign of life, MsgProp a "
        + "proposal, and MsgReadIndex a read. MsgTimeoutNow tells a node to start an election. A name that ends in Resp is the answer. "
        + "MsgFastProp and MsgFastVote belong to the fast track.", related: ["append", "heartbeat", "vote request"]),
    Entry(
      "message delay", aliases: ["delay"],
      "The time that one message takes from node to node. The program counts these delays along the messages that led to an "
        + "event. The leader knows of a fast commit after two delays, of a classic one after three.",
      related: ["fast track", "classic track"]),
  ]
}
