/// The leader's view of a peer's log and replication state (etcd/raft's `tracker.Progress`).
///
/// Invariant: `match < next`. The peer's log matches the leader's up to ``match``, and ``next`` is the next index to send.
public struct PeerProgress: Hashable, Sendable {
  /// The highest index up to which the peer's log is known to match the leader's.
  public package(set) var match: LogIndex
  /// The index of the next entry to send. Entries between ``match`` and this index are in flight.
  public package(set) var next: LogIndex
  /// The highest commit index sent to the peer. It is lowered when appends are lost or rejected, because the peer cannot commit entries
  /// that it has not received.
  public private(set) var sentCommit: LogIndex = 0
  /// The highest fast commit index sent to the peer (rule R15), maintained in the same way as ``sentCommit``.
  public private(set) var sentFastCommit: LogIndex = 0
  /// The replication state.
  public private(set) var state = ProgressState.probe
  /// The index of the snapshot sent to the peer in ``ProgressState/snapshot``, otherwise 0.
  public private(set) var pendingSnapshot: LogIndex = 0
  /// Whether the peer has responded within the last election timeout. Only the leader's quorum check resets it.
  public package(set) var recentActive: Bool
  /// Whether appends are paused, waiting for a probe response or for room in the window. A heartbeat response allows one more append.
  public package(set) var messageAppendFlowPaused = false
  /// Whether the peer is a learner.
  public package(set) var isLearner: Bool
  /// The in-flight append messages, used in ``ProgressState/replicate``.
  package var inflights: Inflights
  /// The highest index that had been sent when replication last fell back to probing. It is 0 without `ProtocolRules.avoidsDelays`.
  package internal(set) var resendThrough: LogIndex = 0

  /// Creates a progress record in the probe state.
  package init(match: LogIndex = 0, next: LogIndex, inflights: Inflights, isLearner: Bool = false, recentActive: Bool = false) {
    self.match = match
    self.next = next
    self.inflights = inflights
    self.isLearner = isLearner
    self.recentActive = recentActive
  }

  /// Whether sending appends to the peer is paused.
  public var isPaused: Bool { state == .snapshot || messageAppendFlowPaused }
}

extension PeerProgress {
  private mutating func reset(to state: ProgressState) {
    messageAppendFlowPaused = false
    pendingSnapshot = 0
    self.state = state
    inflights.reset()
  }

  /// Caps `sentCommit` and `sentFastCommit` at `next - 1`. The appends from `next` onward were lost or rejected, so the peer cannot have
  /// learned of a commit beyond that index.
  private mutating func lowerSentCommitIndexes() {
    sentCommit = min(sentCommit, next - 1)
    sentFastCommit = min(sentFastCommit, next - 1)
  }

  /// Switches to the probe state. Probing starts after `match` or, if a snapshot was sent, after that snapshot, which is assumed to have
  /// arrived.
  package mutating func becomeProbe() {
    let snapshot = state == .snapshot ? pendingSnapshot : 0
    reset(to: .probe)
    next = max(match, snapshot) + 1
    lowerSentCommitIndexes()
  }

  /// Switches to replicating, starting after `match`.
  package mutating func becomeReplicate() {
    reset(to: .replicate)
    next = match + 1
  }

  /// Switches to waiting for the snapshot at `index` to arrive.
  package mutating func becomeSnapshot(_ index: LogIndex) {
    reset(to: .snapshot)
    pendingSnapshot = index
    next = index + 1
    sentCommit = index
    sentFastCommit = index
  }

  /// Clears the pending snapshot after its delivery failed.
  package mutating func abortSnapshot() { pendingSnapshot = 0 }

  /// Records that the peer's log matches up to `index`.
  ///
  /// - Returns: Whether `match` advanced.
  package mutating func maybeUpdate(_ index: LogIndex) -> Bool {
    if index <= match { return false }
    match = index
    next = max(next, index + 1)
    messageAppendFlowPaused = false
    return true
  }

  /// Lowers `next` after the peer rejects an append. `rejected` is the index just before the append's first entry, and `matchHint` is the
  /// peer's estimate of the last index at which the logs match.
  ///
  /// - Returns: False if the rejection is stale, in which case nothing changes.
  package mutating func maybeDecrease(rejected: LogIndex, matchHint: LogIndex) -> Bool {
    if state == .replicate {
      if rejected <= match { return false }
      next = match + 1
      lowerSentCommitIndexes()
      return true
    }
    // When not replicating, only one append is outstanding, so a rejection of any other index is stale.
    if next - 1 != rejected { return false }
    // Compare before adding 1, because `matchHint` is untrusted and could overflow.
    next = max(matchHint < rejected ? matchHint + 1 : rejected, match + 1)
    lowerSentCommitIndexes()
    messageAppendFlowPaused = false
    return true
  }

  /// Records a sent append with `count` entries and `bytes` of payload. Must not be called in ``ProgressState/snapshot``.
  package mutating func sentEntries(_ count: Int, bytes: UInt64) {
    switch state {
    case .replicate:
      if count > 0 {
        next += LogIndex(count)
        inflights.add(index: next - 1, bytes: bytes)
      }
      messageAppendFlowPaused = inflights.isFull
    case .probe:
      if count > 0 { messageAppendFlowPaused = true }
    case .snapshot:
      preconditionFailure("sending append in unhandled state StateSnapshot")
    }
  }

  /// Whether sending `index` as the commit index could advance the peer's commit index. A peer cannot commit beyond `next - 1`.
  package func canBumpCommit(_ index: LogIndex) -> Bool { index > sentCommit && sentCommit < next - 1 }

  /// Records the commit index that was sent.
  package mutating func sentCommit(_ index: LogIndex) { sentCommit = index }

  /// Whether sending `index` could advance the peer's fast commit index. A peer clamps both its fast and classic commit indexes to the last
  /// index known to match the leader's log (rule R15).
  package func canBumpFast(_ index: LogIndex) -> Bool { index > sentFastCommit && sentFastCommit < next - 1 }

  /// Records the fast commit index that was sent.
  package mutating func sentFast(_ index: LogIndex) { sentFastCommit = index }
}

extension PeerProgress: CustomStringConvertible {
  /// The progress in etcd/raft's format, such as `StateReplicate match=14 next=18 paused inflight=3[full]`.
  public var description: String {
    var text = "\(state) match=\(match) next=\(next)"
    if isLearner { text += " learner" }
    if isPaused { text += " paused" }
    if pendingSnapshot > 0 { text += " pendingSnap=\(pendingSnapshot)" }
    if !recentActive { text += " inactive" }
    if inflights.count > 0 { text += " inflight=\(inflights.count)" + (inflights.isFull ? "[full]" : "") }
    return text
  }
}

extension PeerProgress: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(match)
    encoder.encode(next)
    encoder.encode(sentCommit)
    encoder.encode(sentFastCommit)
    encoder.encode(state)
    encoder.encode(pendingSnapshot)
    encoder.encode(recentActive)
    encoder.encode(messageAppendFlowPaused)
    encoder.encode(isLearner)
    inflights.encode(into: &encoder)
    if resendThrough > match { encoder.encode(resendThrough) }
  }
}

extension PeerProgress: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &match)
    archive.serialize(counter: &next, from: 1)
    archive.serialize(counter: &sentCommit)
    archive.serialize(counter: &sentFastCommit)
    archive.serialize(&state)
    archive.serialize(counter: &pendingSnapshot)
    archive.serialize(&recentActive)
    archive.serialize(&messageAppendFlowPaused)
    archive.serialize(&isLearner)
    archive.serialize(&inflights)
  }
}
