import Raft

/// A round of heartbeats that confirmed a read. The leader discards this information immediately, so the simulation keeps it for display.
package struct ReadRound: Sendable {
  package let request: ReadRequest
  package let event: Int
  /// The nodes that had responded when the read was confirmed.
  package let count: QuorumCount
}

extension Cluster {
  /// Records which nodes had responded when a read was confirmed. Does nothing unless a heartbeat response confirmed a read in this event.
  mutating func noteReadRound(_ record: EventRecord) {
    guard readCount > 0, case .delivered(let item)? = record.facts.first, item.message.kind == .heartbeatResponse else { return }
    for case .decision(let leader, .readIndexed(_, let asker)) in record.facts.reversed() {
      guard let replica = running(leader)?.replica, let leadership = replica.leadership,
        let request = confirmedRead(of: asker, by: leader)
      else { continue }
      let rounds = leadership.readOnly
      let confirmed = replica.tracker.config.voters.committedIndex { $0 == leader ? .max : rounds.acknowledged(by: $0) }
      let count = replica.count { $0 == leader || rounds.acknowledged(by: $0) >= max(confirmed, 1) ? true : nil }
      lastReadRound = ReadRound(request: request, event: record.number, count: count)
      return
    }
  }

  private func confirmedRead(of asker: NodeID, by leader: NodeID) -> ReadRequest? {
    let waiting = node(asker)?.reads ?? []
    if asker == leader { return waiting.last { $0.index != nil } ?? readAnswers.last.flatMap { $0.event == eventCount ? $0.request : nil } }
    let answer = network.messages.last { $0.sentByEvent == eventCount && $0.message.kind == .readIndexResponse && $0.message.to == asker }
    return waiting.first { $0.context == answer?.message.entries.first?.data }
  }
}
