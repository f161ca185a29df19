import Raft

extension Config {
  /// The configuration with another setting of the fast path. Without it a node does whatever etcd/raft's does, also where the library's is
  /// stricter by default.
  func transcribed(fast: Bool) -> Config {
    var config = self
    config.enableFastPath = fast
    config.sendsVoteRequestsBeforeDurable = !fast
    config.takesTermlessMessages = !fast
    config.sendsOutgrownSnapshots = !fast
    config.answersReadsOfLoneVoterAtOnce = !fast
    // A transcript shows the fast track from its first proposal on.
    config.yieldsUnderContention = false
    return config
  }
}
