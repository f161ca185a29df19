import Raft

/// An input to a single node.
enum Stimulus: Hashable, Sendable {
  /// A fast proposal arrives.
  case proposal(index: Int, value: Int)
  /// A fast proposal arrives, and the node crashes before persisting anything.
  case proposalBeforeCrash(index: Int, value: Int)
  /// A fast proposal arrives at the leader, which appends it without waiting for votes.
  case append(index: Int, value: Int)
  /// The leader's decision timeout expires.
  case decide
  /// The node campaigns repeatedly until it is a candidate in `term`.
  case campaign(term: Int)
  /// An interned message arrives.
  case message(MessageID)
  /// The candidate receives these vote responses in order. Each response grants a vote.
  case grants([MessageID])
  /// An append arrives from the leader of `term`, carrying the entries of its log after index `behind` up to index `through`.
  case entries(LogID, term: Int, from: NodeID, behind: Int, through: Int, commit: Int, fast: Int)
  /// The node crashes and restarts.
  case restart
  /// The node compacts its log as far as it is allowed to.
  case compact
  /// The node's oldest pending write becomes durable.
  case persist
  /// The node applies all its queued committed entries.
  case apply
  /// The node's disk switches to synchronous writes. The node must have no pending writes.
  case makeDiskFast
  /// The leader proposes the next stage of the planned membership change.
  case change
  /// The leader serves a read index request, and the nodes in the `confirming` bitmask answer its heartbeats. No node changes state.
  case read(confirming: UInt8)

  /// A key that identifies the stimulus in the outcome cache, or nil for rare stimuli, which are not cached.
  var code: UInt64? {
    switch self {
    case .decide: return 0
    case .restart: return 1
    case .compact: return 2
    case .persist: return 3
    case .read(let confirming): return UInt64(confirming) << 4 | 9
    case .campaign(let term): return UInt64(term) << 4 | 4
    case .message(let id): return UInt64(id) << 4 | 5
    case .proposal(let index, let value): return UInt64(index * 4 + value) << 4 | 6
    case .append(let index, let value): return UInt64(index * 4 + value) << 4 | 7
    case .entries(let log, let term, let from, let behind, let through, let commit, let fast):
      if term | behind | through | commit | fast > 15 { return nil }
      let numbers = SIMD8(8, term, Int(from), behind, through, commit, fast, Int(log))
      return UInt64((numbers &<< SIMD8(0, 4, 8, 12, 16, 20, 24, 28)).wrappedSum())
    case .proposalBeforeCrash, .grants, .apply, .makeDiskFast, .change: return nil
    }
  }
}

/// The ID of an interned message.
typealias MessageID = UInt32
/// The ID of an interned ``LogView``.
typealias LogID = UInt32
/// The ID of an interned node state.
typealias NodeStateID = UInt32

/// The result of applying a stimulus to a node.
struct Outcome: Sendable {
  /// The node's new state.
  var node: NodeStateID
  /// The positions in ``NodeTable/sent`` of the messages that the node sent, in order. Only messages that the search tracks are included.
  var messages: Range<Int32>
  /// The log indexes at which a tie between competing values could have been broken differently.
  var ties: TieWinners = []
}
