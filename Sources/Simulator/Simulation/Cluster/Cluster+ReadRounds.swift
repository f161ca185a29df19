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
        let request = confirmedRead(of: asker, by: leader, in: record)
      else { continue }
      let rounds = leadership.readOnly
      let confirmed = replica.tracker.config.voters.committedIndex { $0 == leader ? .max : rounds.acknowledged(by: $0) }
      let count = replica.count { $0 == leader || rounds.acknowledged(by: $0) >= max(confirmed, 1) ? true : nil }
      lastReadRound = ReadRound(request: request, event: record.number, count: count)
      return
    }
  }

  private func confirmedRead(of asker: NodeID, by leader: NodeID, in record: EventRecord) -> ReadRequest? {
    let waiting = node(asker)?.reads ?? []
    if asker == leader { return waiting.last { $0.index != nil } ?? readAnswers.last.flatMap { $0.event == eventCount ? $0.request : nil } }
    let sending = record.context.sent.last { $0.kind == .readIndexResponse && $0.link.to == asker }
    let answer = sending.flatMap { network.position(ofNew: $0.number, on: $0.link) }.map { network.messages[$0] }
    return waiting.position(ofContext: answer?.message.entries.first?.data).map { waiting[$0] }
  }
}
