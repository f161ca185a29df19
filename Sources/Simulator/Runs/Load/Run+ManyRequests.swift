import Raft
import Simulation

extension Run {
  /// Up to this many requests are told one by one. More are summed up.
  package static let fewRequestsMax: Int = 8

  /// Whether too many requests to tell one by one were made between an event and the cursor.
  package func hasManyRequests(after event: Int = 0) -> Bool {
    let position = cluster.requestHistory.records.count - Self.fewRequestsMax - 1
    return position >= 0 && cluster.requestHistory.records[position].event > event
  }
}
