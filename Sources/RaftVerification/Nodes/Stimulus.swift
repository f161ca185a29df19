import Raft

/// Something that happens to one node.
enum Stimulus: Hashable, Sendable {
  /// A fast proposal arrives.
  case proposal(index: Int, value: Int)
  /// The same, and the node crashes before it has written anything.
  case proposalBeforeCrash(index: Int, value: Int)
  /// A fast proposal arrives at the leader, who appends it alone.
  case append(index: Int, value: Int)
  /// The leader's patience with what is undecided ends.
  case decide
  /// The node campaigns until it is a candidate of this term.
  case campaign(term: Int)
  /// A message of the collection arrives.
  case message(MessageID)
  /// The grants arrive, one after the other.
  case grants([MessageID])
  /// A part of a term's log arrives.
  case entries(LogID, term: Int, from: NodeID, behind: Int, through: Int, commit: Int, fast: Int)
  /// The node crashes and restarts.
  case restart
  /// The node drops as much of its log as it may.
  case compact
  /// The oldest write that waits for the node's disk becomes durable.
  case persist
  /// The node's application applies all that waits for it.
  case apply
  /// From now on the node's disk is as quick as others are. Nothing waits for it.
  case quicken
  /// The leader is asked for the next part of the planned change.
  case change
  /// The leader is asked for a read index, and these nodes, as bits, answer its heartbeats. It stays as it was.
  case read(confirming: UInt8)

  /// A number that no other stimulus has; nil for rare ones.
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
    case .proposalBeforeCrash, .grants, .apply, .quicken, .change: return nil
    }
  }
}

/// A message of the growing set, interned.
typealias MessageID = UInt32
/// A leader-approved log, interned.
typealias LogID = UInt32
/// A node's whole state, interned.
typealias NodeStateID = UInt32

/// What a stimulus made of a node.
struct Outcome: Sendable {
  /// The node's new state.
  var node: NodeStateID
  /// Where the messages that matter stand in ``NodeTable/sent``: votes, grants, acknowledgements, in the order of sending.
  var messages: Range<Int32>
  /// The indexes at which a tie could have ended in another way.
  var ties: TieWinners = []
}
