import Raft

/// Checks leader completeness (Raft thesis, figure 3.2): every newly elected leader has all the values committed in earlier terms in its
/// log. For values committed on the fast track, the new leader's recovery step ensures this (rule R10). The check compares only the
/// entries' values, not their terms.
struct LeaderCompleteness: Checker {
  static let name = "leader-completeness"
  static let rule = "R5, R8, R9, R10"
  static let property =
    "A new leader's log, including the entries that it recovers, holds every value that was committed in an earlier term."

  private struct Committed: Sendable {
    let entry: Entry
    /// The lowest term in which any node knew the entry was committed.
    var term: Term
  }

  private struct Election: Sendable {
    let leader: NodeID
    let term: Term
    let firstIndex: LogIndex
    let log: PagedArray<Entry>
  }

  private var committed = PagedDictionary<LogIndex, Committed>()
  private var indexLast: LogIndex = 0
  private var latest: Election?
  /// For each node, the start of an earlier log in which every entry has the committed value. A later log need not be checked that far.
  private var verified: [NodeID: PagedArray<Entry>] = [:]

  mutating func check(_ observation: Observation) -> String? {
    switch observation {
    case .committed(_, let entry, let term): return note(entry, term)
    case .elected(let node, let term, let firstIndex, let log):
      let election = Election(leader: node, term: term, firstIndex: firstIndex, log: log)
      if latest.map({ $0.term < term }) ?? true { latest = election }
      return missing(in: election)
    default: return nil
    }
  }

  /// Records a committed entry. A deposed leader may learn of a commit after its successor is elected, so this also checks that the
  /// successor already has the entry.
  private mutating func note(_ entry: Entry, _ term: Term) -> String? {
    indexLast = max(indexLast, entry.index)
    if let before = committed[entry.index] {
      if term < before.term { committed[entry.index]?.term = term }
    } else {
      committed[entry.index] = Committed(entry: entry, term: term)
    }
    guard let latest, latest.term > term, let record = committed[entry.index] else { return nil }
    return difference(from: record, in: latest)
  }

  private mutating func missing(in election: Election) -> String? {
    var verifiedCount = verified[election.leader].map(election.log.commonPrefixCount) ?? 0
    let start = election.firstIndex + LogIndex(verifiedCount)
    for index in stride(from: start, through: indexLast, by: 1) {
      guard let record = committed[index], record.term < election.term else { continue }
      if let wrong = difference(from: record, in: election) { return wrong }
      if index == election.firstIndex + LogIndex(verifiedCount) { verifiedCount += 1 }
    }
    var prefix = election.log
    prefix.truncate(to: verifiedCount)
    verified[election.leader] = prefix
    return nil
  }

  private func difference(from record: Committed, in election: Election) -> String? {
    let index = record.entry.index
    guard index >= election.firstIndex else { return nil }
    let position = Int(index - election.firstIndex)
    if position < election.log.count && election.log[position].hasSameValue(as: record.entry) { return nil }
    let who = "\(nodeName(election.leader)), elected in term \(election.term), lacks a committed entry"
    let committed = "was committed at index \(index) in term \(record.term)"
    guard position < election.log.count else { return "\(who): \(EntryValue(record.entry).quoted) \(committed)" }
    let entry = election.log[position]
    return
      "\(who): \(record.entry.tag(beside: entry)) \(committed), but \(nodeName(election.leader)) has \(entry.tag(beside: record.entry)) there"
  }
}
