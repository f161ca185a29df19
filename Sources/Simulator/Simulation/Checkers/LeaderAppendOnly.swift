import Raft

/// Checks leader append-only (Raft thesis, figure 3.2): a leader never overwrites or deletes entries in its log.
struct LeaderAppendOnly: Checker {
  static let name = "leader-append-only"
  static let rule = "R4, R10"
  static let property = "A leader only appends to its log."

  /// The suffix of a leader's log that this checker has observed.
  private struct LeaderLog: Sendable {
    let term: Term
    let firstIndex: LogIndex
    var log: PagedArray<Entry>
  }

  private var leaderLogs: [NodeID: LeaderLog] = [:]
  /// Later logs share its storage.
  private var longestLog = PagedArray<Entry>()

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .started(let node, _):
      leaderLogs[node] = nil
      return nil
    case .led(let node, let term, let entries):
      guard let first = entries.first else { return nil }
      return note(node, term, firstIndex: first.index, entries)
    case .elected(let node, let term, let firstIndex, let log): return note(node, term, firstIndex: firstIndex, log)
    default: return nil
    }
  }

  private mutating func note(_ node: NodeID, _ term: Term, firstIndex: LogIndex, _ entries: [Entry]) -> String? {
    guard let seen = leaderLogs[node], seen.term == term, seen.firstIndex <= firstIndex else {
      // Replace the checker's copy of the leader's log with these entries. If the old copy is from the same term, check that the two agree
      // wherever they overlap.
      let before = leaderLogs[node]
      let log = longestLog.replaced(by: entries)
      if log.count >= longestLog.count { longestLog = log }
      leaderLogs[node] = LeaderLog(term: term, firstIndex: firstIndex, log: log)
      guard let before, before.term == term else { return nil }
      return note(node, term, firstIndex: before.firstIndex, Array(before.log))
    }
    for entry in entries {
      let position = Int(entry.index - seen.firstIndex)
      let count = leaderLogs[node]?.log.count ?? 0
      if position > count {
        return "\(nodeName(node)), the leader of term \(term), leaves a gap in its log: it appends index \(entry.index), "
          + "but the next index is \(seen.firstIndex + LogIndex(count))"
      }
      if position == count {
        leaderLogs[node]?.log.append(entry)
      } else if let known = leaderLogs[node]?.log[position], known.term != entry.term || !known.hasSameValue(as: entry) {
        return "\(nodeName(node)), the leader of term \(term), overwrites index \(entry.index) of its own log: "
          + "\(EntryValue(entry).quoted) replaces \(EntryValue(known).quoted)"
      }
    }
    return nil
  }
}
