import Raft

extension Config {
  /// Returns a copy of the configuration with the fast track enabled or disabled. With the fast track disabled, the copy also turns off
  /// this library's stricter defaults, so that the node behaves exactly like etcd/raft.
  func transcribed(fast: Bool) -> Config {
    var config = self
    config.enableFastPath = fast
    config.sendsVoteRequestsBeforeDurable = !fast
    config.takesTermlessMessages = !fast
    config.sendsOutgrownSnapshots = !fast
    config.answersReadsOfLoneVoterAtOnce = !fast
    // Rule R19 adds a response to some writes, and a transcript prints every response.
    config.appliesAfterTermIsDurable = false
    // Never fall back to the classic track under contention, so that transcripts exercise the fast track from the first proposal.
    config.yieldsUnderContention = false
    return config
  }
}
