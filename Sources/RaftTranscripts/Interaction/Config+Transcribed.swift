import Raft

extension Config {
  /// Returns the configuration with the fast track on or off. With it off, the node behaves exactly like etcd/raft, even where this library
  /// is stricter by default.
  func transcribed(fast: Bool) -> Config {
    var config = self
    config.enableFastPath = fast
    config.sendsVoteRequestsBeforeDurable = !fast
    config.takesTermlessMessages = !fast
    config.sendsOutgrownSnapshots = !fast
    config.answersReadsOfLoneVoterAtOnce = !fast
    // Never fall back to the classic track under contention, so that transcripts exercise the fast track from the first proposal.
    config.yieldsUnderContention = false
    return config
  }
}
