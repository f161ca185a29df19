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

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .started(let node, _):
      leaderLogs[node] = nil
      return nil
    case .led(let node, let term, let entries):
      guard let first = entries.first else { return nil }
      if isFollowed(node, in: term, from: first.index) { return note(entries, of: node, in: term) }
      return replaceLog(of: node, with: LeaderLog(term: term, firstIndex: first.index, log: PagedArray(entries)))
    case .elected(let node, let term, let firstIndex, let log):
      if isFollowed(node, in: term, from: firstIndex) { return note(Array(log), of: node, in: term) }
      return replaceLog(of: node, with: LeaderLog(term: term, firstIndex: firstIndex, log: log))
    default: return nil
    }
  }

  private func isFollowed(_ node: NodeID, in term: Term, from index: LogIndex) -> Bool {
    leaderLogs[node].map { $0.term == term && $0.firstIndex <= index } ?? false
  }

  /// If the old copy is from the same term, checks that the two agree wherever they overlap.
  private mutating func replaceLog(of node: NodeID, with new: LeaderLog) -> String? {
    guard let old = leaderLogs.updateValue(new, forKey: node), old.term == new.term else { return nil }
    return note(Array(old.log), of: node, in: new.term)
  }

  private mutating func note(_ entries: [Entry], of node: NodeID, in term: Term) -> String? {
    guard let firstIndex = leaderLogs[node]?.firstIndex else { return nil }
    for entry in entries {
      let position = Int(entry.index - firstIndex)
      let count = leaderLogs[node]?.log.count ?? 0
      if position > count {
        return "\(nodeName(node)), the leader of term \(term), leaves a gap in its log: it appends index \(entry.index), "
          + "but the next index is \(firstIndex + LogIndex(count))"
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
