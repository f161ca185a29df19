import Raft
import Simulation

/// What has become of a request, and what it waits for. Results, the life, Why not, Recovery and the comparison of branches only word it.
package enum RequestStatus: Hashable, Sendable {
  case waiting(WaitCause)
  /// The leader lacks the value, no node will see it through, and no rehearsal commits it.
  case stranded(WaitCause)
  /// The client's node does not know of the commit yet.
  case committed(WaitCause)
  case answered
  case lost(reason: String)

  package var cause: WaitCause? {
    switch self {
    case .waiting(let cause), .stranded(let cause), .committed(let cause): cause
    case .answered, .lost: nil
    }
  }

  package var isStranded: Bool { if case .stranded = self { true } else { false } }

  /// Such as `waiting: there is no leader`.
  package var text: String {
    switch self {
    case .waiting(let cause): "waiting" + cause.ending
    case .stranded(let cause): "stranded" + cause.ending
    case .committed(let cause): "committed, but not answered" + cause.ending
    case .answered: "answered"
    case .lost(let reason): "lost: " + reason
    }
  }
}

extension WaitCause {
  fileprivate var ending: String { wordings.first.map { ": " + $0 } ?? "" }
}

extension Cluster {
  /// The position of the request behind an entry. A no-op, a membership change, and a given or recorded value have none.
  func requestPosition(of entry: Entry) -> Int? {
    guard entry.isClientsValue, let write = ApplicationCommand.request(in: entry.data) else { return nil }
    let records = requestHistory.records
    return records.indices.last { records[$0].subject == .write(write) }
  }

  /// Nil unless the write is lost.
  func lossReason(of write: RequestID) -> String? {
    guard let record = requestHistory.record(of: write), record.commit == nil else { return nil }
    return record.loss.map { words(for: $0, of: record) }
  }

  func isLost(_ request: Request) -> Bool { lossReason(of: request.id) != nil }
}
