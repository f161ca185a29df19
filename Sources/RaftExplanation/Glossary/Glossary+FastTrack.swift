import RaftSimulation

extension Glossary {
  static let fastWords = [
    Entry(
      "fast track",
      "A proposal travels straight to all nodes, and they vote for the value that they have. A fast quorum of votes commits "
        + "it after two message delays.",
      related: ["classic track", "fast vote", "fall-back"], rules: [.r2, .r4, .r5]),
    Entry(
      "classic track",
      "Raft's own way. The proposal travels to the leader, the leader appends it and sends it to all nodes, and a majority "
        + "acknowledges it. The classic track always runs beside the fast track.", related: ["fast track"], rules: [.r6]),
    Entry(
      "self-approved",
      "A node has the entry because a proposer sent it. No leader has placed it yet. Such entries stand in round brackets: "
        + "(x3).",
      related: ["leader-approved", "slot"], rules: [.r2]),
    Entry(
      "leader-approved",
      "A leader placed the entry in its log, and other nodes copied it from there. Such entries stand in square brackets: "
        + "[x3].", related: ["self-approved"],
      rules: [.r4]),
    Entry(
      "slot",
      "A place above a node's leader-approved log. It holds one self-approved entry. The first entry that arrives stays: no "
        + "other proposal can replace it.",
      related: ["self-approved", "window"], rules: [.r2]),
    Entry(
      "fast vote", aliases: ["MsgFastVote"],
      "A node's message to the leader, MsgFastVote: in this term, at this index, I have this entry. It leaves when the entry "
        + "is on disk. Only a node's first vote for an index counts.",
      related: ["tally"], rules: [.r2, .r11]),
    Entry(
      "fast proposal", aliases: ["MsgFastProp", "proposal"],
      "A value that its proposer sends to all nodes at once, for one index. A value is proposed for only one index at a time.",
      related: ["slot"], rules: [.l1, .l6]),
    Entry(
      "tally", aliases: ["possible entries"],
      "The votes that a leader has counted at an index, value by value. Two numbers matter: how many votes are enough to "
        + "decide, and how many equal votes are enough to commit fast.",
      related: ["decide"], rules: [.r4]),
    Entry(
      "decide", aliases: ["decision", "decided"],
      "A leader chooses the value for an index once a classic quorum has voted. It takes the value with the most votes and "
        + "places it in its log. That does not commit the value yet.",
      related: ["tally", "fast commit"], rules: [.r4]),
    Entry(
      "fast commit",
      "A commit by votes. A fast quorum has voted for exactly the leader's value, and every lower index is committed. The "
        + "mark is !.", related: ["fast quorum"], rules: [.r5]),
    Entry(
      "voter's gate", aliases: ["gate"],
      "A node stores proposals and votes only while its last leader-approved entry is of its current term. Then its log "
        + "agrees with the leader's log so far.",
      related: ["leader's gate"], rules: [.r2]),
    Entry(
      "leader's gate",
      "A leader counts fast votes only when its own no-op is committed on the classic track.",
      related: ["voter's gate", "barrier"], rules: [.r3]),
    Entry(
      "contention",
      "Two proposals aim at the same index. Each node keeps the value that arrives first. If no value gets a fast quorum, "
        + "the leader decides, and the classic track commits.",
      related: ["fall-back"], rules: [.r4, .l1]),
    Entry(
      "fall-back", aliases: ["fallback"],
      "A proposal began on the fast track and was committed on the classic track, because votes were split, missing or late. "
        + "A fall-back costs time, but never safety.",
      related: ["contention"], rules: [.l3]),
    Entry(
      "window",
      "How far above its log a node accepts proposals. The default is 256 indexes.", related: ["slot"], rules: [.l5]),
    Entry(
      "content identifier", aliases: ["content id"],
      "The lifelong name of an entry. It says which node gave it, in which of its starts, and as which number. It stays when "
        + "the entry moves to a slot, is recovered, or gets a new term.", related: ["incarnation"]),
    Entry(
      "incarnation",
      "How many times a node has started. The node keeps this number on disk, so that it never gives the same name to two "
        + "entries.",
      related: ["content identifier"], rules: [.r11]),
  ]

  static let recoveryWords = [
    Entry(
      "recovery",
      "The first task of a new leader. Its voters reported the entries that they have. For each index the leader keeps every "
        + "value that may be committed, until no voter reports anything. The recovery view shows it.", related: ["hint", "re-stamp"],
      rules: [.r10]),
    Entry(
      "hint", aliases: ["report"],
      "A voter's report, sent with its vote. It lists all entries that the voter has above the candidate's log: "
        + "self-approved ones, and those that an older leader placed.",
      related: ["recovery", "demotion"], rules: [.r9]),
    Entry(
      "re-stamp", aliases: ["restamp"],
      "A recovered entry gets the term of the new leader. Its value and its name stay the same.", related: ["recovery"],
      rules: [.r10]),
    Entry(
      "demotion", aliases: ["demoted"],
      "An entry that conflicts with the leader's log is moved to a slot and not dropped. The entry may be committed fast, "
        + "and then its holder must still be able to report it.",
      related: ["hint"], rules: [.r7]),
    Entry(
      "up to date",
      "How voters compare two logs. They look at the last leader-approved entry of each. The higher term wins, and with "
        + "equal terms the higher index. Slots do not count.",
      related: ["election"], rules: [.r8]),
  ]
}
