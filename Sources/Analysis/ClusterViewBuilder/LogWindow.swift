import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// The entries that each node has in the range of indexes that is shown.
struct LogWindow {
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
  let rows: [[Held?]]

  /// - Parameter wanted: The indexes to show, clamped to those that exist. Nil shows all of them.
  init(_ cluster: Cluster, indexes wanted: ClosedRange<LogIndex>?) {
    let last: LogIndex = cluster.lastIndex
    guard last > 0 else {
      (indexes, rows) = (nil, cluster.nodes.map { _ in [] })
      return
    }
    let wanted: ClosedRange<LogIndex> = wanted ?? 1...last
    let shown: ClosedRange<LogIndex> = wanted.overlaps(1...last) ? wanted.clamped(to: 1...last) : last...last
    indexes = shown
    // Most nodes have the same entry at an index, so decode it once.
    var decoded: [Held?] = shown.map { _ in nil }
    rows = cluster.nodes.map { node in
      let committed: LogIndex = max(node.knownCommit, node.application.appliedIndex)
      let (first, slots): (LogIndex, [Entry]) = (node.firstLogIndex, node.slotEntries)
      return shown.map { index in
        if index < first { return nil }
        let logged: Entry? = node.logEntry(at: index)
        guard let entry = logged ?? slots.first(where: { $0.index == index }) else { return nil }
        let position: Int = Int(index - shown.lowerBound)
        let text: String = decoded[position].flatMap { $0.entry == entry ? $0.text : nil } ?? entry.displayValue
        decoded[position] = Held(entry: entry, text: text, isSelfApproved: logged == nil, isCommitted: logged != nil && index <= committed)
        return decoded[position]
      }
    }
  }

  /// The leader-approved entry at a position of a row.
  func logged(row: Int, position: Int) -> Held? { rows[row][position].flatMap { $0.isSelfApproved ? nil : $0 } }
}
