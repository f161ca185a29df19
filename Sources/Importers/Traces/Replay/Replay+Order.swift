import Raft

extension Replay {
  /// Whether the node ever prints a `send` or `apply` event before the state change or `receive` event that caused it. If so, a `send`
  /// event does not prove that the node has finished handling its input.
  func printsLate(_ node: NodeHistory) -> Bool {
    var unanswered: [Int] = nodes.map { _ in 0 }
    // Do not pair replies with requests in Fast Raft, where one message can have several replies.
    var countsReplies: Bool = node.reported.contains(.receive) && !isFast
    var hasReplied: Bool = false
    for line in node.lines.indices {
      let state: NodeState = node[line]
      let position: Int32 = node.lines[line].position
      switch node.lines[line].kind {
      case .receive:
        hasReplied = false
        if let message = messages.message(at: position) { unanswered[Int(message.from)] += 1 } else { countsReplies = false }
      case .send:
        guard let message = messages.message(at: position) else { continue }
        if isAhead(message, of: line, node) { return true }
        hasReplied = node.lines[line].isReply
        guard hasReplied && countsReplies else { continue }
        let next: Int? = unanswered[Int(message.to)] > 0 ? nil : node.nearest(.receive, from: line, direction: 1)
        if let next, messages.message(at: node.lines[next].position)?.from == message.to { return true }
        unanswered[Int(message.to)] = max(unanswered[Int(message.to)] - 1, 0)
      case .restart, .gap: hasReplied = false
      case .apply:
        guard let index = state.applied else { continue }
        if (state.commit ?? index) < index && changes(node, after: line, { $0.commit ?? 0 >= index }) { return true }
        if logs.log(state.log, lacks: index) && changes(node, after: line, { !logs.log($0.log, lacks: index) }) { return true }
      case .log where hasReplied && node.lines[line].changedIndex != nil:
        func explains(_ direction: Int) -> Bool {
          let append: TraceMessage? = node.nearest(.receive, from: line, direction: direction).flatMap {
            messages.message(at: node.lines[$0].position)
          }
          return append?.isAppend == true && append?.details.endIndex == logs.lastIndex(of: state.log)
        }
        if explains(-1) && !explains(1) && state.log.snapshotIndex == node[line - 1].log.snapshotIndex { return true }
      default: break
      }
    }
    return false
  }

  /// Whether a message carries a term, vote, entry or commit index that does not appear in the sender's traced state until after the
  /// message was sent.
  private func isAhead(_ message: TraceMessage, of line: Int, _ node: NodeHistory) -> Bool {
    guard message.kind != .preVote && message.kind != .preVoteResponse else { return false }
    let state: NodeState = node[line]
    let details: SendReport.Details = message.details
    if let term = details.term, term > state.term ?? term { return changes(node, after: line) { $0.term == term } }
    guard details.term == nil || details.term == state.term else { return false }
    if message.kind == .voteResponse && details.granted == true && state.vote != .node(message.to) {
      return changes(node, after: line) { $0.vote == .node(message.to) }
    }
    guard message.isAppend else { return false }
    if let end = details.endIndex, logs.log(state.log, lacks: end) { return changes(node, after: line) { !logs.log($0.log, lacks: end) } }
    if let commit = details.commit, commit > state.commit ?? commit { return changes(node, after: line) { $0.commit ?? 0 >= commit } }
    return state.role == .candidate && changes(node, after: line) { $0.role == .leader }
  }

  /// Whether the node's state satisfies `condition` at `line` or at one of the next few lines, which may belong to the same step.
  private func changes(_ node: NodeHistory, after line: Int, _ condition: (NodeState) -> Bool) -> Bool {
    for later in line..<min(line + 2 * TraceLimits.nodes, node.lines.count) where node[later].incarnation == node[line].incarnation {
      if condition(node[later]) { return true }
    }
    return false
  }
}
