import Raft

/// The properties of an idle node that the search reads most often.
///
/// Small fields are grouped to avoid padding: summaries are copied often, and copies of up to 128 bytes are inlined.
struct NodeSummary: Sendable {
  /// The offset in ``NodeTable/peerFingerprints`` at which this node's fingerprints begin, or -1 if the node tracks no peers.
  var peerFingerprintsStart = -1
  let log: LogID
  /// The persisted log.
  let durableLog: LogID
  let term: Int
  let role: Role
  let isGateOpen: Bool
  let isHalted: Bool
  let isDiskSlow: Bool
  /// Whether the node has pending writes.
  let isWriting: Bool
  /// Whether the node has committed entries waiting to be applied.
  let isApplying: Bool
  /// Whether the node has counted its own vote, which it does once the vote is durable.
  let hasOwnVote: Bool
  /// Whether the persisted hard state contains a vote.
  let hasDurableVote: Bool
  let vote: NodeID
  let firstIndex: Int
  let lastIndex: Int
  let commit: Int
  let fast: Int
  /// A bitmask of the log indexes at which the node holds a self-approved entry. Stale entries (rule E5) are left out, because another
  /// proposal for such an index still has an effect.
  let slotBits: UInt32
  /// The proposed values that the node holds, or knows other nodes to hold.
  let values: ValueSet
  let snapshotIndex: Int
  /// The highest index that may be compacted.
  let compactionIndexMax: Int
  /// A bitmask of the voters in the configuration that the node has applied.
  let incomingBits: UInt8
  /// A bitmask of the outgoing voters of a joint configuration.
  let outgoingBits: UInt8
  /// How much of the planned membership change the node has applied.
  let stage: PlannedChange.Stage
  /// The persisted term, which the node restarts with after a crash.
  let durableTerm: Int32

  /// Whether `id` is a voter in this node's configuration.
  func isVoter(_ id: NodeID) -> Bool { (incomingBits | outgoingBits) >> id.value & 1 == 1 }

  /// The lowest term that the node can be in, now or after a crash.
  var termAfterCrash: Int { isDiskSlow ? min(term, Int(durableTerm)) : term }

  /// Whether the node could grant a vote in the given term, now or after a crash.
  func mayAnswer(inTerm asked: Int) -> Bool {
    if term < asked || (term == asked && vote == noNode) { return true }
    return isDiskSlow && (durableTerm < asked || (durableTerm == asked && !hasDurableVote))
  }

  /// The higher of the node's classic and fast commit indexes, capped at its last log index.
  var knownCommit: Int { min(max(commit, fast), lastIndex) }
}
