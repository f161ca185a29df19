import Simulation

extension Glossary {
  static let fastWords = [
    Entry(
      "fast track", aliases: ["fast path", "EnableFastPath"],
      "The proposer sends its value directly to all nodes, and each node votes for the value that it has stored at that index. "
        + "A fast quorum of votes commits it after two message delays.",
      related: ["classic track", "fast vote", "fall-back"], rules: [.r2, .r4, .r5]),
    Entry(
      "classic track", aliases: ["classic path", "MsgProp"],
      "Ordinary Raft replication. The proposal goes to the leader, which appends it and sends it to all nodes, and a majority "
        + "acknowledges it. The classic track always runs alongside the fast track.", related: ["fast track"], rules: [.r6]),
    Entry(
      "Fast Paxos", aliases: ["Paxos"],
      "Leslie Lamport's variant of Paxos, in which a proposer sends its value straight to all nodes. That saves one message delay, "
        + "but needs a larger quorum, and proposals can collide. Fast Raft applies the same idea to Raft's log.",
      related: ["fast track", "fast quorum", "contention"]),
    Entry(
      "self-approved", aliases: ["speculative", "InsertedBySelf", "insertedBy"],
      "An entry that a node received directly from a proposer, and that no leader has appended yet. It is shown in parentheses: "
        + "( x ).",
      related: ["leader-approved", "slot"], rules: [.r2]),
    Entry(
      "leader-approved", aliases: ["InsertedByLeader", "InsertedByUnknown", "overwrite rule at the chosen index"],
      "An entry that a leader appended to its log and other nodes copied from there. It is shown in square brackets with its term: [ x t3 ].",
      related: ["self-approved"],
      rules: [.r4]),
    Entry(
      "slot", aliases: ["side buffer", "sparseAppend", "insertion without truncating"],
      "A position past the end of a node's leader-approved log that holds one self-approved entry. The first entry to arrive stays: no "
        + "other proposal can replace it.",
      related: ["self-approved", "window"], rules: [.r2]),
    Entry(
      "fast vote", aliases: ["MsgFastVote", "handleFastVote"],
      "MsgFastVote, a node's vote in the current term. It tells the leader which entry the node has at an index, and is sent "
        + "once the entry is on disk. Only a node's first vote for an index counts.",
      related: ["tally"], rules: [.r2, .r11]),
    Entry(
      "fast proposal", aliases: ["MsgFastProp", "proposal", "handleFastProp"],
      "A value that its proposer sends to all nodes at once, for a specific index. A value is proposed for only one index at a "
        + "time.",
      related: ["slot"], rules: [.l1, .l6]),
    Entry(
      "tally", aliases: ["possible entries"],
      "The votes, acks or reports that a node has counted towards a quorum. The board shows it as a row of voters, with a line at the "
        + "number that is needed.",
      related: ["decide"], rules: [.r4]),
    Entry(
      "decide", aliases: ["decision", "decided", "tryDecideAt"],
      "The leader chooses the value for an index once a classic quorum has voted. It appends the value with the most votes to "
        + "its log. That alone does not commit the value. With the recommended settings, it appends the first proposal that arrives.",
      related: ["tally", "fast commit"], rules: [.r4]),
    Entry(
      "fast commit", aliases: ["fast quorum commit rule", "fewer message rounds"],
      "A commit based on fast votes: a fast quorum has voted for the leader's value, and every lower index is committed. The board "
        + "marks such an index FAST.", related: ["fast quorum"], rules: [.r5]),
    Entry(
      "eligible voter", aliases: ["gate", "voter's gate"],
      "A node whose last leader-approved entry is from its current term, so its log is a prefix of the leader's. Only such a node may "
        + "store proposals and vote for them.",
      related: ["open fast track"], rules: [.r2]),
    Entry(
      "open fast track", aliases: ["leader's gate"],
      "While the fast track is open, fast votes can commit entries. It opens once the leader's own no-op is committed on the classic track.",
      related: ["eligible voter", "barrier"], rules: [.r3]),
    Entry(
      "contention",
      "Two proposals compete for the same index. Each node keeps the one that arrives first. If neither gets a fast quorum, the "
        + "leader decides and the classic track commits.",
      related: ["fall-back"], rules: [.r4, .l1]),
    Entry(
      "fall-back", aliases: ["fallback", "classic fallback path"],
      "When a proposal starts on the fast track but commits on the classic track, because votes were split, lost or late. A "
        + "fall-back costs time, but never safety.",
      related: ["contention"], rules: [.l3]),
    Entry(
      "window",
      "How far past its last entry a node accepts fast proposals. The default is 256 indexes.", related: ["slot"], rules: [.l5]),
    Entry(
      "content identifier", aliases: ["content id"],
      "An entry's permanent identifier: the node that created it, that node's incarnation, and a sequence number. It does not "
        + "change when the entry is stored as self-approved, is recovered or gets a new term.", related: ["incarnation"]),
    Entry(
      "incarnation",
      "The number of times a node has started. It is stored on disk so that the node never gives two entries the same "
        + "identifier.",
      related: ["content identifier"], rules: [.r11]),
  ]

  static let recoveryWords = [
    Entry(
      "recovery", aliases: ["election recovery"],
      "A new leader's first task. The voters report their entries, and the leader keeps every value that may have been "
        + "committed, up to the first index with no reports. With the recommended settings, it stops at the first index where no value "
        + "is reported by more than half of the voters. The recovery view shows this.", related: ["hint", "re-stamp"],
      rules: [.r10]),
    Entry(
      "hint", aliases: ["report", "hints in MsgVoteResp"],
      "The report that a voter sends with its vote. It lists every entry that the voter has beyond the end of the candidate's log, "
        + "whether self-approved or appended by an earlier leader.",
      related: ["recovery", "demotion"], rules: [.r9]),
    Entry(
      "re-stamp", aliases: ["restamp"],
      "A recovered entry gets the new leader's term but keeps its value and content ID.", related: ["recovery"],
      rules: [.r10]),
    Entry(
      "demotion", aliases: ["demoted"],
      "An entry that conflicts with the leader's log is not discarded, but demoted to a self-approved entry. It may be part of "
        + "a fast commit, so the node must still be able to report it.",
      related: ["hint"], rules: [.r7]),
    Entry(
      "direct commit", aliases: ["direct commits"],
      "With the setting `direct`, voters copy their acknowledgements and votes to the proposer. "
        + "The proposer counts those copies and commits without waiting for the leader's commit index.",
      related: ["fast commit index"], rules: [.e6]),
    Entry(
      "up to date",
      "Voters compare two logs by their last leader-approved entries. The higher term wins. If the terms are equal, the higher "
        + "index wins. Self-approved entries do not count.",
      related: ["election"], rules: [.r8]),
  ]
}
