import Raft
import Simulation

extension Mutant {
  static let electionGuards = [
    Mutant(
      rule: "thesis 3.4", .severalVotesInTerm, nodes: 3, "a node votes for several candidates in the same term",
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
      rule: "thesis 3.3", .grantsOfOlderTermsCount, nodes: 3, "a candidate counts votes from earlier terms",
      "a candidate wins a term without votes from that term"),
    Mutant(
      rule: "thesis 3.4", .olderGrantsKept, nodes: 3, "a candidate carries votes over from one campaign to the next",
      "a candidate wins a term without votes from that term"),
    Mutant(
      rule: "thesis 3.4", .refusalCountsAsGrant, nodes: 3, "a rejected vote request counts as a granted vote",
      "a candidate wins although a quorum rejected it"),
    Mutant(
      rule: "thesis 4.3", .electionByUnion, nodes: 4,
      "a single majority of the old and new voters combined can elect a leader in a joint configuration",
      "two leaders are elected in one term, or a leader lacks entries that the old or the new voters committed"),
    Mutant(
      rule: "thesis 4.3", .electionByIncomingHalf, nodes: 4, "the new voters alone can elect a leader in a joint configuration",
      "a leader lacks entries that the old voters have committed"),
    Mutant(
      rule: "thesis 9.6", .preVoteTakesVote, nodes: 3, "a granted pre-vote is recorded as a vote",
      "a node votes twice in the same term"),
    Mutant(
      rule: "thesis 9.6", .preVoteRaisesTerm, nodes: 3, verdict: .livenessOnly, "a pre-vote request raises the recipient's term",
      "a partitioned node deposes the leader when it rejoins"),
    Mutant(
      rule: "thesis 4.2.3, 6.4.1", .leaseNotHonoured, nodes: 3, "a follower votes for another node although its leader is alive",
      "a deposed leader serves lease reads"),
    Mutant(
      rule: "thesis 6.2, 6.4.1", .lostQuorumIgnored, nodes: 3, "a leader that has lost its quorum does not step down",
      "a deposed leader serves lease reads"),
    Mutant(
      rule: "thesis 4.2.1", .learnerCampaigns, nodes: 3, verdict: .livenessOnly, "a learner campaigns",
      "the voters elect a leader that has no vote of its own (this is still safe)"),
    Mutant(
      rule: "etcd/raft", .campaignBeforeSnapshotInstalled, nodes: 3, verdict: .safeWhereSearched,
      "a node campaigns while its snapshot is being installed",
      "the node campaigns early (this is harmless, since R18 makes it write its state first, and its log begins after the snapshot)"),
    Mutant(
      rule: "thesis 3.4", .timeoutsNotRandom, nodes: 3, verdict: .livenessOnly, "all election timeouts are equal",
      "candidates split the vote again and again"),
    Mutant(
      rule: "R10, R18", .ledBeforeOwnVoteDurable, nodes: 3, "a candidate becomes the leader before its own vote is durable",
      "the new leader fails to recover its own self-approved entries, and may reuse content IDs"),
    Mutant(
      rule: "thesis 9.6", .olderPreVotesHeard, nodes: 3, verdict: .livenessOnly, "pre-vote requests from earlier terms are granted",
      "a lagging node wins the pre-vote but loses the election"),
  ]
}
