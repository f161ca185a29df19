import ClusterView
import Explanations
import Raft
import Simulation

/// When the nodes recently learned of commits, and which values they removed.
struct LogChanges: Hashable, Sendable {
  private struct Commit: Hashable, Sendable {
    let node: NodeID
    let index: LogIndex
    let event: Int
  }

  private struct Removal: Hashable, Sendable {
    let node: NodeID
    let index: LogIndex
    let value: EntryValue
    let wasSelfApproved: Bool
    let event: Int
  }

  private var commits: [Commit] = []
  private var removals: [Removal] = []

  var removedValues: [String] { removals.map { $0.value.displayText } }

  /// The event in which the node last removed the value.
  func lastRemoval(of value: EntryValue, at node: NodeID) -> Int? { removals.last { $0.node == node && $0.value == value }?.event }

  mutating func add(_ record: EventRecord, commit: CommitRecord?) {
    let event = record.number
    if let commit { commits.append(Commit(node: commit.committedBy, index: commit.index, event: event)) }
    for case .applied(let node, let index, _) in record.facts { commits.append(Commit(node: node, index: index, event: event)) }
    for case .replaced(let node, let index, let old, _) in record.developments {
      removals.append(Removal(node: node, index: index, value: old, wasSelfApproved: true, event: event))
    }
    for case .truncated(let node, let first, let values, _, false) in record.developments {
      // Entries that the node keeps as self-approved leave gaps.
      for case .decision(node, .entriesCut(_, let positions, _)) in record.facts where positions.first?.index == first {
        for (position, value) in zip(positions, values) {
          removals.append(Removal(node: node, index: position.index, value: value, wasSelfApproved: false, event: event))
        }
      }
    }
  }

  mutating func append(_ later: LogChanges) {
    commits += later.commits
    removals += later.removals
  }

  mutating func keep(_ events: ClosedRange<Int>) {
    commits.removeAll { !events.contains($0.event) }
    removals.removeAll { !events.contains($0.event) }
  }

  mutating func trim(to count: Int) {
    commits = commits.suffix(count)
    removals = removals.suffix(count)
  }

  func mark(_ node: inout NodeView, at indexes: ClosedRange<LogIndex>, _ values: ValueNames) {
    for commit in commits where commit.node == node.id && indexes.contains(commit.index) {
      node.cells[Int(commit.index - indexes.lowerBound)].committedIn = commit.event
    }
    for removal in removals where removal.node == node.id {
      let value = removal.value.displayText
      let isBack = indexes.contains(removal.index) && node.cells[Int(removal.index - indexes.lowerBound)].value == value
      if isBack { continue }
      let colour = removal.wasSelfApproved ? values.colours.number(ofValue: removal.value) : nil
      node.removedEntries.append(RemovedEntry(index: removal.index, value: value, colourNumber: colour, event: removal.event))
    }
  }
}
