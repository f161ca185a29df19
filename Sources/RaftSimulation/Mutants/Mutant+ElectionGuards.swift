extension Mutant {
  static let electionGuards = [
    Mutant(
      rule: "thesis 3.4", .severalVotesInTerm, nodes: 3, "a node votes for everybody in a term", "two leaders are elected in one term"),
    Mutant(
      rule: "thesis 3.6.1", .logsNotCompared, nodes: 3, "votes are granted without comparing logs", "a leader lacks committed entries"
    ),
    Mutant(
      rule: "thesis 3.8", .voteForgotten, nodes: 3, "a restart forgets the vote",
      "a node votes twice in a term, and two leaders are elected"),
    Mutant(
      rule: "thesis 3.8", .grantBeforeDurable, nodes: 3, "a grant leaves before the vote is durable",
      "a crash makes the voter forget its vote, and it votes again"),
    Mutant(
      rule: "thesis 3.3", .grantsOfOlderTermsCount, nodes: 3, "grants of older terms count", "a candidate wins a term that nobody voted in"),
    Mutant(
      rule: "thesis 3.4", .olderGrantsKept, nodes: 3, "grants are kept from one campaign to the next",
      "a candidate wins a term that nobody voted in"),
    Mutant(
      rule: "thesis 3.4", .refusalCountsAsGrant, nodes: 3, "a refusal counts as a grant", "a candidate wins although a quorum knows better"),
    Mutant(
      rule: "thesis 4.3", .electionByUnion, nodes: 4, "in a joint configuration a majority of both halves together elects",
      "two leaders are elected in one term, or one that lacks entries of a half"),
    Mutant(
      rule: "thesis 4.3", .electionByIncomingHalf, nodes: 4, "in a joint configuration the incoming half elects",
      "a leader lacks what the outgoing half has committed"),
    Mutant(
      rule: "thesis 9.6", .preVoteTakesVote, nodes: 3, "a granted pre-vote is taken for a vote",
      "a node that has voted in its term votes again in it"),
    Mutant(
      rule: "thesis 9.6", .preVoteRaisesTerm, nodes: 3, verdict: .livenessOnly, "a request for a pre-vote raises the term",
      "what pre-votes are for: a node that was cut off deposes the leader when it comes back"),
    Mutant(
      rule: "thesis 4.2.3, 6.4.1", .leaseNotHonoured, nodes: 3, "a follower of a live leader votes for another node",
      "reads by lease are answered by a leader that is deposed already"),
    Mutant(
      rule: "thesis 6.2, 6.4.1", .lostQuorumIgnored, nodes: 3, "a leader without a quorum still leads",
      "reads by lease are answered by a leader that is deposed already"),
    Mutant(
      rule: "thesis 4.2.1", .learnerCampaigns, nodes: 3, verdict: .livenessOnly, "a learner campaigns",
      "nothing unsafe: the voters elect it as they would a voter, but it has no vote of its own"),
    Mutant(
      rule: "etcd/raft", .campaignBeforeSnapshotInstalled, nodes: 3, verdict: .safeWhereSearched,
      "a node campaigns while its snapshot is being installed",
      "nothing: what it claims is durable before it asks (R18), and its log begins behind the snapshot"),
    Mutant(
      rule: "thesis 3.4", .timeoutsNotRandom, nodes: 3, verdict: .livenessOnly, "all election timeouts are equal",
      "candidates split the vote again and again"),
    Mutant(
      rule: "R10, R18", .ledBeforeOwnVoteDurable, nodes: 3, "a candidate leads before its own vote is durable",
      "what it holds itself is not recovered, and the names that it gives may be given again"),
    Mutant(
      rule: "thesis 9.6", .olderPreVotesHeard, nodes: 3, verdict: .livenessOnly, "requests for pre-votes of older terms are heard",
      "a node that lags behind is told that it would win, and loses"),
  ]
}
