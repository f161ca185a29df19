import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Builds the detailed view of the cluster at the cursor.
  ///
  /// - Parameter indexes: The log indexes to include, or nil for all. The range is clamped to the indexes that exist.
  /// - Complexity: Linear in the number of indexes, messages in flight and nodes.
  public func view(indexes: ClosedRange<LogIndex>? = nil) -> ClusterDetails {
    let touched = cursor == 0 ? [] : record(of: cursor)?.touched ?? []
    let builder = ViewBuilder(cluster: cluster, touched: touched, window: indexes)
    return ClusterDetails(
      fastPath: settings.fastPath, fastProposalsOn: cluster.fastProposalsOn, leader: builder.leader?.id, fastTrack: builder.fastTrack,
      rows: builder.rows, indexes: builder.window, indexLast: builder.indexLast, flow: builder.flow, links: builder.links,
      violations: cluster.violations, members: builder.members)
  }

  /// The details of a message that was delivered or dropped in an event.
  func endedMessage(_ number: MessageNumber, in event: Int) -> MessageDetails? {
    for fact in record(of: event)?.facts ?? [] {
      switch fact {
      case .delivered(let item) where item.number == number, .dropped(let item) where item.number == number:
        return MessageDetails(item: item, text: text(of: item), status: .inFlight, statusIfReleased: .inFlight)
      case .lost(let item, let status) where item.number == number:
        return MessageDetails(item: item, text: text(of: item), status: status, statusIfReleased: status)
      default: continue
      }
    }
    return nil
  }

  /// A summary of a message's contents, without its type, sender or receiver.
  public func text(of item: InFlightMessage) -> String { Explainer(cluster).text(of: item.message) }
}
