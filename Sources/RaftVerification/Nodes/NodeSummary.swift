import Raft

/// What a search asks again and again of a node's state, while nothing is left for the node to do.
///
/// Small fields stand together: a state is copied often, and up to 128 bytes without a call.
struct NodeSummary: Sendable {
  /// Where what it knows of the other nodes stands in the table's collection of such fingerprints; -1 unless it leads.
  var peerFingerprintsStart = -1
  let log: LogID
  /// The log on its disk.
  let durableLog: LogID
  let term: Int
  let role: Role
  let isGateOpen: Bool
  let isHalted: Bool
  /// Whether its disk is slow.
  let isDiskSlow: Bool
  /// Whether writes wait for its disk.
  let isWriting: Bool
  /// Whether committed entries wait for its application.
  let isApplying: Bool
  /// Whether its own vote counts for it, which it does once it is durable.
  let hasOwnVote: Bool
  /// Whether its disk holds a vote.
  let hasDurableVote: Bool
  let vote: NodeID
  let firstIndex: Int
  let lastIndex: Int
  let commit: Int
  let fast: Int
  /// The indexes of its slots, as bits.
  let slotBits: UInt32
  /// The competing values that it holds, or knows others to hold.
  let values: ValuesHeld
  let snapshotIndex: Int
  /// Up to where it may drop its log.
  let compactionIndexMax: Int
  /// The voters of the configuration that it has applied, as bits.
  let incomingBits: UInt8
  /// The same for the old half of a joint configuration.
  let outgoingBits: UInt8
  /// How far it has applied the planned change.
  let stage: PlannedChange.Stage
  /// The term on its disk. It starts there after a crash.
  let durableTerm: Int32

  /// Whether it takes a node for a voter.
  func isVoter(_ id: NodeID) -> Bool { (incomingBits | outgoingBits) >> id.value & 1 == 1 }

  /// The lowest term that it may be in, now or after a crash.
  var termAfterCrash: Int { isDiskSlow ? min(term, Int(durableTerm)) : term }

  /// Whether it may answer a request of a term, now or after a crash.
  func mayAnswer(inTerm asked: Int) -> Bool {
    if term < asked || (term == asked && vote == noNode) { return true }
    return isDiskSlow && (durableTerm < asked || (durableTerm == asked && !hasDurableVote))
  }

  /// Up to where it takes values for fixed, and holds them.
  var frontier: Int { min(max(commit, fast), lastIndex) }
}
