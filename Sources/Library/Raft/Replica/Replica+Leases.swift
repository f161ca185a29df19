/// Timed leases (`ProtocolRules.usesTimedLeases`; Raft thesis, section 6.4.1). <doc:ReadsAndLeases> states the rules T1 to T5.
///
/// ```
/// leader     sends ├───────── leaseTicks ─────────┤
/// follower       receives ├────────── electionTicks ──────────┤ may vote again
/// ```
extension Replica {
  /// The number of ticks for which the node will still ignore vote requests outside a leadership transfer, or 0.
  package var voteBlockingTicks: Int {
    let followsLeader: Bool = config.checkQuorum && leader != noNode
    return followsLeader ? max(promiseTicks, config.electionTicks - electionElapsed) : promiseTicks
  }

  /// Rule T5: whether a quorum of the current configuration has promised not to elect another leader yet.
  mutating func holdsLease(_ lease: TimedLease) -> Bool {
    let own: NodeID = id
    return !lease.isRevoked && tracker.config.voters.voteResult { $0 == own || lease.isPromised(by: $0) } == .won
  }

  /// Rule T1: if a heartbeat asks for it, promises to help elect no other leader for an election timeout.
  ///
  /// - Returns: The leader's tick until which it may rely on the promise, or 0 if none was made.
  mutating func makePromise(for heartbeat: Message) -> UInt64 {
    guard config.rules.usesTimedLeases, heartbeat.leaderTick > 0 else { return 0 }
    promiseTicks = config.electionTicks
    return heartbeat.leaderTick + UInt64(config.leaseTicks)
  }

  /// Extends the leader's lease by a follower's promise, in a heartbeat response, to elect nobody else. The promise counts from when the
  /// heartbeat was sent, however late the response arrives (rule T2).
  mutating func countPromise(in response: Message, _ leadership: inout Leadership) {
    guard config.rules.usesTimedLeases, response.leaderTick > 0 else { return }
    let latestEnd: UInt64 = leadership.lease.now + UInt64(config.leaseTicks)
    let end: UInt64 = broken.contains(.leaseStartsAtResponse) ? latestEnd : min(response.leaderTick, latestEnd)
    leadership.lease.addPromise(by: response.from, until: end)
  }

  /// Keeps a restarted node from voting for an election timeout, because a leader's lease may rest on a promise that it has forgotten (rule
  /// T3). A node with an empty log has made none.
  mutating func assumePromiseAfterRestart() {
    guard config.rules.usesTimedLeases, log.lastIndex > 0, !broken.contains(.restartForgetsPromise) else { return }
    promiseTicks = config.electionTicks
  }

  /// Gives up the lease for the rest of the term, in a leadership transfer (rule T4). The successor's election overrides the followers'
  /// promises, and `MsgTimeoutNow` can arrive long after the transfer was abandoned.
  mutating func revokeLease(_ leadership: inout Leadership) {
    if config.rules.usesTimedLeases && !broken.contains(.transferKeepsLease) { leadership.lease.isRevoked = true }
  }

  /// Counts down this node's promise to elect no other leader and, on the leader, advances the clock by which its lease expires.
  mutating func tickLease() {
    guard config.rules.usesTimedLeases else { return }
    if promiseTicks > 0 { promiseTicks -= 1 }
    withLeadership { $1.lease.now += 1 }
  }
}

extension Message {
  /// A time on the leader's clock, or 0 without a lease: when a heartbeat was sent or, in its response, when the promise ends.
  var leaderTick: UInt64 {
    get { index }
    set { index = newValue }
  }
}
