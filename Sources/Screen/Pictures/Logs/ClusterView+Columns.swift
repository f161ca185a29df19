import ClusterView
import Raft
import TerminalUI

// What the nodes have in one column of the logs, by its position in `columns`.
extension ClusterView {
  /// Whether some entries are known by their terms alone, as in the Raft paper's figures. They need a colour for each term.
  var hasBareTerms: Bool { columns.indices.contains(where: hasBareTerm) }

  func hasBareTerm(at position: Int) -> Bool { nodes.contains { $0.cells[position].bareTerm(at: columns[position].index) != nil } }

  func hasSeveralTerms(at position: Int) -> Bool {
    let terms = terms(at: position)
    return terms.contains { $0 != terms[0] }
  }

  /// Whether every node knows that the index is committed.
  func isSettled(at position: Int) -> Bool {
    nodes.allSatisfy { $0.cells[position].state == .committed || $0.cells[position].state == .compacted }
  }

  /// Whether the index is uncommitted, or some running node lacks the committed entry.
  func isOpen(at position: Int) -> Bool {
    let isCommitted = nodes.contains { [.committed, .compacted].contains($0.cells[position].state) }
    let differs = nodes.contains { node in
      let cell = node.cells[position]
      return cell.isViolation || (node.isRunning && [.empty, .conflict].contains(cell.state))
    }
    return !isCommitted || differs
  }

  func droppingColumns(_ count: Int) -> ClusterView {
    var view = self
    view.columns.removeFirst(count)
    for position in nodes.indices { view.nodes[position].cells.removeFirst(count) }
    return view
  }

  /// Whether the next column with a leader-approved entry has the same term. After the last one comes the cluster's current term.
  func continuesTerm(at position: Int) -> Bool {
    let next = columns.indices[(position + 1)...].first { !terms(at: $0).isEmpty }
    let both = terms(at: position) + (next.map { terms(at: $0) } ?? [term])
    return both.allSatisfy { $0 == both[0] }
  }

  /// How a client's value was committed in a fast cluster.
  func track(at position: Int) -> (word: String, role: StyleRole)? {
    let hasValue = nodes.contains { $0.cells[position].hasEntry && !$0.cells[position].isNoOp }
    guard let track = columns[position].track, hasValue, fastTrack != .unsupported else { return nil }
    if columns[position].isRetried { return ("retried", .rival) }
    return track == .fast ? ("FAST", .committedFast) : ("classic", .committedClassic)
  }

  private func terms(at position: Int) -> [Term] { nodes.compactMap { $0.cells[position].term } }
}
