import Raft

extension Replay {
  struct QuorumVerdict {
    var isReached: Bool
    var certainty: Finding.Certainty
    /// How many of the voters were counted, worded as the end of a sentence, such as `2 of 5 voters.`
    var text: String
  }

  /// A node seems to have left the cluster if, within this many of the leader's lines, it is left out of this many broadcasts.
  private static let nearbyLines: Int = 200
  private static let skippedBroadcastsMax: Int = 3
  /// An original member is addressed within this many messages of the start.
  private static let earlyMessagesMax: Int = 1000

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

  /// Whether a voter may have answered the leader without printing that. A killed node stops printing, but its handlers may still run.
  /// The sign of that is a voter that prints nothing more, and a leader that then receives a message that nobody sent.
  func mayHaveAnsweredUnseen(_ voter: Node, to leader: Node, before line: Int) -> Bool {
    let history = self[voter]
    let last = history.line(at: Int(self[leader].lines[line].position))
    let nextKind = history.lines[(last + 1)...].first?.kind
    guard nextKind == nil || nextKind == .crash || nextKind == .restart else { return false }
    // The crash may be printed some time after the node has stopped printing.
    let lastOwn = history.lines[last].kind == .crash ? last - 1 : last
    let recent = self[leader].lines[..<line].suffix(Self.nearbyLines).filter { $0.position > history.lines[lastOwn].position }
    return recent.contains { $0.kind == .receive && messages.message(at: $0.position) == nil }
  }

  /// False if the other node has not appeared in the trace yet, or if the leader has stopped sending to it.
  private func seemsMember(_ other: Node, to leader: Node, at line: Int) -> Bool {
    guard other != leader else { return true }
    let history = self[leader]
    let position = history.lines[line].position
    let hasPrinted = self[other].line(at: Int(position)) > 0
    let nearby = (line - Self.nearbyLines..<line + Self.nearbyLines).clamped(to: history.lines.indices)
    var requestsSinceItsLast = 0
    for near in nearby where history.lines[near].isRequest {
      guard let request = message(leader, at: near) else { continue }
      requestsSinceItsLast += 1
      guard request.to == other else { continue }
      if near < line {
        requestsSinceItsLast = 0
      } else if hasPrinted {
        return true
      }
    }
    guard requestsSinceItsLast < Self.skippedBroadcastsMax * nodes.count else { return false }
    if hasPrinted || self[other].isSilent { return true }
    return messages.messages.prefix(Self.earlyMessagesMax).contains { $0.position < position && $0.to == other }
  }
}
