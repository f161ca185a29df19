import ClusterView
import Raft
import Runs
import Simulation

/// Reads a given state from the logs and terms that the screen shows, so that it works for every source of events.
package struct ShownState {
  package private(set) var state = GivenState()
  /// Why the state is incomplete, if it is.
  package private(set) var obstacle: String?
  /// How the state differs from what is shown, as a parenthesis. Empty if it does not.
  package private(set) var note: String = ""

  private let view: ClusterView

  /// - Parameter nodes: The nodes to copy, which become S1, S2 and so on.
  package init(of nodes: [NodeView], in view: ClusterView) {
    self.view = view
    // A given log starts at index 1, so leave out the indexes up to the last one that is compacted, or unreported, everywhere.
    let lost: Int? = view.columns.indices.last { column in
      committedCell(at: column) == nil
        && nodes.contains { $0.cells[column].state == .compacted || Self.isUnreportedCommit($0.cells[column]) }
    }
    let columns: Range<Int> = (lost.map { $0 + 1 } ?? 0)..<view.columns.count
    for (position, node) in nodes.enumerated() {
      let log: GivenState.Log = log(of: node, columns: columns)
      if log != GivenState.Log() { state.logs[NodeID(position + 1)] = log }
    }
    let usual: Term = state.highestTerm
    let hasHigherTerm: Bool = nodes.contains { $0.isTermKnown && $0.term > usual }
    for (position, node) in nodes.enumerated() where node.isTermKnown && (hasHigherTerm || node.term != usual) {
      state.terms[NodeID(position + 1)] = node.term
    }
    let skipped: LogIndex = (view.columns.first?.index ?? 1) - 1 + LogIndex(columns.lowerBound)
    let renamed: [String] = nodes.enumerated().filter { $1.name != "S\($0 + 1)" }.map { "\($1.name) is now S\($0 + 1)" }
    let changes: [String] = (skipped == 0 ? [] : ["index \(skipped + 1) is now index 1"]) + renamed.prefix(2)
    if !changes.isEmpty { note = " (\(changes.joined(separator: ", "))\(renamed.count > 2 ? ", and so on" : ""))" }
  }

  private static func isUnreportedCommit(_ cell: LogCell) -> Bool { cell.state == .committed && cell.term == nil }

  /// Another node's copy of a committed entry.
  private func committedCell(at column: Int) -> LogCell? {
    view.nodes.lazy.map { $0.cells[column] }.first { $0.state == .committed && $0.term != nil }
  }

  private mutating func log(of node: NodeView, columns: Range<Int>) -> GivenState.Log {
    var log = GivenState.Log()
    for column in columns {
      var cell: LogCell = node.cells[column]
      if cell.state == .compacted || Self.isUnreportedCommit(cell) { cell = committedCell(at: column) ?? cell }
      if let term: Term = cell.term, term > 0, log.slots.isEmpty {
        log.entries.append(GivenState.Item(value(of: cell, at: column, index: log.entries.count + 1), term: term))
        if cell.state == .committed { log.committedCount = log.entries.count }
      } else if cell.hasEntry && (!cell.isKnown || cell.term != nil) {
        obstacle = obstacle ?? "the term of the entry that \(node.name) has at index \(view.columns[column].index) is not known"
      } else {
        log.slots.append(cell.hasEntry ? GivenState.value(shownAs: cell.value) : nil)
      }
    }
    while log.slots.last.map({ $0 == nil }) == true { log.slots.removeLast() }
    return log
  }

  /// A trace may report an entry's value on some nodes only, or on none.
  private func value(of cell: LogCell, at column: Int, index: Int) -> EntryValue {
    if view.isComplete || cell.value != "?" { return GivenState.value(shownAs: cell.value) }
    let copy: LogCell? = view.nodes.lazy.map { $0.cells[column] }.first { $0.term == cell.term && $0.value != "?" }
    return copy.map { GivenState.value(shownAs: $0.value) } ?? GivenState.value(at: index, term: cell.term ?? 0)
  }
}
