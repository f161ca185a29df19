import Raft
import Simulation

/// The part of a node's state that can change who wins an election and what the winner keeps.
struct VoterState: Hashable, Sendable {
  private struct Slot: Hashable, Sendable {
    let index: LogIndex
    let content: ContentID
  }

  private let firstIndex: LogIndex
  private let lastPosition: EntryPosition
  /// After a disk fault, two logs can end at the same position with different entries.
  private let lastContent: ContentID?
  private let slots: [Slot]
  private let membership: ConfState
  private let hasUnappliedChange: Bool

  init(_ node: SimulatedNode) {
    firstIndex = node.firstLogIndex
    lastPosition = node.lastLogPosition
    lastContent = node.logEntry(at: node.lastLogIndex)?.content
    slots = node.slotEntries.map { Slot(index: $0.index, content: $0.content) }
    membership = node.confState
    hasUnappliedChange = node.hasUnappliedChange
  }
}

extension SimulatedNode {
  var hasUnappliedChange: Bool {
    let unapplied = stride(from: application.appliedIndex + 1, through: currentHardState.commit, by: 1)
    return unapplied.contains { logEntry(at: $0)?.kind.isConfChange == true }
  }

  var lastLogPosition: EntryPosition {
    raft?.replica.log.lastPosition ?? EntryPosition(term: (try? disk.term(at: disk.lastIndex())) ?? 0, index: disk.lastIndex())
  }

  /// The log entries that the node does not know to be committed on the classic track, and its self-approved entries.
  var openEntries: [Entry] { logEntries(from: currentHardState.commit + 1) + slotEntries }
}
