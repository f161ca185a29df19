import Raft
import Runs
import Simulation

/// An acknowledgement that a node sent before its disk lost the entries, and that the leader counted afterwards.
struct LateAcknowledgement: Hashable, Sendable {
  private static let eventCountMax: Int = 4096

  let message: MessageNumber
  let sentEvent: Int
  let arrivalEvent: Int
  /// Whether the node was added to the cluster in between, so that the leader had started to track it afresh.
  let followsRejoin: Bool

  /// Finds the acknowledgement of `index` on the link, if it was in flight during a fault of its sender's disk.
  init?(of index: LogIndex, on link: Link, in run: Run) {
    guard let fault = run.cluster.diskFaults.last(where: { $0.node == link.from }), fault.event < run.cursor else { return nil }
    let records = run.records(fault.event + 1...min(run.cursor, fault.event + Self.eventCountMax))
    let arrival = records.last { record in
      guard let item = record.delivered, item.link == link, item.sentByEvent < fault.event else { return false }
      return item.message.kind == .appendResponse && !item.message.reject && item.message.index == index
    }
    guard let arrival, let item = arrival.delivered else { return nil }
    message = item.number
    sentEvent = item.sentByEvent
    arrivalEvent = arrival.number
    followsRejoin = run.cluster.commits.records.contains { commit in
      guard commit.event > item.sentByEvent, commit.event < arrival.number, let change = try? commit.entry.confChange() else {
        return false
      }
      return change.asV2.changes.contains { $0.node == link.from && $0.kind == .removeNode }
    }
  }

  var text: String {
    let moment = followsRejoin ? "it had been removed and added again" : "the entries were lost"
    return "That acknowledgement, #\(message), was sent in event \(sentEvent) but arrived only in event \(arrivalEvent), after \(moment)"
  }
}
