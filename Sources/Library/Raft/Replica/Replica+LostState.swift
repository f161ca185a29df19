/// Rule D6: a node that has lost what it acknowledged must not vote, because its vote could elect a leader without a committed entry.
///
/// A heartbeat's commit indexes never exceed what its receiver has acknowledged in that term, and a node acknowledges only once it has
/// stored both the entries and the term. So a heartbeat can prove the loss.
extension Replica {
  private static let remedyForLostState: String = "do not restart it, but remove it from the cluster, and add it again under a new ID"

  /// Whether heartbeats and acknowledgements prove anything. They do not if a test has injected a bug into the protocol.
  private var detectsLostState: Bool {
    !config.rules.legacy.overlooksLostState && broken.keepsProtocol && !broken.contains(.lostStateOverlooked)
  }

  private var comparesHeartbeatTerms: Bool {
    detectsLostState && !config.rules.legacy.trustsHeartbeats && !broken.contains(.heartbeatTermUnchecked)
  }

  /// Halts the node if a heartbeat proves that it has lost entries or a term that it had acknowledged, as after a disk was replaced. Call
  /// this before adopting the heartbeat's term.
  mutating func haltIfStateIsLost(_ heartbeat: Message) throws(RaftError) {
    guard heartbeat.term >= term, let proof: String = proofOfLoss(in: heartbeat), detectsLostState else { return }
    let reason: String =
      "node \(id) acknowledged index \(heartbeat.acknowledgedIndex) in term \(heartbeat.term), but \(proof), so it has lost its disk or "
      + "runs on an old copy; \(Self.remedyForLostState)"
    hasLostState = !config.rules.legacy.trustsHeartbeats && !broken.contains(.lostStateForgotten)
    isStoringLoss = hasLostState && !config.rules.legacy.haltsBeforeLossIsStored
    // The node may have granted a vote since its last `Ready`.
    if isStoringLoss { messagesAfterAppend = [] }
    halt(reason)
    throw refusal(afterHalt: reason)
  }

  private mutating func proofOfLoss(in heartbeat: Message) -> String? {
    let index: LogIndex = heartbeat.acknowledgedIndex
    let lacksEntries: Bool = index > max(log.lastIndex, log.committed)
    let lacksTerm: Bool = heartbeat.term > term && index > 0
    if lacksEntries || lacksTerm { return "has term \(term) and a log that ends at index \(log.lastIndex)" }
    guard index > log.committed, heartbeat.logTerm > 0, comparesHeartbeatTerms else { return nil }
    let own: Term = log.termOrZero(at: index)
    return own == 0 || own == heartbeat.logTerm
      ? nil : "has an entry of term \(own) there, where the leader's has term \(heartbeat.logTerm)"
  }

  /// Keeps a restarted node halted.
  mutating func haltAfterEarlierLoss() {
    hasLostState = true
    halt("node \(id) has found before that it has lost its disk or runs on an old copy; \(Self.remedyForLostState)")
  }

  /// Whether the log is known to equal the leader's up to a heartbeat's commit indexes. A leader that has compacted the entry names no
  /// term, and neither does etcd/raft.
  mutating func matchesLeader(upTo heartbeat: Message) -> Bool {
    let index: LogIndex = heartbeat.acknowledgedIndex
    guard index > log.committed, log.lastPosition.term != term, comparesHeartbeatTerms else { return true }
    return heartbeat.logTerm > 0 && log.termOrZero(at: index) == heartbeat.logTerm
  }

  /// Whether a follower rejects an append at an index that it has acknowledged. The rejection is outdated, or the follower has lost its
  /// log. Sending the append again at once would help in neither case.
  func rejectsAcknowledgedIndex(_ rejection: Message, _ position: Int) -> Bool {
    rejection.index <= tracker.progress.match(at: position) && detectsLostState
  }
}

extension Message {
  /// In a heartbeat, the higher of its commit indexes. The receiver has acknowledged that index.
  var acknowledgedIndex: LogIndex { max(commit, fastCommit) }
}
