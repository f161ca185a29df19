import Raft
import RaftExplanation
import RaftSimulation

/// A row of what is on its way: messages one by one, then the writes that wait for slow disks, then all heartbeats as one.
enum FlowRow: Hashable, Sendable {
  case message(FlowItem)
  case write(WriteView)
  case heartbeats([FlowItem])

  /// All rows.
  static func rows(_ view: ClusterView) -> [FlowRow] {
    let heartbeats = view.flow.filter(\.isHeartbeat)
    let rows = view.flow.filter { !$0.isHeartbeat }.map(FlowRow.message) + view.rows.flatMap(\.waitingWrites).map(FlowRow.write)
    return heartbeats.isEmpty ? rows : rows + [.heartbeats(heartbeats)]
  }

  /// The message's number, where it is one message.
  var number: MessageNumber? {
    if case .message(let item) = self { item.number } else { nil }
  }

  /// All messages of the row.
  var items: [FlowItem] {
    switch self {
    case .message(let item): [item]
    case .write: []
    case .heartbeats(let items): items
    }
  }
}
