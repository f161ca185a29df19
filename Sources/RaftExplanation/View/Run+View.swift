import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Everything that a screen draws at the cursor.
  ///
  /// - Parameter indexes: the window of the log matrix; nil stands for every index. It is clipped to what there is.
  ///
  /// Complexity: linear in the window, the messages in flight and the nodes.
  public func view(indexes: ClosedRange<LogIndex>? = nil) -> ClusterDetails {
    let touched = cursor == 0 ? [] : record(of: cursor)?.touched ?? []
    let builder = ViewBuilder(cluster: cluster, touched: touched, window: indexes)
    let leader = builder.leader
    return ClusterDetails(
      event: cursor, eventCount: eventCount, branchName: branches[branch].name, time: cluster.time, seed: settings.seed,
      fastPath: settings.fastPath, fastProposalsOn: cluster.fastProposalsOn, term: builder.term, leader: leader?.id,
      fastTrack: builder.fastTrack, rows: builder.rows, indexes: builder.window, indexLast: builder.indexLast, tallies: builder.tallies,
      counts: builder.counts.open, decided: builder.counts.decided,
      flow: builder.flow, links: builder.links, commits: builder.commits, invariantCount: Invariants.catalogue.count,
      violations: cluster.violations, members: builder.members, reads: builder.reads)
  }

  /// The details of a message that was delivered or lost in an event.
  public func endedMessage(_ number: MessageNumber, in event: Int) -> FlowItem? {
    for fact in record(of: event)?.facts ?? [] {
      switch fact {
      case .delivered(let item) where item.number == number, .dropped(let item) where item.number == number:
        return FlowItem(item: item, text: text(of: item), status: .inFlight, passage: .inFlight)
      case .lost(let item, let status) where item.number == number:
        return FlowItem(item: item, text: text(of: item), status: status, passage: status)
      default: continue
      }
    }
    return nil
  }

  /// What a message says, without its kind and link.
  public func text(of item: InFlightMessage) -> String { Explainer(cluster).text(of: item.message) }
}
