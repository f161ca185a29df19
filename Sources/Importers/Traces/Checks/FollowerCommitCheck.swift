import Raft

/// Checks that a follower commits only entries that are known to match its leader's.
struct FollowerCommitCheck {
  /// Tracks how far a follower's log is known to match its leader's, based on the appends that it has received.
  private struct Match {
    /// The term of the latest leader that the follower has heard from.
    var term: Int = 0
    var index: Int?
    /// The index up to which the follower's log was known to match the previous leader's log. The follower may still commit up to this
    /// index until it next sends a message.
    var earlierIndex: Int?

    var bound: Int? { index.map { max($0, earlierIndex ?? 0) } }
  }

  let replay: Replay
  let elections: Elections

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    for node in replay.allNodes {
      let history: NodeHistory = replay[node]
      var match = Match()
      var highest = 0
      var mayAwaitSnapshot = false
      for line in history.lines.indices.dropFirst() {
        let state: NodeState = history[line]
        if state.incarnation != history[line - 1].incarnation { match = Match() }
        if history.lines[line].kind == .receive { receive(node, line, into: &match) }
        if replay.mayReceiveSnapshot(history.lines[line]) { mayAwaitSnapshot = true }
        if history.lines[line].kind == .snapshot { mayAwaitSnapshot = false }
        if history.lines[line].kind == .send && replay.isInOrder { match.earlierIndex = nil }
        // Check a commit index only if it is the node's highest so far, because a node may restart with any of its earlier commit indexes.
        guard let commit = state.commit, commit > highest else { continue }
        highest = commit
        if !mayAwaitSnapshot { checkWithinLog(commit, node, line, &findings) }
        if history[line - 1].commit != nil || match.index != nil { check(commit, node, line, match, &findings) }
      }
    }
  }

  private func checkWithinLog(_ commit: Int, _ node: Node, _ line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    guard let last = replay.logs.lastIndex(of: history[line].log), last < commit else { return }
    let printsLog = history.reported.contains(.log) && replay.reported.contains(.entryTerms)
    guard printsLog || history.reported.contains(.entryTerms) else { return }
    // Without messages or snapshot events, a follower may have installed a snapshot unseen.
    let showsSnapshots = history.reported.contains(.receive) || replay.reported.contains(.snapshot)
    guard showsSnapshots || history[line].role == .leader else { return }
    guard replay.holds(node, after: line, { replay.logs.log($0.log, lacks: commit) && $0.commit.isAtLeast(commit) }) else { return }
    let restOfStep = line...replay.window(of: node, from: line).lines.upperBound
    if restOfStep.contains(where: { replay.message(node, at: $0)?.kind == .snapshot }) { return }
    findings.add(.commitWithinLog, at: history.lines[line].position, node: node, index: commit, entries: history.newlyCommitted(at: line)) {
      "\(replay.subject(node)) advanced its commit index to \(commit), but its log \(last == 0 ? "is empty" : "ends at index \(last)")."
    }
  }

  private func receive(_ node: Node, _ line: Int, into match: inout Match) {
    let message: TraceMessage? = replay.message(node, at: line)
    guard let reach = indexMatched(by: message, node, line) else { return }
    let term: Int = message?.details.term ?? match.term
    if term > match.term { match = Match(term: term, index: nil, earlierIndex: match.bound) }
    if term == match.term { match.index = max(match.index ?? 0, reach) }
  }

  /// The highest index up to which a received message may show a match with the leader's log. Nil if it says nothing about that.
  private func indexMatched(by message: TraceMessage?, _ node: Node, _ line: Int) -> Int? {
    guard let message, !message.kind.mayBe(.snapshot) else { return .max }
    let details = message.details
    guard message.isAppend else { return details.commit.isAbove(0) ? details.commit : nil }
    if isRejected(message, node, line) { return 0 }
    if details.prevIndex.isAbove(0) || message.hasEntries { return details.endIndex ?? .max }
    // A heartbeat may carry no previous index, as in etcd/raft. The leader then sends a commit index no higher than the follower's match
    // index, so the logs are known to match up to that commit index.
    return details.commit ?? .max
  }

  /// Whether the append fails the log consistency check, both when it is received and after the node has finished handling it.
  private func isRejected(_ append: TraceMessage, _ node: Node, _ line: Int) -> Bool {
    guard append.isAppend, let index = append.details.prevIndex, index > 0 else { return false }
    func fails(_ state: NodeState) -> Bool {
      guard index > state.log.snapshotIndex else { return false }
      let expected = TraceEntry(term: append.details.prevTerm == 0 ? nil : append.details.prevTerm)
      return replay.logs.log(state.log, lacks: expected, at: index)
    }
    return fails(replay[node][line]) && replay.holds(node, after: line, fails)
  }

  /// Checks a follower's new commit index against the appends that it has received, and against the leader's log.
  private func check(_ commit: Int, _ node: Node, _ line: Int, _ match: Match, _ findings: inout Findings) {
    let history = replay[node]
    let window = replay.window(of: node, from: line)
    let end = history[window.lines.upperBound]
    let staysLeader = history[line].role == .leader && end.role == .leader
    guard !window.isCutShort, !staysLeader, commit > end.log.snapshotIndex else { return }
    var match = match
    for later in line...window.lines.upperBound where history.lines[later].kind == .receive { receive(node, later, into: &match) }
    let latestTerm = max(end.term ?? 0, match.term)
    let termAtCommit = history[line].term ?? latestTerm
    let wasElected = elections[termAtCommit]?.node == node || elections[latestTerm]?.node == node
    if wasElected && !isFollower(node, line) { return }
    // An entry from the current leader's term matches that leader's log.
    let leaderTerm = min(termAtCommit, latestTerm)
    if window.lines.contains(where: { replay.logs.term(at: commit, in: history[$0].log).isAtLeast(leaderTerm) }) { return }
    let reasons = [shortMatch(match, commit: commit, node, line), conflictWithLeader(at: commit, node, line, window)].compactMap { $0 }
    if reasons.isEmpty { return }
    let entries = history.newlyCommitted(at: line)
    findings.add(.commitMatchedEntries, at: history.lines[line].position, node: node, index: commit, entries: entries) {
      "\(replay.subject(node)) advanced its commit index to \(commit), beyond the last entry known to match. "
        + reasons.joined(separator: " ")
    }
  }

  /// A sentence for a follower whose appends show no match up to its commit index.
  private func shortMatch(_ match: Match, commit: Int, _ node: Node, _ line: Int) -> String? {
    let state = replay[node][line]
    let hasHeardFromLeader = match.term > 0 && match.term == state.term && state.role != .leader
    guard isFollower(node, line) || hasHeardFromLeader else { return nil }
    guard replay[node].reported.contains(.receive), let bound = match.bound, commit > bound else { return nil }
    return "The appends that it had received show a match with the leader's log only up to index \(bound)."
  }

  /// A sentence for a follower that ends its step with an entry that its leader did not have when it was elected.
  private func conflictWithLeader(at index: Int, _ node: Node, _ line: Int, _ window: NodeHistory.Window) -> String? {
    let history = replay[node]
    let entries = window.lines.map { replay.logs.entry(at: index, in: history[$0].log) }
    guard let entry = entries[0], entry.term != nil, entries.allSatisfy({ $0 == entry }) else { return nil }
    let term = history[line].term
    guard history[window.lines.upperBound].term == term, let leader = elections[term], leader.node != node else { return nil }
    guard replay.logs.log(leader.log, lacks: entry, at: index) else { return nil }
    return "It has \(replay.describe(entry)) there, which the leader of term \(leader.term) does not have."
  }

  private func isFollower(_ node: Node, _ line: Int) -> Bool { replay[node][line].role == .follower || replay[node][line].role == .learner }
}
