extension Replay {
  /// Visits the lines of all nodes in the order of the run.
  func forEachLine(_ visit: (Node, Int) -> Void) {
    var next: [Int] = nodes.map { _ in 1 }
    for position in events.indices {
      guard let node = node(of: events[position]).map({ Int($0) }) else { continue }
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

  /// Returns a node's cluster configuration, and whether it comes from the trace or is assumed. Returns nil if the trace reports
  /// configurations but this node's is unknown.
  func membership(of state: NodeState) -> (value: Membership<Node>, isReported: Bool)? {
    if let number = state.membership { return (memberships[Int(number)], true) }
    return reported.contains(.config) ? nil : (Membership(voters: allNodes.filter { !self[$0].reported.contains(.learner) }), false)
  }
}
