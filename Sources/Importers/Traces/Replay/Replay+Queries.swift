import Raft

extension Replay {
  /// Visits the lines of all nodes in the order of the run.
  func forEachLine(_ visit: (Node, Int) -> Void) {
    var next: [Int] = nodes.map { _ in 1 }
    for position in nodeAtPosition.indices where nodeAtPosition[position] >= 0 {
      let node = Int(nodeAtPosition[position])
      while next[node] < nodes[node].lines.count && nodes[node].lines[next[node]].position <= position {
        visit(Node(node), next[node])
        next[node] += 1
      }
    }
  }

  /// Whether `condition` holds after the step in which the node printed `line`. A step is the handling of one input. The trace may not show
  /// exactly where the step ends, so `condition` must hold at every line that could be the step's last. Returns false if a crash or the end
  /// of the trace may have interrupted the step.
  func holds(_ node: Node, after line: Int, _ condition: (NodeState) -> Bool) -> Bool {
    let window: NodeHistory.Window = window(of: node, from: line)
    return !window.isCutShort && window.lines.allSatisfy { condition(nodes[Int(node)][$0]) }
  }

  /// The node's state at the last line that may belong to the step in which it printed `line`.
  func stateAfterStep(of node: Node, at line: Int) -> NodeState { self[node][window(of: node, from: line).lines.upperBound] }

  /// Like ``window(of:from:)``, but does not assume that the node's step ends when it sends a message without a term. The node may still
  /// print a new term after sending such a message.
  func termWindow(of node: Node, from line: Int) -> NodeHistory.Window {
    let window: NodeHistory.Window = window(of: node, from: line)
    guard self[node].lines[window.lines.upperBound].kind == .send, message(node, at: window.lines.upperBound)?.details.term == nil else {
      return window
    }
    let loose: NodeHistory.Window = self[node].window(from: line, isInOrder: false, isComplete: isComplete)
    return (line...loose.lines.upperBound).allSatisfy { self[node][$0].term == self[node][line].term } ? window : loose
  }

  func message(_ node: Node, at line: Int) -> TraceMessage? { messages.message(at: nodes[Int(node)].lines[line].position) }

  /// The message that the node last received before a line, if that was recently and the message is known.
  func lastReceived(by node: Node, before line: Int) -> TraceMessage? {
    self[node].nearest(.receive, from: line, direction: -1).flatMap { message(node, at: $0) }
  }

  /// Whether the line receives a snapshot, or a message of unknown kind.
  func mayReceiveSnapshot(_ line: NodeLine) -> Bool {
    guard line.kind == .receive else { return false }
    let kind = messages.message(at: line.position)?.kind
    return kind.mayBe(.snapshot)
  }

  func appliesSnapshot(_ line: NodeLine) -> Bool {
    guard line.kind == .apply, case .applySnapshot = events[Int(line.position)].body else { return false }
    return true
  }

  /// Whether the trace has every change of every commit index.
  var reportsEveryCommit: Bool { !reported.contains(.gap) && nodes.allSatisfy { $0.reported.contains(.commit) || $0.isSilent } }

  /// The highest index that any log ever reaches. It takes a pass over the whole run.
  var highestLastIndex: Int {
    var highest = 0
    for history in nodes {
      for line in history.lines { highest = max(highest, logs.lastIndex(of: line.state.log) ?? 0) }
    }
    return highest
  }

  /// A node's state just before a position in the run.
  func state(of node: Node, before position: Int32) -> NodeState { self[node][self[node].line(at: Int(position) - 1)] }

  /// The milliseconds between two events, if both have a time.
  func milliseconds(from first: Int32, to second: Int32) -> Int? {
    guard first >= 0, let start = events[Int(first)].time, let end = events[Int(second)].time else { return nil }
    return Int(clamping: (end - start) / 1000)
  }

  /// Whether the program uses pre-votes but its pre-vote responses cannot be told apart from real votes.
  var hasHiddenPreVotes: Bool {
    (reported.contains(.preCandidate) || messages.kinds.contains(.preVote)) && !messages.kinds.contains(.preVoteResponse)
  }

  /// The term of the request that a reply answers. Many programs fill in a reply's own term before they adopt the request's, or not at all.
  func term(answeredBy reply: TraceMessage) -> Int? { messages.request(of: reply)?.details.term ?? reply.details.term }

  /// Whether the request that a reply answers may have been sent at or after a position.
  func reply(_ reply: TraceMessage, mayAnswerFrom position: Int32) -> Bool { (messages.request(of: reply) ?? reply).position >= position }

  /// The term of a voter that grants its vote with an older term in the reply, if its state shows that the vote belongs to its new term.
  func staleTerm(of grant: TraceMessage) -> Int? {
    let state: NodeState = state(of: grant.from, before: grant.position)
    guard let term = state.term, term > grant.details.term ?? term, state.vote ?? .node(grant.to) == .node(grant.to) else { return nil }
    return self.state(of: grant.to, before: grant.position).term ?? term >= term ? term : nil
  }

  /// The last entry of a log, if it is known.
  func end(of log: NodeLog) -> LogEnd? {
    guard let index = logs.lastIndex(of: log), let term = log.tip.flatMap({ logs.entry(of: $0).term }) else { return nil }
    return LogEnd(term: term, index: index)
  }

  /// Whether a log has the entry that an append must follow. Nil if that is unknown, or the entry has been compacted.
  func log(_ log: NodeLog, matches append: TraceMessage) -> Bool? {
    guard let index = append.details.prevIndex, index >= log.snapshotIndex else { return nil }
    if logs.log(log, lacks: index) { return false }
    if index == 0 { return true }
    guard let expected = append.details.prevTerm, expected > 0, let term = logs.entry(at: index, in: log)?.term else { return nil }
    return term == expected
  }

  /// Returns a node's cluster configuration, and whether it comes from the trace or is assumed. Returns nil if the trace reports
  /// configurations but this node's is unknown.
  func membership(of state: NodeState) -> (value: Membership<Node>, isReported: Bool)? {
    if let number = state.membership { return (memberships[Int(number)], true) }
    return reported.contains(.config) ? nil : (Membership(voters: allNodes.filter { !self[$0].reported.contains(.learner) }), false)
  }
}
