import Raft

extension Mutant {
  /// Mutants that have an effect only if elections carry the commit index.
  static let sharedCommitGuards: [Mutant] = [
    Mutant(
      rule: "E8", .electionSharesFastCommit, nodes: 5, "vote requests and refusals carry the fast commit index",
      "a node acknowledges an entry although its own copy has a different term"),
    Mutant(
      rule: "E8", .sharedCommitUnmatched, nodes: 3, "a node takes a candidate's or voter's commit index without comparing the entry's term",
      "a stale entry is applied"),
    Mutant(
      rule: "E8", .sharedCommitKeepsTerm, nodes: 5, "a node takes the commit index from a pre-vote without entering the sender's term",
      "a node acknowledges a deposed leader's entry that it lacks"),
  ]
}
