/// Rule D6: a node that has lost what it acknowledged must not vote, because its vote could elect a leader without a committed entry.
extension Replica {
  /// Halts the node if a heartbeat proves that it has lost entries or a term that it had acknowledged, as after a disk was replaced. Call
  /// this before adopting the heartbeat's term.
  ///
  /// A heartbeat's commit indexes never exceed what its receiver has acknowledged in that term, and a node acknowledges only once it has
  /// stored both the entries and the term.
  mutating func haltIfStateIsLost(_ heartbeat: Message) throws(RaftError) {
    let acknowledged: LogIndex = max(heartbeat.commit, heartbeat.fastCommit)
    let lacksEntries: Bool = heartbeat.term >= term && acknowledged > max(log.lastIndex, log.committed)
    let lacksTerm: Bool = heartbeat.term > term && acknowledged > 0
    // With a bug injected for a test, heartbeats and acknowledgements prove nothing.
    guard lacksEntries || lacksTerm, !config.rules.legacy.overlooksLostState, broken.isEmpty else { return }
    let reason: String =
      "node \(id) acknowledged index \(acknowledged) in term \(heartbeat.term), but has term \(term) and a log that ends at index "
      + "\(log.lastIndex), so it has lost its disk or runs on an old copy; do not restart it, but remove it from the cluster, and add it "
      + "again under a new ID"
    halt(reason)
    throw .halted(reason)
  }

  /// Whether a follower rejects an append at an index that it has acknowledged. The rejection is outdated, or the follower has lost its
  /// log. Sending the append again at once would help in neither case.
  func rejectsAcknowledgedIndex(_ rejection: Message, _ position: Int) -> Bool {
    !config.rules.legacy.overlooksLostState && rejection.index <= tracker.progress.match(at: position) && broken.isEmpty
  }
}
