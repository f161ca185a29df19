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
      var (match, highest, mayAwaitSnapshot): (Match, Int, Bool) = (Match(), 0, false)
      for line in history.lines.indices.dropFirst() {
        let state: NodeState = history[line]
        if state.incarnation != history[line - 1].incarnation { match = Match() }
        if history.lines[line].kind == .receive {
          receive(node, line, into: &match)
          mayAwaitSnapshot = mayAwaitSnapshot || (replay.message(node, at: line)?.kind ?? .snapshot) == .snapshot
        }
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
    guard history.reported.contains(.entryTerms) || history.reported.contains(.log) && replay.reported.contains(.entryTerms),
      let last = replay.logs.lastIndex(of: history[line].log), last < commit,
      // Without messages or snapshot events, the node may have installed a snapshot.
      history.reported.contains(.receive) || replay.reported.contains(.snapshot) || history[line].role == .leader,
      replay.holds(node, after: line, { replay.logs.log($0.log, lacks: commit) && $0.commit ?? 0 >= commit }),
      !(line...replay.window(of: node, from: line).lines.upperBound).contains(where: { replay.message(node, at: $0)?.kind == .snapshot })
    else { return }
    findings.add(.commitWithinLog, at: history.lines[line].position, node: node, index: commit) {
      "\(replay.subject(node)) advanced its commit index to \(commit), but its log \(last == 0 ? "is empty" : "ends at index \(last)")."
    }
  }

  private func receive(_ node: Node, _ line: Int, into match: inout Match) {
    let message: TraceMessage? = replay.message(node, at: line)
    var reach: Int = .max
    if let message, let kind = message.kind, kind != .snapshot {
      let details: SendReport.Details = message.details
      guard message.isAppend || details.commit ?? 0 > 0 else { return }
      // A heartbeat may carry no previous index, as in etcd/raft. The leader then sends a commit index no higher than the follower's match
      // index, so the logs are known to match up to that commit index.
      let hasPosition: Bool = message.isAppend && (details.prevIndex ?? 0 > 0 || details.entryCount ?? 0 > 0)
      reach = isRejected(message, node, line) ? 0 : (hasPosition ? details.endIndex : details.commit) ?? .max
    }
    let term: Int = message?.details.term ?? match.term
    if term > match.term { match = Match(term: term, index: nil, earlierIndex: match.bound) }
    if term == match.term { match.index = max(match.index ?? 0, reach) }
  }

  /// Whether the append fails the log consistency check, both when it is received and after the node has finished handling it.
  private func isRejected(_ append: TraceMessage, _ node: Node, _ line: Int) -> Bool {
    guard append.isAppend, let index = append.details.prevIndex, index > 0 else { return false }
    func fails(_ state: NodeState) -> Bool {
      guard index > state.log.snapshotIndex else { return false }
      let expected: TraceEntry = TraceEntry(term: append.details.prevTerm == 0 ? nil : append.details.prevTerm)
      return replay.logs.entry(at: index, in: state.log)?.differs(from: expected) ?? replay.logs.log(state.log, lacks: index)
    }
    return fails(replay[node][line]) && replay.holds(node, after: line, fails)
  }

  private func check(_ commit: Int, _ node: Node, _ line: Int, _ match: Match, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    let end: NodeState = history[window.lines.upperBound]
    guard !window.isCutShort, commit > end.log.snapshotIndex, history[line].role != .leader || end.role != .leader else { return }
    var match: Match = match
    for later in line...window.lines.upperBound where history.lines[later].kind == .receive { receive(node, later, into: &match) }
    let term: Int = max(end.term ?? 0, match.term)
    let entries: [TraceEntry?] = window.lines.map { replay.logs.entry(at: commit, in: history[$0].log) }
    // Skip two legal cases: the node may have been the leader when it committed, or the entry is from the current leader's term.
    let terms: [Int] = [history[line].term, term].compactMap { $0 }
    if terms.contains(where: { elections[$0]?.node == node }) && !isFollower(node, line) { return }
    if entries.contains(where: { $0?.term ?? -1 >= min(history[line].term ?? term, term) }) { return }
    let isFollowing: Bool = isFollower(node, line) || (match.term > 0 && match.term == history[line].term && history[line].role != .leader)

    var reason: String?
    if isFollowing, let bound = match.bound, commit > bound, history.reported.contains(.receive) {
      reason = "The appends that it had received show a match with the leader's log only up to index \(bound)."
    }
    if let entry = entries[0], entry.term != nil, entries.allSatisfy({ $0 == entry }), end.term == history[line].term,
      let leader = elections[end.term], leader.node != node,
      replay.logs.entry(at: commit, in: leader.log)?.differs(from: entry) ?? replay.logs.log(leader.log, lacks: commit)
    {
      let mismatch: String = "It has \(replay.describe(entry)) there, which the leader of term \(leader.term) does not have."
      reason = reason.map { "\($0) \(mismatch)" } ?? mismatch
    }
    guard let reason else { return }
    findings.add(.commitMatchedEntries, at: history.lines[line].position, node: node, index: commit) {
      "\(replay.subject(node)) advanced its commit index to \(commit), beyond the last entry known to match. \(reason)"
    }
  }

  private func isFollower(_ node: Node, _ line: Int) -> Bool { replay[node][line].role == .follower || replay[node][line].role == .learner }
}
