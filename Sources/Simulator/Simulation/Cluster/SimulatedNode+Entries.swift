import Raft

/// A node's state, read from memory while it is up and from its disk while it is down.
extension SimulatedNode {
  /// The hard state, without the mark of a loss in place of the vote.
  package var currentHardState: HardState {
    var state: HardState = raft?.replica.hardState ?? disk.hardState
    state.vote = state.castVote
    return state
  }
  package var firstLogIndex: LogIndex { raft?.replica.log.firstIndex ?? disk.firstIndex() }
  package var lastLogIndex: LogIndex { raft?.replica.log.lastIndex ?? disk.lastIndex() }
  package var slotEntries: [Entry] { raft?.replica.slots.entries ?? disk.slots }
  /// The fast proposals that the node has sent without storing them (rule E6.5).
  package var unstoredEntries: [Entry] { raft?.replica.unstoredProposals ?? [] }
  /// The fast proposals whose outcome the node is waiting for.
  package var proposedEntries: [Entry] { raft?.replica.proposer.pending.map { $0.entry } ?? [] }

  /// The values of the handovers that the node can neither append nor forward yet, and of the losers that it cannot move yet
  /// (rules E7.2, E10.4).
  package var heldEntries: [Entry] {
    guard let replica = raft?.replica else { return [] }
    let waiting: [Entry] = replica.leadership?.moves.waiting.map { $0.entry } ?? []
    return replica.direct.heldHandovers.flatMap { $0.entries } + waiting.filter { $0.index <= replica.log.lastIndex }
  }

  /// The values that the node will forward to the leader once a write has completed (rule D4).
  package var queuedForwards: [Entry] {
    waitingWrites.flatMap { $0.responses }.filter { $0.kind == .propose }.flatMap { $0.entries }
  }

  /// The values that the node has forwarded, and sends again until it sees the leader append them (rule E13 of release 0.13).
  package var resentForwards: [Entry] { raft?.replica.unplacedForwards.forwards.flatMap { $0.entries } ?? [] }

  package func logEntries(from first: LogIndex, through last: LogIndex? = nil) -> [Entry] {
    let start = max(first, firstLogIndex)
    let end = min(last ?? lastLogIndex, lastLogIndex)
    guard start <= end else { return [] }
    guard let log = raft?.replica.log else { return (start...end).compactMap(disk.entry) }
    return (try? log.slice(from: start, to: end + 1, sizeInBytesMax: .max)) ?? []
  }

  package func logEntry(at index: LogIndex) -> Entry? { isAlive ? raft?.replica.log.entry(at: index) : disk.entry(at: index) }

  /// The node's log entry at the index or, if there is none, its self-approved entry at that index.
  package func entry(at index: LogIndex) -> Entry? { logEntry(at: index) ?? slotEntries.first { $0.index == index } }
}
