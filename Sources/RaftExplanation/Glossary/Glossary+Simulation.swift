extension Glossary {
  static let membershipWords = [
    Entry(
      "voter",
      "A node whose votes and acknowledgements count.", related: ["learner", "configuration"], rules: [.majority]),
    Entry(
      "learner",
      "A node that copies the log and may hold slots, but whose votes never count. The first column shows it as o.",
      related: ["voter"],
      rules: [.learners]
    ),
    Entry(
      "configuration", aliases: ["membership"],
      "The list of voters and learners. Entries of the log change it.",
      related: ["joint configuration", "barrier"], rules: [.r14]),
    Entry(
      "joint configuration", aliases: ["joint"],
      "A time between two memberships, in which both must agree. Elections and commits need a majority of the old voters and "
        + "a majority of the new ones. The fast track is closed meanwhile.", related: ["configuration"], rules: [.jointQuorums, .r14]),
    Entry(
      "barrier", aliases: ["fast barrier"],
      "The no-op that a leader appends after a membership change. The fast track stays closed until this no-op is committed, "
        + "so that old and new members agree on everything before it.", related: ["configuration", "fast track"], rules: [.r14]),
    Entry(
      "configuration change", aliases: ["conf change"],
      "An entry that changes the list of members. It never uses the fast track, never stays in a slot, and is never "
        + "recovered.", related: ["configuration"],
      rules: [.r13, .r14]),
  ]

  static let simulationWords = [
    Entry(
      "event",
      "One input and everything that followed from it. 41 is the input, and 41.1 and 41.2 are what followed.", related: ["branch"]),
    Entry(
      "branch",
      "A line of events. A new branch begins when you act at an earlier event. The old branch stays, and B lists them all.",
      related: ["event"]),
    Entry(
      "seed",
      "The number from which all random values of a run are made: latencies, timeouts and losses. The same seed and the same "
        + "inputs give the same run.", related: ["race"]),
    Entry(
      "race",
      "The same seed, network and proposals, once with the fast track and once without it, side by side.",
      related: ["message delay", "fall-back"]),
    Entry(
      "invariant", aliases: ["safety property", "violation"],
      "Something that must hold after every event. One example: an index has one committed value. The "
        + "program checks all invariants all the time.",
      related: ["mutant"]),
    Entry(
      "mutant", aliases: ["broken rule"],
      "The protocol with one rule switched off, to see what the rule is for. Write it on the cluster line: cluster … "
        + "break=M8.",
      related: ["invariant"]),
    Entry(
      "partition", aliases: ["cut"],
      "Some links are cut, so that two groups of nodes hear nothing from each other.",
      related: ["classic quorum"]),
  ]
}
