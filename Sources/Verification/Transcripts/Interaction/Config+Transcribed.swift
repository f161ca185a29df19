import Raft

extension Config {
  /// Returns a copy of the configuration that behaves exactly like etcd/raft, or one with the fast track. The fast track cannot be combined
  /// with etcd/raft's unsafe behaviour.
  func transcribed(fast: Bool) -> Config {
    var config: Config = self
    config.enableFastPath = fast
    config.rules = .published
    config.rules.legacy = .ofTranscripts
    if !fast { config.rules.legacy.etcd = .all }
    config.rules.fastDecisionTicks = rules.fastDecisionTicks
    config.rules.fastRetransmitTicks = rules.fastRetransmitTicks
    return config
  }
}
