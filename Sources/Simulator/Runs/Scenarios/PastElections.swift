import Raft
import Simulation

/// Searches for elections that can have led to a given state, by undoing one term at a time.
///
/// A term's first entry shows where its leader's log ended during the election, and a majority must have had no newer log then. A node may
/// have received its entries much later than they were created, even from a leader that left no entries of its own. Whatever is unknown is
/// assumed to favour the candidate, so the search never rejects a state that can occur.
struct PastElections {
  enum Obstacle {
    /// No node can have won the term with a log that ended at `last`. The voters in `newer` had more up-to-date logs.
    case noWinner(last: EntryPosition, newer: [NodeID])
    /// The voter's log was more up to date than that of the candidate that it has voted for.
    case vote(voter: NodeID, candidate: NodeID)
  }

  struct DeadEnd {
    let term: Term
    let obstacle: Obstacle
  }

  /// What is known about a log at some time in the past. By log matching, a position stands for all entries up to it.
  private struct PastLog: Hashable {
    var last = EntryPosition(term: 0, index: 0)
    /// If false, the log may have had more entries.
    var isExact: Bool = false
  }

  /// The logs at the end of a term, in the order of `nodes`.
  private struct Moment: Hashable {
    let term: Term
    let logs: [PastLog]
  }

  /// The part of a leader's log that some node still has.
  private struct LeaderLog {
    let lastAtElection: EntryPosition
    let entries: ArraySlice<GivenState.Item>
  }

  private struct Node {
    let id: NodeID
    let isVoter: Bool
    let term: Term
    var vote: NodeID?
    let last: EntryPosition
  }

  /// Keeps opening a file quick. A state that needs more steps is accepted.
  private static let stepCountMax: Int = 20_000

  private var nodes: [Node] = []
  private var leaderLogs: [Term: LeaderLog] = [:]
  private let quorum: Int

  /// - Precondition: The given state has passed `GivenState.check(in:)`.
  init(_ settings: ClusterSettings) {
    let given = settings.given
    quorum = QuorumSize.classic(voters: settings.nodeCount)
    for number in 1...settings.nodeCount + settings.learnerCount {
      let id = NodeID(number)
      let entries = given.logs[id]?.entries ?? []
      let term = given.terms[id] ?? given.highestTerm
      nodes.append(Node(id: id, isVoter: number <= settings.nodeCount, term: term, vote: given.votes[id], last: Self.end(of: entries[...])))
      for (offset, entry) in entries.enumerated() where offset >= leaderLogs[entry.term]?.entries.count ?? 0 {
        let last = leaderLogs[entry.term]?.lastAtElection ?? Self.end(of: entries[..<offset])
        leaderLogs[entry.term] = LeaderLog(lastAtElection: last, entries: entries[...offset])
      }
    }
    // A candidate votes for itself.
    for voter in nodes {
      if let candidate = nodes.firstIndex(where: { $0.id == voter.vote && $0.term == voter.term }) { nodes[candidate].vote = voter.vote }
    }
  }

  /// The earliest term that the search reaches but cannot undo. Nil if the state can occur.
  func deadEnd() -> DeadEnd? {
    let namedTerms = Set(Array(leaderLogs.keys) + nodes.map { $0.term } + [0]).sorted()
    var pending = [Moment(term: namedTerms.last ?? 0, logs: nodes.map { PastLog(last: $0.last, isExact: true) })]
    var highestVisited: [Moment: Term] = [:]
    var earliest: DeadEnd?
    for _ in 0..<Self.stepCountMax {
      guard let moment = pending.popLast() else { return earliest }
      if moment.term == 0 { return nil }
      // The terms between two named ones are alike, so a visit to one of them covers the lower ones.
      let named = namedTerms.last { $0 <= moment.term } ?? 0
      let lowestAlike = min(named + 1, moment.term)
      let key = Moment(term: lowestAlike, logs: moment.logs)
      if highestVisited[key] ?? 0 >= moment.term { continue }
      highestVisited[key] = moment.term

      var earlier: [Moment] = []
      if leaderLogs[moment.term] == nil { earlier.append(Moment(term: lowestAlike - 1, logs: moment.logs)) }
      for leader in nodes.indices {
        earlier += logsBeforeElection(of: leader, moment).map { Moment(term: moment.term - 1, logs: $0) }
      }
      let possible = earlier.filter { impossibleVote(in: moment.term, $0.logs) == nil }
      pending += possible
      guard possible.isEmpty else { continue }
      let obstacle = earlier.last.flatMap { impossibleVote(in: moment.term, $0.logs) } ?? noWinner(moment)
      earliest = Self.merging(DeadEnd(term: moment.term, obstacle: obstacle), into: earliest)
    }
    return nil
  }

  /// Returns each way that the logs can have been when `leader` won the moment's term.
  private func logsBeforeElection(of leader: Int, _ moment: Moment) -> [[PastLog]] {
    let own = moment.logs[leader]
    guard let known = leaderLogs[moment.term] else {
      // A leader that left no entries matters only if it copied another node's log to that node.
      let others = nodes.indices.filter { $0 != leader && moment.logs[$0].last.index > 0 }.map { moment.logs[$0].last }
      var ends = others.contains { isPrefix($0, of: own.last) } ? [own.last] : []
      for end in others where !own.isExact && isPrefix(own.last, of: end) && !ends.contains(end) { ends.append(end) }
      return ends.compactMap { electing(leader, with: PastLog(last: $0, isExact: own.isExact), sending: $0, moment) }
    }
    // A leader may send entries and crash before it writes them, so it need not have those of its own term.
    let end = Self.end(of: known.entries)
    guard isPrefix(own.last, of: end), !own.isExact || isPrefix(known.lastAtElection, of: own.last) else { return [] }
    return electing(leader, with: PastLog(last: known.lastAtElection, isExact: true), sending: end, moment).map { [$0] } ?? []
  }

  /// Returns the logs during the election, or nil if the candidate cannot have won it.
  private func electing(_ candidate: Int, with log: PastLog, sending end: EntryPosition, _ moment: Moment) -> [PastLog]? {
    var logs = logsBeforeAppends(through: end, moment)
    logs[candidate] = log
    let supporters = nodes.indices.filter { position in
      let node = nodes[position]
      guard node.isVoter, node.term >= moment.term else { return false }
      if node.term == moment.term, let vote = node.vote, vote != nodes[candidate].id { return false }
      return Self.canGrant(logs[position], to: log)
    }
    return supporters.contains(candidate) && supporters.count >= quorum ? logs : nil
  }

  /// If a node can have received its last entry from this leader, nothing is known about its log before.
  private func logsBeforeAppends(through end: EntryPosition, _ moment: Moment) -> [PastLog] {
    zip(nodes, moment.logs).map { node, log in
      let canBeFromLeader = node.term >= moment.term && log.last.index > 0 && isPrefix(log.last, of: end)
      return canBeFromLeader ? PastLog() : log
    }
  }

  private func impossibleVote(in term: Term, _ logs: [PastLog]) -> Obstacle? {
    for (voter, log) in zip(nodes, logs) where voter.term == term {
      guard let candidate = nodes.firstIndex(where: { $0.id == voter.vote }) else { continue }
      if !Self.canGrant(log, to: logs[candidate]) { return .vote(voter: voter.id, candidate: nodes[candidate].id) }
    }
    return nil
  }

  private func noWinner(_ moment: Moment) -> Obstacle {
    let last = leaderLogs[moment.term]?.lastAtElection ?? PastLog().last
    let newer = zip(nodes, moment.logs).filter { $0.isVoter && $1.last.term < moment.term && !last.isUpToDate(with: $1.last) }
    return .noWinner(last: last, newer: newer.map { $0.0.id })
  }

  /// Keeps the earlier dead end. Within one term, keeps only the voters that are in the way in both.
  private static func merging(_ new: DeadEnd, into old: DeadEnd?) -> DeadEnd {
    guard let old, old.term <= new.term else { return new }
    guard old.term == new.term, case .noWinner(let last, let voters) = old.obstacle else { return old }
    guard case .noWinner(_, let others) = new.obstacle else { return new }
    return DeadEnd(term: old.term, obstacle: .noWinner(last: last, newer: voters.filter { others.contains($0) }))
  }

  private func isPrefix(_ short: EntryPosition, of long: EntryPosition) -> Bool {
    if short.index == 0 { return true }
    return short.index <= long.index && leaderLogs[long.term]?.entries[Int(clamping: short.index - 1)].term == short.term
  }

  private static func canGrant(_ voter: PastLog, to candidate: PastLog) -> Bool {
    !candidate.isExact || candidate.last.isUpToDate(with: voter.last)
  }

  private static func end(of entries: ArraySlice<GivenState.Item>) -> EntryPosition {
    EntryPosition(term: entries.last?.term ?? 0, index: LogIndex(entries.count))
  }
}
