import ClusterView
import TerminalUI

extension VoteTally.Mark {
  /// The marks that a message can have too mean the same there: `○` is in flight, and `ø` cannot get through.
  package var symbol: String {
    switch self {
    case .counted: "●"
    case .own: "◆"
    case .inFlight: "○"
    case .late: "◌"
    case .holding: "□"
    case .refused: "✗"
    case .unreachable: "ø"
    case .missing: "·"
    }
  }
}
