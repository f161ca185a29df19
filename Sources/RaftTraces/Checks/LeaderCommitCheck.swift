import Raft

/// Checks that a leader commits an entry only if the entry is from the leader's own term and is stored on a majority of nodes.
struct LeaderCommitCheck {
  private let replay: Replay
  private let elections: Elections
  private let commits: Commits
  /// The growth of each node's log, indexed by node and then by the term of the log's last entry. Each element holds a new last index and
  /// the trace position at which the log reached that index.
  private var reaches: [[Int: [(index: Int, position: Int32)]]] = []

  init(replay: Replay, elections: Elections, commits: Commits) {
    (self.replay, self.elections, self.commits) = (replay, elections, commits)
    let isTimed: Bool = replay.isInOrder && replay.events.isTotallyOrdered
    for history in replay.nodes {
      if !isTimed && replay.events.isTotallyOrdered, let offered = Self.offers(to: history, replay) {
        reaches.append(offered)
        continue
      }
      var reach: [Int: [(index: Int, position: Int32)]] = [:]
      for line in history.lines.indices where history.lines[line].kind == .log {
        guard let tip = history[line].log.tip, let term = replay.logs.entry(of: tip).term,
          replay.logs.index(of: tip) > reach[term]?.last?.index ?? 0
        else { continue }
        reach[term, default: []].append((replay.logs.index(of: tip), isTimed ? history.lines[line].position : 0))
      }
      reaches.append(reach)
    }
  }

  /// If a node prints its log late, the appends that it received still bound what it can have stored. Returns nil unless the trace shows
  /// the extent of each, and the node names the request in every reply, so that it must have printed the request first.
  private static func offers(to history: NodeHistory, _ replay: Replay) -> [Int: [(index: Int, position: Int32)]]? {
    var (reach, hasReplied): ([Int: [(index: Int, position: Int32)]], Bool) = ([:], false)
    for line in history.lines where line.kind == .receive || line.isReply {
      guard let message = replay.messages.message(at: line.position), message.kind != nil else { return nil }
      if line.isReply && (message.details.replyTo == nil || message.requestReceivedAt == nil) { return nil }
      hasReplied = hasReplied || line.isReply
      guard line.kind == .receive, message.kind == .append else { continue }
      guard let term = message.details.term, let end = message.details.endIndex else { return nil }
      if end > reach[term]?.last?.index ?? 0 { reach[term, default: []].append((end, line.position)) }
    }
    return hasReplied ? reach : nil
  }

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    for node in replay.allNodes {
      let history: NodeHistory = replay[node]
      for line in history.lines.indices.dropFirst() where history.lines[line].kind == .state {
        let state: NodeState = history[line]
        guard let commit = state.commit, commit > history[line - 1].commit ?? .max, let term = state.term, state.role ?? .leader == .leader,
          let election = elections[term], election.node == node, election.line <= line, commit > state.log.snapshotIndex,
          // Skip entries that were committed in an earlier term, because this leader may merely have learned of that commit.
          commits.byIndex[commit]?.term ?? term >= term, isOwnDecision(node, line)
        else { continue }
        checkTerm(node, line, term: term, &findings)
        checkQuorum(node, line, commit: commit, term: term, &findings)
      }
    }
  }

  /// Whether the leader advanced the commit index itself, as opposed to learning of the commit from a newer leader.
  private func isOwnDecision(_ node: Node, _ line: Int) -> Bool {
    let history: NodeHistory = replay[node]
    if commits.firstPositions.contains(history.lines[line].position) { return true }
    let term: Int? = history[line].term
    let received: Int? = history.nearest(.receive, from: line, direction: -1).flatMap { replay.message(node, at: $0)?.details.term }
    return received ?? 0 <= term ?? 0 && replay.window(of: node, from: line).lines.allSatisfy { history[$0].term == term }
  }

  private func checkTerm(_ node: Node, _ line: Int, term: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    // The traced program may advance its commit index one entry at a time, applying each entry in turn. Check only the final commit index.
    var last: Int = line
    while last + 1 < history.lines.count, history.lines[last + 1].kind == .state || history.lines[last + 1].kind == .apply,
      history[last + 1].term == term
    {
      last += 1
      if history[last].commit != history[last - 1].commit { return }
    }
    guard let commit = history[line].commit, let entry = replay.logs.entry(at: commit, in: history[line].log), entry.term ?? term < term,
      replay.membership(of: history[line])?.value.voters.count != 1
    else { return }
    findings.add(.commitOwnTerm, at: history.lines[line].position, node: node, index: commit) {
      "\(replay.subject(node)), the leader of term \(term), advanced its commit index to \(commit), but that entry is from the older term "
        + "\(entry.term ?? 0)."
    }
  }

  private func checkQuorum(_ node: Node, _ line: Int, commit: Int, term: Int, _ findings: inout Findings) {
    let position: Int32 = replay[node].lines[line].position
    guard replay.logs.entry(at: commit, in: replay[node][line].log)?.term == term else { return }
    func mayHaveStored(_ voter: Node) -> Bool {
      let reach: [(index: Int, position: Int32)] = reaches[Int(voter)][term] ?? []
      let first: Int = reach.partitionPoint { $0.index >= commit }
      if voter == node || (first < reach.count && reach[first].position < position) { return true }
      let history: NodeHistory = replay[voter]
      let state: NodeState = history[history.line(at: Int(position))]
      if state.isDown && history.changesLogWhenDown { return true }
      return history.reported.contains(.gap) || !state.log.hasKnownEnd || state.log.tip.flatMap { replay.logs.entry(of: $0).term } == nil
    }
    guard let verdict = replay.quorum(of: node, around: line, mayHaveStored), !verdict.isReached else { return }
    findings.add(.commitQuorum, verdict.certainty, at: position, node: node, index: commit) {
      "\(replay.subject(node)), the leader of term \(term), committed index \(commit) when the entry had reached at most \(verdict.text)"
    }
  }
}
