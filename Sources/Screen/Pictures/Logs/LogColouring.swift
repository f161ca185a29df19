import ClusterView

/// What the colour of a log entry tells.
enum LogColouring {
  case state
  /// The term, until the entry is committed. A lesson's committed entries always have one colour.
  case termUntilCommitted

  func showsTerm(of cell: LogCell) -> Bool {
    switch self {
    case .state: false
    case .termUntilCommitted: cell.state != .committed
    }
  }
}
