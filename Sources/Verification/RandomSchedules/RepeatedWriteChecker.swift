import Raft
import Simulation

/// Checks that no write commits twice, unless the network duplicated it as a classic proposal. It compares payloads, so it does not rely
/// on content IDs.
package struct RepeatedWriteChecker: Sendable {
  private var committed: Set<[UInt8]> = []
  private var duplicated: Set<[UInt8]> = []

  package init() {}

  package mutating func observe(_ record: EventRecord, in cluster: Cluster) -> ScheduleFailure? {
    if case .duplicated(let item)? = record.facts.first, item.message.kind == .propose {
      for entry in item.message.entries { duplicated.insert(entry.data) }
    }
    for commit in cluster.commits.made(in: record.number) where commit.entry.isClientsValue {
      let isFirst: Bool = committed.insert(commit.entry.data).inserted
      if !isFirst && !duplicated.contains(commit.entry.data) { return .repeated(value: commit.tag, index: commit.index) }
    }
    return nil
  }
}
