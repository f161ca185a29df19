import Raft

extension Config {
  /// Returns a copy of the configuration that behaves exactly like etcd/raft, or one with the fast track. The fast track cannot be combined
  /// with etcd/raft's unsafe behaviour.
  func transcribed(fast: Bool) -> Config {
    var config: Config = self
    config.enableFastPath = fast
    config.rules = fast ? .published : .etcd
    config.rules.revision = .original
    // Rule R19 adds a response to some writes, and a transcript prints every response.
    config.rules.appliesAfterTermIsDurable = false
    // Never fall back to the classic track under contention, so that transcripts exercise the fast track from the first proposal.
    config.rules.yieldsUnderContention = false
    config.rules.fastDecisionTicks = rules.fastDecisionTicks
    config.rules.fastRetransmitTicks = rules.fastRetransmitTicks
    return config
  }
}
