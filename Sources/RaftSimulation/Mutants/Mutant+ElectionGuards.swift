extension Mutant {
  static let electionGuards = [
    Mutant(
      rule: "thesis 3.4", .severalVotesInTerm, nodes: 3, "a node votes for several candidates in a term",
      "two leaders are elected in one term"),
    Mutant(
      rule: "thesis 3.6.1", .logsNotCompared, nodes: 3, "votes are granted without comparing logs", "a leader lacks committed entries"
    ),
    Mutant(
      rule: "thesis 3.8", .voteForgotten, nodes: 3, "a node forgets its vote when it restarts",
      "a node votes twice in a term, and two leaders are elected"),
    Mutant(
      rule: "thesis 3.8", .grantBeforeDurable, nodes: 3, "a vote is granted before it is durable",
      "a crash makes the voter forget its vote, and it votes again"),
    Mutant(
      rule: "thesis 3.3", .grantsOfOlderTermsCount, nodes: 3, "votes granted in older terms count",
      "a candidate wins a term without votes from that term"),
    Mutant(
      rule: "thesis 3.4", .olderGrantsKept, nodes: 3, "granted votes are kept from one campaign to the next",
      "a candidate wins a term without votes from that term"),
    Mutant(
      rule: "thesis 3.4", .refusalCountsAsGrant, nodes: 3, "a refusal counts as a granted vote",
      "a candidate wins although a quorum rejected it"),
    Mutant(
      rule: "thesis 4.3", .electionByUnion, nodes: 4,
      "in a joint configuration, a single majority of all voters, old and new together, can elect a leader",
      "two leaders are elected in one term, or a leader lacks entries that the old or the new voters committed"),
    Mutant(
      rule: "thesis 4.3", .electionByIncomingHalf, nodes: 4, "in a joint configuration, the new voters alone can elect a leader",
      "a leader lacks entries that the old voters have committed"),
    Mutant(
      rule: "thesis 9.6", .preVoteTakesVote, nodes: 3, "a granted pre-vote is recorded as a vote",
      "a node votes twice in the same term"),
    Mutant(
      rule: "thesis 9.6", .preVoteRaisesTerm, nodes: 3, verdict: .livenessOnly, "a request for a pre-vote raises the term",
      "a partitioned node deposes the leader when it rejoins"),
    Mutant(
      rule: "thesis 4.2.3, 6.4.1", .leaseNotHonoured, nodes: 3, "a follower votes for another node although its leader is alive",
      "a deposed leader serves lease reads"),
    Mutant(
      rule: "thesis 6.2, 6.4.1", .lostQuorumIgnored, nodes: 3, "a leader that has lost its quorum does not step down",
      "a deposed leader serves lease reads"),
    Mutant(
      rule: "thesis 4.2.1", .learnerCampaigns, nodes: 3, verdict: .livenessOnly, "a learner campaigns",
      "nothing unsafe: the voters elect it as they would a voter, but it has no vote of its own"),
    Mutant(
      rule: "etcd/raft", .campaignBeforeSnapshotInstalled, nodes: 3, verdict: .safeWhereSearched,
      "a node campaigns while its snapshot is being installed",
      "nothing: its state is on disk before it asks for votes (R18), and its log begins after the snapshot"),
    Mutant(
      rule: "thesis 3.4", .timeoutsNotRandom, nodes: 3, verdict: .livenessOnly, "all election timeouts are equal",
      "candidates split the vote again and again"),
    Mutant(
      rule: "R10, R18", .ledBeforeOwnVoteDurable, nodes: 3, "a candidate leads before its own vote is durable",
      "its own slots are not recovered, and its content IDs may be reused"),
    Mutant(
      rule: "thesis 9.6", .olderPreVotesHeard, nodes: 3, verdict: .livenessOnly, "pre-vote requests from older terms are granted",
      "a lagging node wins the pre-vote but loses the election"),
  ]
}
