extension Mutant {
  static let membershipGuards = [
    Mutant(
      rule: "thesis 4.1, R14.1", .confChangeDespitePending, nodes: 3, "a membership change is appended while another is not applied",
      "two configurations that differ by two voters have disjoint quorums"),
    Mutant(
      rule: "R14.1", .inheritedConfChangesForgotten, nodes: 3, "a new leader ignores pending membership changes in its log",
      "two unapplied changes lead to disjoint quorums"),
    Mutant(
      rule: "R14.1", .confChangeBeforeNoop, nodes: 4, verdict: .safeWhereSearched,
      "a membership change is appended before the leader's no-op has committed",
      "nothing found by any search: the whole log of a new leader counts as pending"),
    Mutant(
      rule: "thesis 4.1", .severalVotersAtOnce, nodes: 4, verdict: .safeWhereSearched, "a simple change may change several voters",
      "nothing in the simulation, which uses joint changes; an application that proposes one risks disjoint quorums"),
    Mutant(
      rule: "R14.2", .fastWhileJoint, nodes: 3, "the fast track stays open in a joint configuration",
      "the old voters elect a leader that never learns of the fast commit"),
    Mutant(
      rule: "R14.2", .fastDespiteConfChange, nodes: 3, "the fast track stays open with an unapplied membership change",
      "a leader elected under a different configuration misses a fast commit"),
    Mutant(
      rule: "R14.2", .fastDespiteInheritedConfChange, nodes: 4,
      "the fast track can open before an earlier leader's membership change is applied",
      "a leader elected under a different configuration misses a fast commit"),
    Mutant(
      rule: "R14.3", .barrierUnheeded, nodes: 3, "the fast track opens before the barrier has committed",
      "fast commits resume before a quorum of the new configuration has the earlier entries"),
  ]

  static let readGuards = [
    Mutant(
      rule: "thesis 6.4", .readsUnconfirmed, nodes: 3, "a read is served without a round of heartbeats",
      "a deposed leader serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .loneVoterReadsAtOnce, nodes: 2, "with one voter a read is served at once",
      "a leader that was removed, or has just restarted, serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .readsBeforeFirstCommit, nodes: 3, "a read is served before an entry of the term has committed",
      "the leader does not know yet what was committed before it"),
    Mutant(
      rule: "R16", .readsAtClassicCommit, nodes: 3, "a read is served at the classic commit index",
      "the read misses writes that were committed on the fast track"),
    Mutant(
      rule: "thesis 6.4", .oneAnswerConfirmsReads, nodes: 5, "a single heartbeat reply confirms a read",
      "a deposed leader serves a stale value"),
    Mutant(
      rule: "thesis 6.4", .olderRoundsConfirmReads, nodes: 3, "the reply to an older heartbeat confirms a read",
      "a deposed leader serves a stale value"),
  ]

  static let identityGuards = [
    Mutant(
      rule: "identity", .payloadsNotCompared, nodes: 3, verdict: .robustnessOnly, "two payloads with one content ID go undetected",
      "nothing with correct peers: they never reuse a content ID"),
    Mutant(
      rule: "R17", .otherFastPathAccepted, nodes: 3,
      "a node starts with a fast track setting that differs from the one stored on its disk",
      "it does not report the entries in its slots"),
  ]
}
