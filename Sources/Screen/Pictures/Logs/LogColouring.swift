import ClusterView
import Raft
import TerminalUI

/// What the colour of a log entry tells.
enum LogColouring {
  case state
  case term
  /// The term, until the entry is committed. A lesson's committed entries always have one colour.
  case termUntilCommitted

  func showsTerm(of cell: LogCell) -> Bool {
    switch self {
    case .state: false
    case .term: true
    case .termUntilCommitted: cell.state != .committed
    }
  }
}

extension ClusterView {
  /// Whether some entries are known by their terms alone, as in the Raft paper's figures. They need a colour for each term.
  var hasBareTerms: Bool {
    nodes.contains { node in zip(node.cells, columns).contains { $0.bareTerm(at: $1.index) != nil } }
  }

  /// Whether the nodes' entries in a column differ in their terms.
  func hasSeveralTerms(at position: Int) -> Bool { Set(nodes.compactMap { $0.cells[position].term }).count > 1 }

  /// How a client's value was committed in a column of a fast cluster.
  func track(at position: Int) -> (word: String, role: StyleRole)? {
    let hasValue = nodes.contains { $0.cells[position].hasEntry && $0.cells[position].value != StageLogColumns.noOp }
    guard let track = columns[position].track, hasValue, fastTrack != .unsupported else { return nil }
    if columns[position].isRetried { return ("retried", .rival) }
    return track == .fast ? ("FAST", .committedFast) : ("classic", .committedClassic)
  }
}
