import Explanations
import Raft
import Runs
import Simulation

/// The entries that each node has in the range of indexes that is shown.
package struct LogWindow {
  struct Held {
    let entry: Entry
    /// The entry's value, which is expensive to decode.
    let text: String
    let isSelfApproved: Bool
    /// Whether the node knows that the entry is committed.
    let isCommitted: Bool
  }

  /// Nil if no node has an entry.
  let indexes: ClosedRange<LogIndex>?
  /// One row for each of the cluster's nodes, with one element for each index.
  private(set) var rows: [[Held?]] = []
  /// Every value in the rows, some more than once.
  private(set) var texts: [String] = []
  private(set) var selfApproved: [Entry] = []

  /// - Parameter wanted: The indexes to show, clamped to those that exist. Nil shows all of them.
  package init(_ cluster: Cluster, indexes wanted: ClosedRange<LogIndex>?) {
    let last: LogIndex = cluster.lastIndex
    guard last > 0 else {
      indexes = nil
      rows = cluster.nodes.map { _ in [] }
      return
    }
    let wanted: ClosedRange<LogIndex> = wanted ?? 1...last
    let shown: ClosedRange<LogIndex> = wanted.overlaps(1...last) ? wanted.clamped(to: 1...last) : last...last
    indexes = shown
    var previous = [Held?](repeating: nil, count: shown.count)
    for node in cluster.nodes {
      previous = row(of: node, at: shown, after: previous)
      rows.append(previous)
    }
  }

  /// Most nodes have the same entry at an index, so a row takes its texts from the previous one.
  private mutating func row(of node: SimulatedNode, at shown: ClosedRange<LogIndex>, after previous: [Held?]) -> [Held?] {
    let committed = max(node.knownCommit, node.application.appliedIndex)
    let first = max(node.firstLogIndex, shown.lowerBound)
    let logged = node.logEntries(from: first, through: shown.upperBound)
    let end = first + LogIndex(logged.count)
    // A proposer shows its value although it stores no slot for it.
    let slots = (node.slotEntries + node.unstoredEntries).filter { $0.index >= end && $0.index <= shown.upperBound }
    selfApproved += slots
    var row = [Held?](repeating: nil, count: previous.count)
    for entry in logged + slots {
      let position = Int(entry.index - shown.lowerBound)
      let known = previous[position]?.entry == entry ? previous[position]?.text : nil
      let text = known ?? entry.displayValue
      if known == nil { texts.append(text) }
      let isLogged = entry.index < end
      row[position] = Held(entry: entry, text: text, isSelfApproved: !isLogged, isCommitted: isLogged && entry.index <= committed)
    }
    return row
  }

  /// The leader-approved entry at a position of a row.
  func logged(row: Int, position: Int) -> Held? { rows[row][position].flatMap { $0.isSelfApproved ? nil : $0 } }
}
