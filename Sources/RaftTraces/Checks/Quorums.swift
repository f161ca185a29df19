import Raft

extension Elections {
  /// Checks that a majority voted for each leader. A node is assumed to have voted for the leader unless the trace shows that it did not.
  func checkQuorums(_ replay: Replay, _ findings: inout Findings) {
    guard replay.messages.kinds.contains(.voteResponse) else { return }
    var (grants, refusals): (Set<[Int]>, Set<[Int]>) = ([], [])
    for message in replay.messages.messages where message.kind == .voteResponse || message.kind == nil {
      let key: [Int] = [Int(message.from), Int(message.to), replay.term(answeredBy: message) ?? -1]
      if message.details.granted == false && message.kind != nil { refusals.insert(key) } else { grants.insert(key) }
      if message.details.granted == true, message.requestReceivedAt == nil, let term = replay.staleTerm(of: message) {
        grants.insert([key[0], key[1], term])
      }
    }
    let first: ParsedEvent? = replay.events.first { $0.term != nil }
    for election in all {
      let history: NodeHistory = replay[election.node]
      let hasUnknownMessage: Bool = (1..<max(election.line, 1)).reversed().lazy.prefix {
        history[$0].term ?? election.term == election.term
      }
      .contains { history.lines[$0].kind == .receive && replay.message(election.node, at: $0) == nil }
      func mayHaveVoted(_ voter: Node) -> Bool {
        let key: [Int] = [Int(voter), Int(election.node), election.term]
        if voter == election.node || replay[voter].reported.intersection([.send, .gap]) != .send { return true }
        if grants.contains(key) || grants.contains([key[0], key[1], -1]) { return true }
        if refusals.contains(key) { return false }
        // The votes may be older than the trace, or a reply may be missing from it or carry an old term.
        if first?.canBeginCluster == false && first?.term == election.term && election.term > 1 { return true }
        return replay[voter].reported.contains(.vote) ? hasVoted(voter, in: election, replay) : hasUnknownMessage
      }
      guard let verdict = replay.quorum(of: election.node, around: election.line, mayHaveVoted), !verdict.isReached else { continue }
      findings.add(.electionQuorum, verdict.certainty, at: history.lines[election.line].position, node: election.node) {
        "\(replay.subject(election.node)) became leader in term \(election.term) with the votes of at most \(verdict.text)"
      }
    }
  }

  /// Whether the voter's state shows a vote for the leader, before the election was won.
  private func hasVoted(_ voter: Node, in election: Election, _ replay: Replay) -> Bool {
    let history: NodeHistory = replay[voter]
    // Unless the lines are known to be in order, the vote may be printed later.
    let slack: Int = replay.events.isTotallyOrdered && replay.isInOrder ? 0 : 1000
    let last: Int = min(history.line(at: Int(election.position)) + slack, history.lines.count - 1)
    return (max(last - 2000, 0)...last).reversed().lazy.prefix { history[$0].term ?? .max >= election.term }
      .contains { history[$0].term == election.term && history[$0].vote == .node(election.node) }
  }
}

extension Replay {
  struct QuorumVerdict {
    var isReached: Bool
    var certainty: Finding.Certainty
    /// How many of the voters were counted, worded as the end of a sentence, such as `2 of 5 voters.`
    var text: String
  }

  /// Checks whether the nodes that satisfy `isIncluded` form a quorum under any membership that `node` may have been using around `line`.
  /// Returns nil if its membership is unknown.
  func quorum(of node: Node, around line: Int, _ isIncluded: (Node) -> Bool) -> QuorumVerdict? {
    let history: NodeHistory = self[node]
    guard let (membership, isReported) = membership(of: history[line]) else { return nil }
    if membership.hasQuorum(isIncluded) { return QuorumVerdict(isReached: true, certainty: .warning, text: "") }
    let first: Int = history.nearest(.receive, from: line, direction: -1) ?? line - 1
    let isReached: Bool = (max(first - 1, 0)...window(of: node, from: line).lines.upperBound).contains { other in
      history[other].membership.map { memberships[Int($0)].hasQuorum(isIncluded) } ?? false
    }
    let counts: [String] = [membership.voters, membership.outgoing].filter { !$0.isEmpty }.map {
      "\($0.count(where: isIncluded)) of \($0.count)"
    }
    let text: String = counts.joined(separator: " voters and ") + (counts.count > 1 ? " outgoing voters." : " voters.")
    let members: [Node] = isReported ? [] : membership.voters.filter { seemsMember($0, to: node, at: line) }
    guard !isReported, Membership(voters: members).hasQuorum(isIncluded) else {
      return QuorumVerdict(isReached: isReached, certainty: .violation, text: text)
    }
    let doubt: String = " Nodes seem to join or leave the cluster, so that may be a majority. Print config events to have it checked."
    return QuorumVerdict(isReached: isReached, certainty: .warning, text: text + doubt)
  }

  /// False if the other node has not appeared in the trace yet, or if the leader has stopped sending to it.
  private func seemsMember(_ other: Node, to leader: Node, at line: Int) -> Bool {
    guard other != leader else { return true }
    let (history, position): (NodeHistory, Int32) = (self[leader], self[leader].lines[line].position)
    var sendCount: Int = 0
    for near in max(line - 200, 0)..<min(line + 200, history.lines.count) where history.lines[near].kind == .send {
      guard let message = message(leader, at: near), message.kind?.isResponse != true else { continue }
      if message.to == other && (near < line || self[other].line(at: Int(position)) > 0) {
        sendCount = 0
        if near >= line { return true }
      } else {
        sendCount += 1
      }
    }
    let hasAppeared: Bool =
      self[other].line(at: Int(position)) > 0 || self[other].lines.count == 1
      || messages.messages.prefix(1000).contains { $0.position < position && $0.to == other }
    return hasAppeared && sendCount < 3 * nodes.count
  }
}
