/// Runs the checks of Raft's rules, in two rounds.
struct RuleChecks {
  private let replay: Replay
  private let origins: VoteOrigins
  let elections: Elections
  let commits: Commits

  /// Runs the checks of safety.
  init(_ replay: Replay, _ findings: inout Findings) {
    self.replay = replay
    origins = VoteOrigins(replay)
    elections = Elections(replay, &findings)
    commits = Commits(replay, &findings)
    ElectionQuorumCheck(replay: replay).run(elections, &findings)
    commits.checkLeaders(elections, replay, &findings)
    TermCheck(replay: replay).run(&findings)
    // The scope frees the memory of these two checks early.
    do {
      var votes = VoteCheck(replay: replay, elections: elections, origins: origins)
      votes.run(&findings)
      var logs = LogCheck(replay: replay, elections: elections)
      logs.run(&findings)
    }
    LeaderCommitCheck(replay: replay, elections: elections, commits: commits).run(&findings)
    FollowerCommitCheck(replay: replay, elections: elections).run(&findings)
    DurabilityCheck(replay: replay).run(&findings)
    ApplyCheck(replay: replay).run(&findings)
  }

  /// Runs the checks whose certainty depends on ``Findings/isUnsafe``.
  func runLenient(_ findings: inout Findings) {
    ApplyOrderCheck(replay: replay).run(&findings)
    ReplyCheck(replay: replay, votes: VoteReplyCheck(replay: replay, elections: elections, origins: origins)).run(&findings)
    HigherTermCheck(replay: replay).run(&findings)
    RetryCheck(replay: replay).run(&findings)
  }
}
