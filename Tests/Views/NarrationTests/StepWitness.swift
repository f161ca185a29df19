import ClusterView
import ClusterViewBuilder
import Narration
import Raft
import Runs
import Simulation

/// Checks a step's news against the nodes' states. It reads neither the events' facts nor the milestones that the news is made from.
struct StepWitness {
  /// The cluster before the step, and after each of its events.
  let states: [Cluster]
  let resultsBefore: [RequestResult]
  let resultsAfter: [RequestResult]
  let news: News

  private var before: Cluster { states[0] }
  private var after: Cluster { states[states.count - 1] }
  private var moves: [(old: Cluster, new: Cluster)] { Array(zip(states, states.dropFirst())) }

  var problems: [String] {
    let falsehoods = news.items.filter { !isTrue($0) }.map { "false: \($0.sentence)" }
    return falsehoods + news.items.flatMap(unnamedNodes) + omissions + staleHeadlines
  }

  /// A summary must count its requests, its losses and its elections, and name a new leader.
  private func isTrueSummary(_ item: NewsItem) -> Bool {
    let made = resultsAfter.dropFirst(resultsBefore.count)
    let answeredCount = made.count { $0.isAnswered }
    let subject = answeredCount == made.count ? "All \(made.count)" : "\(answeredCount) of \(made.count)"
    guard item.requests == Array(made.indices), item.sentence.hasPrefix(subject + " requests") else { return false }
    func said(_ pattern: Regex<(Substring, Substring)>) -> Int { item.reasons.joined().firstMatch(of: pattern).flatMap { Int($0.1) } ?? 0 }
    guard said(/(\d+) \w+ lost/) == made.count(where: { $0.outcome == .lost }) else { return false }
    let electionCount = after.elections.elections.count(where: \.isWon) - before.elections.elections.count(where: \.isWon)
    guard said(/(\d+) election/) == electionCount else { return false }
    guard let leader = after.leader, !leads(leader, term: after.running(leader)?.term, before) else { return true }
    return news.items.contains { $0.sentence.contains("S\(leader) is elected") }
  }

  /// What the headline says, although it does not hold at the end of the step.
  private var staleHeadlines: [String] {
    let headline = news.headline
    if (headline.lead + headline.detail).contains("on the classic track too") { return ["a repeated commit: \(headline)"] }
    return news.items.filter { item in
      guard item.sentence == headline.lead else { return false }
      switch item.kind {
      case .crash: return item.nodes.contains { after.running($0) != nil }
      case .restart: return item.nodes.contains { after.running($0) == nil }
      case .election: return !leads(item.nodes[0], term: item.term, after)
      default: return false
      }
    }.map { "stale: \($0.sentence)" }
  }

  private func unnamedNodes(in item: NewsItem) -> [String] {
    let text = ([item.sentence] + item.reasons).joined(separator: " ")
    if item.sentence.hasPrefix("All ") || [.membership, .holding].contains(item.kind) { return [] }
    return item.nodes.filter { !text.contains("S\($0)") }.map { "S\($0) is not named in: \(item.sentence)" }
  }

  // MARK: Nothing is false

  private func isTrue(_ item: NewsItem) -> Bool {
    guard (before.eventCount + 1...after.eventCount).contains(item.event) else { return false }
    let old = states[item.event - before.eventCount - 1]
    let new = states[item.event - before.eventCount]
    switch item.kind {
    case .violation: return after.violations.count > before.violations.count
    // A node with an armed crash can go down in the event that restarts it.
    case .crash: return item.nodes.allSatisfy { id in states.dropFirst().contains { $0.running(id) == nil } }
    case .restart: return item.nodes.allSatisfy { after.node($0)?.startCount ?? 0 > before.node($0)?.startCount ?? 0 }
    case .request: return item.requests.isEmpty ? resultsAfter.count > resultsBefore.count : isTrueSummary(item)
    case .loss: return item.requests.allSatisfy { resultsAfter[$0].outcome == .lost && outcomeBefore($0) == .waiting }
    case .commit, .leadersCommit:
      let areNew = item.indexes.allSatisfy { before.commits[$0] == nil && isCommitted($0, as: item) }
      return areNew && item.requests.allSatisfy { hasCount(resultsAfter[$0].committedAfter, item, unlessAnswered: $0) }
    case .secondCommit: return item.indexes.allSatisfy { isCommittedTwice($0, leader: item.nodes.first, old) }
    case .retry: return item.indexes.allSatisfy { new.commits[$0] != nil }
    case .read, .answer:
      return item.requests.allSatisfy { !wasAnswered($0) && resultsAfter[$0].isAnswered && hasCount(resultsAfter[$0].answeredAfter, item) }
    case .election: return new.running(item.nodes[0]).map { $0.role == .leader && $0.term == item.term } ?? true
    case .splitVote: return !after.nodes.contains { $0.raft?.role == .leader && $0.raft?.term == item.term }
    case .stepDown: return role(item.nodes[0], old) == .leader && !leads(item.nodes[0], term: item.term, new)
    case .failedCandidacy: return item.nodes.allSatisfy { id in !states.contains { leads(id, term: item.term, $0) } }
    case .membership: return zip(old.nodes, new.nodes).contains { $0.confState != $1.confState }
    case .truncation: return item.nodes.allSatisfy { id in moves.contains { lostEntries(id, $0.old, $0.new) || $0.new.running(id) == nil } }
    case .replacement: return item.nodes.allSatisfy { id in states.contains { slot(id, item.indexes[0], $0) != nil } }
    case .snapshot: return item.nodes.allSatisfy { id in states.contains { log(id, $0)?.firstIndex ?? .max > item.indexes[0] } }
    case .catchUp: return item.nodes.allSatisfy { id in states.contains { log(id, $0)?.lastIndex ?? .max >= item.indexes[1] } }
    case .choice: return log(item.nodes[0], new)?.lastIndex ?? .max >= item.indexes[0]
    case .campaign: return item.nodes.allSatisfy { [.candidate, .preCandidate].contains(role($0, after)) }
    case .holding: return item.nodes.allSatisfy { id in item.indexes.contains { after.node(id)?.entry(at: $0) != nil } }
    case .appending: return item.nodes.allSatisfy { after.node($0)?.lastLogIndex ?? 0 >= item.indexes[0] }
    case .counting, .acknowledgement: return after.commits[item.indexes[0]] == nil
    case .learning: return item.indexes.allSatisfy { after.commits[$0] != nil }
    case .following: return item.nodes.allSatisfy { after.running($0)?.replica.leader != noNode }
    case .lag: return item.nodes.allSatisfy { id in after.nodes.contains { $0.raft?.role == .leader && end($0.id) != end(id) } }
    case .ballots, .poll: return after.nodes.contains { $0.raft?.role != .leader }
    case .readRound: return after.nodes.contains { !$0.reads.isEmpty }
    case .resend: return states.compactMap { $0.node(item.nodes[0]) }.contains { !($0.proposedEntries + $0.resentForwards).isEmpty }
    case .diskWrite: return item.nodes.allSatisfy { id in states.contains { $0.node(id)?.waitingWrites.isEmpty == false } }
    case .lostMessages: return old.network.messages.contains { new.network.message($0.number) == nil }
    case .network: return old.network != new.network
    case .quiet:
      let hasRaisedCommit = zip(before.nodes, after.nodes).contains { $0.currentHardState.commit != $1.currentHardState.commit }
      if hasRaisedCommit && item.sentence.hasPrefix("Nothing new") { return false }
      return after.commits.lastIndex == before.commits.lastIndex && !before.nodes.contains { differs($0.id, before, after) }
    case .stateChange:
      return item.nodes.allSatisfy { id in moves.contains { differs(id, $0.old, $0.new) || stored(id, $0.old) != stored(id, $0.new) } }
    // These quote the event log, whose claims have their own tests.
    case .command, .remark: return item.sentence.hasSuffix(".") && !item.sentence.hasSuffix("..")
    }
  }

  /// If a leader and a proposer commit an index in one step, the news names the proposer.
  private func isCommitted(_ index: LogIndex, as item: NewsItem) -> Bool {
    guard let commit = after.commits[index] else { return false }
    let isDirect = item.sentence.contains(" directly") && commit.directCommits.contains { $0.node == item.nodes.first }
    return isDirect || commit.committedBy == item.nodes.first
  }

  /// A direct answer can shorten the way to the commit afterwards.
  private func hasCount(_ count: Int?, _ item: NewsItem, unlessAnswered position: Int? = nil) -> Bool {
    if let position, resultsAfter[position].outcome == .direct { return true }
    guard let said = item.sentence.firstMatch(of: /after (\d+) delay/) else {
      // Across a timer or an election, the sentence gives the time.
      return count == 0 || item.requests.count > 1 || item.sentence.contains(/\d (ms|s)\b/)
    }
    return Int(said.1) == count
  }

  private func isCommittedTwice(_ index: LogIndex, leader: NodeID?, _ old: Cluster) -> Bool {
    guard let commit = after.commits[index] else { return false }
    if let leader { return old.commits[index] != nil && old.running(leader)?.knownCommit ?? 0 < after.commits.lastIndex }
    return (1..<index).contains { after.commits[$0]?.entry.data == commit.entry.data }
  }

  // MARK: Nothing is left out

  private var omissions: [String] {
    var missing: [String] = []
    for position in resultsAfter.indices where resultsAfter[position].outcome != outcomeBefore(position) {
      let isTold = news.items.contains { $0.requests.contains(position) }
      if !isTold { missing.append("untold: \(resultsAfter[position].text)") }
    }
    for (old, new) in moves {
      for id in new.nodes.map(\.id) {
        let hasLed = role(id, old) == .leader
        let term = new.running(id)?.term
        if role(id, new) == .leader && !leads(id, term: term, old) && !tells(.election, id) { missing.append("S\(id) won") }
        if hasLed && new.running(id) == nil && !tells(.crash, id) { missing.append("the leader S\(id) crashed") }
        if hasLed && term != nil && role(id, new) != .leader && !tells(.stepDown, id) { missing.append("S\(id) stepped down") }
        if lostEntries(id, old, new) && !tells(.truncation, id) && !tells(.snapshot, id) { missing.append("S\(id) truncated its log") }
      }
    }
    return missing
  }

  private func tells(_ kind: NewsItem.Kind, _ id: NodeID) -> Bool { news.items.contains { $0.kind == kind && $0.nodes.contains(id) } }

  // MARK: Reading states

  private func stored(_ id: NodeID, _ state: Cluster) -> [[Entry]] {
    guard let disk = state.node(id)?.disk else { return [] }
    return [stride(from: disk.firstIndex(), through: disk.lastIndex(), by: 1).compactMap(disk.entry), disk.slots]
  }

  /// Whether the node's role, term or log differs.
  private func differs(_ id: NodeID, _ old: Cluster, _ new: Cluster) -> Bool {
    if role(id, old) != role(id, new) || old.running(id)?.term != new.running(id)?.term { return true }
    return log(id, old)?.lastPosition != log(id, new)?.lastPosition || old.node(id)?.slotEntries != new.node(id)?.slotEntries
  }

  private func outcomeBefore(_ position: Int) -> RequestResult.Outcome {
    position < resultsBefore.count ? resultsBefore[position].outcome : .waiting
  }

  private func wasAnswered(_ position: Int) -> Bool { position < resultsBefore.count && resultsBefore[position].isAnswered }
  private func role(_ id: NodeID, _ state: Cluster) -> Role? { state.running(id)?.role }
  private func leads(_ id: NodeID, term: Term?, _ state: Cluster) -> Bool { role(id, state) == .leader && state.running(id)?.term == term }
  private func end(_ id: NodeID) -> EntryPosition? { after.running(id)?.replica.log.lastPosition }
  private func slot(_ id: NodeID, _ index: LogIndex, _ state: Cluster) -> Entry? { state.node(id)?.slotEntries.first { $0.index == index } }

  private func log(_ id: NodeID, _ state: Cluster) -> (firstIndex: LogIndex, lastIndex: LogIndex, lastPosition: EntryPosition)? {
    state.running(id).map { ($0.replica.log.firstIndex, $0.replica.log.lastIndex, $0.replica.log.lastPosition) }
  }

  /// Whether a running node's log has lost an entry other than by compaction.
  private func lostEntries(_ id: NodeID, _ old: Cluster, _ new: Cluster) -> Bool {
    guard let earlier = old.node(id), earlier.isAlive, let later = new.node(id), later.isAlive else { return false }
    // By log matching, a log that still has the former last entry has all before it.
    guard let last = earlier.logEntry(at: earlier.lastLogIndex), last.index >= later.firstLogIndex else { return false }
    return later.logEntry(at: last.index)?.term != last.term
  }
}
