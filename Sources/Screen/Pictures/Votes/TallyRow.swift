import ClusterView
import Raft
import TerminalUI

/// One value's line in the tally under an index. It is the sum of the marks beside the entries.
struct TallyRow {
  let name: String
  let role: StyleRole
  /// The nodes that have answered, or whose answer cannot arrive.
  private(set) var marks: [(node: NodeID, mark: VoteTally.Mark)] = []

  private static let order: [VoteTally.Mark] = [.counted, .inFlight, .late, .unreachable]

  static func rows(of tally: VoteTally, at index: LogIndex, _ logs: LogsDrawing) -> [TallyRow] {
    let options = tally.options.filter { !$0.isAbsence }
    // A value that has lost comes last, so that it is the first to go.
    var ordered = options.filter { !$0.hasLost } + options.filter { $0.hasLost }
    if ordered.count > 2 { ordered = ordered.filter { $0.isChosen } + ordered.filter { !$0.isChosen } }
    return ordered.map { TallyRow($0, of: tally, at: index, logs) }
  }

  private init(_ option: VoteTally.Option, of tally: VoteTally, at index: LogIndex, _ logs: LogsDrawing) {
    // One tally of acknowledgements can cover several indexes.
    let counter = tally.indexes?.count == 1 ? nil : logs.view.nodes.first { $0.id == tally.counter }
    name = logs.values[counter.map { logs.cell(of: $0, at: index).value } ?? option.label]
    role = TallyMeter(tally: tally).role(of: option)
    for node in logs.view.nodes {
      switch option.marks[node.id] {
      case .counted?: marks.append((node.id, .counted))
      // A leader that chose against its own vote counts once: with that vote for the choice, and with its entry for a commit.
      case .own?: if tally.isSpent || !tally.has(.holding) { marks.append((node.id, .counted)) }
      case .holding?: if !tally.isSpent { marks.append((node.id, .counted)) }
      case .inFlight?: marks.append((node.id, .inFlight))
      case .late?: marks.append((node.id, .late))
      case .unreachable?:
        let hasAppend = node.isRunning && !logs.cell(of: node, at: index).isSelfApproved
        if tally.purpose == .replication && !hasAppend { continue }
        let hasVoted = tally.options.contains { $0.marks[node.id] == .counted || $0.marks[node.id] == .late }
        if !hasVoted && logs.values[logs.cell(of: node, at: index).value] == name { marks.append((node.id, .unreachable)) }
      case .missing?, .refused?, nil: break
      }
    }
  }

  /// Longest first. A value without rivals can do without its name, which its column shows.
  func forms(hasRivals: Bool) -> [StyledText] {
    var each = StyledText()
    var summed = StyledText()
    for mark in Self.order {
      let count = marks.count { $0.mark == mark }
      guard count > 0 else { continue }
      each.append(String(repeating: mark.symbol, count: count), mark.role(whenCast: role))
      summed.append("\(count)" + mark.symbol, mark.role(whenCast: role))
    }
    let label = StyledText(name + " ", role, .bold)
    return hasRivals ? [label + each, label + summed, briefest] : [label + each, each, summed, briefest]
  }

  /// The name and the marks, for a line that several values share.
  var tight: StyledText { StyledText(name, role, .bold) + forms(hasRivals: false)[1] }

  /// The name, and the number that the node has counted.
  var briefest: StyledText { StyledText("\(name):\(marks.count { $0.mark == .counted })", role, .bold) }
}
