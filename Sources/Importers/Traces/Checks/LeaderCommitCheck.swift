import Raft
import TextFormats

/// Checks that a leader commits an entry only if the entry is from the leader's own term and is stored on a majority of nodes. A
/// follower that commits before its leader needs that majority too.
struct LeaderCommitCheck {
  /// When one log first reached each index, for each term of the entry there.
  private struct Growth {
    private var stepsByTerm: [Int: [(index: Int, position: Int32)]] = [:]

    mutating func record(index: Int, term: Int, at position: Int32) {
      let highest = stepsByTerm[term]?.last?.index ?? 0
      if index > highest { stepsByTerm[term, default: []].append((index, position)) }
    }

    func reached(index: Int, term: Int, before position: Int32) -> Bool {
      let steps = stepsByTerm[term] ?? []
      let first = steps.partitionPoint { $0.index >= index }
      return first < steps.count && steps[first].position < position
    }
  }

  private let replay: Replay
  private let elections: Elections
  private let commits: Commits
  /// The growth of each node's log.
  private let growths: [Growth]

  init(replay: Replay, elections: Elections, commits: Commits) {
    self.replay = replay
    self.elections = elections
    self.commits = commits
    let printsLate = replay.events.isTotallyOrdered && !replay.isInOrder
    growths = replay.nodes.map { history in
      if printsLate, let offered = Self.offeredGrowth(of: history, replay) { return offered }
      return Self.printedGrowth(of: history, replay)
    }
  }

  /// If positions don't show when things happened, every entry counts as stored from the start.
  private static func printedGrowth(of history: NodeHistory, _ replay: Replay) -> Growth {
    let trustsPositions = replay.isInOrder && replay.events.isTotallyOrdered
    var growth = Growth()
    for line in history.lines where line.kind == .log {
      guard let tip = line.state.log.tip else { continue }
      // A follower may overwrite entries and keep stale ones after them, so its last entry does not show all that it has.
      let written = line.changedIndex.map { replay.logs.cells(from: $0, to: .max, in: line.state.log) } ?? []
      for cell in [tip] + written.reversed() {
        guard let term = replay.logs.entry(of: cell).term else { continue }
        growth.record(index: replay.logs.index(of: cell), term: term, at: trustsPositions ? line.position : 0)
      }
    }
    return growth
  }

  /// If a node prints its log late, the appends that it received still bound what it can have stored. Returns nil unless the trace shows
  /// the extent of each, and the node names the request in every reply, so that it must have printed the request first.
  private static func offeredGrowth(of history: NodeHistory, _ replay: Replay) -> Growth? {
    var growth = Growth()
    var hasReplied = false
    for line in history.lines where line.kind == .receive || line.isReply {
      guard let message = replay.messages.message(at: line.position), message.kind != nil else { return nil }
      if line.isReply && (message.details.replyTo == nil || message.requestReceivedAt == nil) { return nil }
      hasReplied = hasReplied || line.isReply
      guard line.kind == .receive, message.kind == .append else { continue }
      guard let term = message.details.term, let end = message.details.endIndex else { return nil }
      growth.record(index: end, term: term, at: line.position)
    }
    return hasReplied ? growth : nil
  }

  func run(_ findings: inout Findings) {
    guard !replay.isFast else { return }
    for node in replay.allNodes {
      let history: NodeHistory = replay[node]
      for line in history.lines.indices.dropFirst() where history.lines[line].kind == .state {
        let state: NodeState = history[line]
        guard let commit = state.commit, history[line - 1].commit.isBelow(commit), commit > state.log.snapshotIndex else { continue }
        guard let term = state.term, state.role.mayBe(.leader) else { continue }
        guard let election = elections[term], election.node == node, election.line <= line else { continue }
        // Skip entries that were committed in an earlier term, because this leader may merely have learned of that commit.
        let commitTerm = commits.byIndex[commit]?.term
        guard commitTerm.mayBeAtLeast(term), isOwnDecision(node, line, term: term) else { continue }
        checkTerm(node, line, term: term, &findings)
        checkQuorum(node, line, commit: commit, term: term, &findings)
      }
    }
    for (node, line) in commits.aheadOfLeader { checkFollowerQuorum(node, line, &findings) }
  }

  /// Whether the leader advanced the commit index itself, as opposed to learning of the commit from a newer leader.
  private func isOwnDecision(_ node: Node, _ line: Int, term: Int) -> Bool {
    let history: NodeHistory = replay[node]
    if commits.firstPositions.contains(history.lines[line].position) { return true }
    let receivedTerm = replay.lastReceived(by: node, before: line)?.details.term
    if receivedTerm.isAbove(term) { return false }
    return replay.window(of: node, from: line).lines.allSatisfy { history[$0].term == term }
  }

  private func checkTerm(_ node: Node, _ line: Int, term: Int, _ findings: inout Findings) {
    let state = replay[node][line]
    guard let commit = state.commit, let entryTerm = replay.logs.term(at: commit, in: state.log), entryTerm < term else { return }
    let isOnlyVoter = replay.membership(of: state)?.value.voters.count == 1
    guard !isOnlyVoter, isLastCommitOfStep(node, line) else { return }
    let entries = replay[node].newlyCommitted(at: line)
    findings.add(.commitOwnTerm, at: replay[node].lines[line].position, node: node, index: commit, entries: entries) {
      "\(replay.subject(node)), the leader of term \(term), advanced its commit index to \(commit), but that entry is from the older term "
        + "\(entryTerm)."
    }
  }

  /// A program may advance its commit index one entry at a time, applying each entry in turn.
  private func isLastCommitOfStep(_ node: Node, _ line: Int) -> Bool {
    let state = replay[node][line]
    for later in replay[node].lines[(line + 1)...] {
      guard later.kind == .state || later.kind == .apply, later.state.term == state.term else { return true }
      if later.state.commit != state.commit { return false }
    }
    return true
  }

  private func checkQuorum(_ node: Node, _ line: Int, commit: Int, term: Int, _ findings: inout Findings) {
    let position: Int32 = replay[node].lines[line].position
    guard replay.logs.entry(at: commit, in: replay[node][line].log)?.term == term else { return }
    guard let verdict = missingQuorum(for: commit, term: term, leader: node, committer: node, at: position) else { return }
    findings.add(.commitQuorum, verdict.certainty, at: position, node: node, index: commit, entries: replay[node].newlyCommitted(at: line))
    {
      "\(replay.subject(node)), the leader of term \(term), committed index \(commit) when the entry had reached at most \(verdict.text)"
    }
  }

  /// Being ahead of the leader is not wrong by itself: a follower may know of a majority, such as the leader and itself among three.
  private func checkFollowerQuorum(_ node: Node, _ line: Int, _ findings: inout Findings) {
    let position = replay[node].lines[line].position
    guard let commit = replay[node][line].commit, let term = replay.stateAfterStep(of: node, at: line).term else { return }
    guard let election = elections[term], election.node != node, election.position < position else { return }
    let commitsLeadersEntry = replay.holds(node, after: line) { state in
      state.term == term && state.commit.isAtLeast(commit) && replay.logs.term(at: commit, in: state.log) == term
    }
    guard commitsLeadersEntry else { return }
    guard let verdict = missingQuorum(for: commit, term: term, leader: election.node, committer: node, at: position) else { return }
    let entries = replay[node].newlyCommitted(at: line)
    findings.add(.commitQuorum, verdict.certainty, at: position, node: node, index: commit, entries: entries) {
      "\(replay.subject(node)) committed index \(commit), beyond its leader's commit index, when the entry had reached at most "
        + verdict.text
    }
  }

  /// Returns nil if a majority of the leader's voters may have stored its entry by this position.
  private func missingQuorum(for index: Int, term: Int, leader: Node, committer: Node, at position: Int32) -> Replay.QuorumVerdict? {
    let leaderLine = replay[leader].line(at: Int(position))
    func mayHaveStored(_ voter: Node) -> Bool {
      if voter == leader || voter == committer { return true }
      if growths[Int(voter)].reached(index: index, term: term, before: position) { return true }
      let history = replay[voter]
      let state = history[history.line(at: Int(position))]
      if state.isDown && history.changesLogWhenDown { return true }
      if replay.mayHaveAnsweredUnseen(voter, to: leader, before: leaderLine) { return true }
      return history.reported.contains(.gap) || replay.end(of: state.log) == nil
    }
    guard let verdict = replay.quorum(of: leader, around: leaderLine, mayHaveStored), !verdict.isReached else { return nil }
    return verdict
  }
}
