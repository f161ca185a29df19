import Raft

/// Checks that terms never decrease.
struct TermCheck {
  let replay: Replay

  func run(_ findings: inout Findings) {
    for node in replay.allNodes { checkTerms(of: node, &findings) }
  }

  private func checkTerms(of node: Node, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    // `floor` is the lowest term that the node may legally be in. A restart may lose a term that the node never sent to anyone, so it
    // lowers `floor` to `revealed`, the highest term in a message that may have reached another node.
    var floor = (term: 0, line: 0)
    var revealed = floor
    for line in history.lines.indices.dropFirst() {
      let state = history[line]
      let before = history[line - 1]
      if state.incarnation != before.incarnation { floor = revealed }
      guard let term = state.term else { continue }
      if term < floor.term && term != before.term && replay.holds(node, after: line, { $0.term.isBelow(floor.term) }) {
        findings.add(.termsIncrease, at: history.lines[line].position, node: node) {
          let hasRestarted = history[floor.line].incarnation != state.incarnation
          let restart = hasRestarted ? " after a restart" : ""
          let remark = hasRestarted ? " It failed to save its term, or to load it." : ""
          return "\(replay.subject(node)) went back to term \(term)\(restart), although it had reached term \(floor.term) "
            + "(\(replay.place(history.lines[floor.line].position))).\(remark)"
        }
      }
      if term > floor.term && (history.lines[line].isOutput || !history.reported.contains(.send)) { floor = (term, line) }
      if let shown = termRevealed(by: node, at: line), shown > revealed.term { revealed = (shown, line) }
    }
  }

  /// The term that other nodes may learn from the message sent at this line. With asynchronous writes, it can be older than the node's.
  private func termRevealed(by node: Node, at line: Int) -> Int? {
    let history = replay[node]
    guard history.lines[line].kind == .send, history.isHeard(at: line), let ownTerm = history[line].term else { return nil }
    guard let message = replay.message(node, at: line), !message.isPreVote else { return nil }
    if let stated = message.details.term { return min(stated, ownTerm) }
    return message.kind == nil ? nil : ownTerm
  }
}
