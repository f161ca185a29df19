extension Glossary {
  static let membershipWords = [
    Entry(
      "node", aliases: ["server", "StartNode", "RestartNode", "Config", "ID", "Step"],
      "One member of the cluster, such as S1. In the library, Node.start and Node.restart create one from a Config, which holds its ID. "
        + "Node.tick gives it the time, and Node.step a message.", related: ["persistent state"]),
    Entry(
      "voter",
      "A node whose votes and acknowledgements count toward a quorum.", related: ["learner", "configuration"], rules: [.majority]),
    Entry(
      "learner",
      "A node that replicates the log and may store self-approved entries, but whose votes never count.",
      related: ["voter"],
      rules: [.learners]
    ),
    Entry(
      "configuration", aliases: ["membership"],
      "The set of voters and learners. It is changed through log entries.",
      related: ["joint configuration", "barrier"], rules: [.r14]),
    Entry(
      "joint configuration", aliases: ["joint"],
      "The transition between two configurations. Elections and commits need a majority of the old voters and a majority of the "
        + "new ones. The fast track is closed meanwhile.", related: ["configuration"], rules: [.jointQuorums, .r14]),
    Entry(
      "barrier", aliases: ["fast barrier"],
      "The no-op that a leader appends after a membership change. The fast track stays closed until this no-op is committed, "
        + "so that old and new members agree on everything before it.", related: ["configuration", "fast track"], rules: [.r14]),
    Entry(
      "configuration change", aliases: ["conf change", "membership change", "conf-change safety"],
      "An entry that changes the set of members. It never uses the fast track: no node stores it as a self-approved entry, "
        + "and a new leader never recovers it from the voters' reports.",
      related: ["configuration"],
      rules: [.r13, .r14]),
  ]

  static let simulationWords = [
    Entry(
      "event",
      "One input and everything that it triggered. For example, 41 is the input, and 41.1 and 41.2 are its effects.", related: ["branch"]),
    Entry(
      "branch",
      "One timeline of events. Going back and taking an action starts a new branch. The old branch is kept. Press B to list "
        + "all branches.",
      related: ["event"]),
    Entry(
      "seed",
      "The number that determines all randomness in a run: latencies, timeouts and losses. The same seed and the same inputs "
        + "give the same run.", related: ["race"]),
    Entry(
      "race",
      "The same seed, network and proposals in classic Raft, in Fast Raft and with the recommended settings.",
      related: ["message delay", "fall-back"]),
    Entry(
      "invariant", aliases: ["safety property", "violation"],
      "A property that must hold after every event, such as “an index has only one committed value”. All invariants are checked "
        + "after every event.",
      related: ["mutant"]),
    Entry(
      "mutant", aliases: ["broken rule"],
      "The protocol with one rule switched off, to show what the rule is for. The command :rules lists those that have a talk. "
        + "To use any, name it when you start a cluster, as in :new break=M8.",
      related: ["invariant"]),
    Entry(
      "partition", aliases: ["cut"],
      "A network fault in which two groups of nodes cannot reach each other.",
      related: ["classic quorum"]),
  ]
}
