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
    var (floor, revealed): ((term: Int, line: Int), (term: Int, line: Int)) = ((0, 0), (0, 0))
    for line in history.lines.indices.dropFirst() {
      let (state, before): (NodeState, NodeState) = (history[line], history[line - 1])
      if state.incarnation != before.incarnation { floor = revealed }
      guard let term = state.term else { continue }
      if term < floor.term && term != before.term && replay.holds(node, after: line, { $0.term ?? .max < floor.term }) {
        findings.add(.termsIncrease, at: history.lines[line].position, node: node) {
          let restart: String = history[floor.line].incarnation == state.incarnation ? "" : " after a restart"
          return "\(replay.subject(node)) went back to term \(term)\(restart), although it had reached term \(floor.term) "
            + "(\(replay.place(history.lines[floor.line].position)))."
        }
      }
      if term > floor.term && (history.lines[line].isOutput || !history.reported.contains(.send)) { floor = (term, line) }
      guard history.lines[line].kind == .send, let message = replay.message(node, at: line) else { continue }
      // A pre-vote message does not reveal the sender's term. Any other message reveals only the term that it carries, which can be older
      // than the node's current term if writes are asynchronous.
      let isSilent: Bool =
        message.kind == .preVote || message.kind == .preVoteResponse || (message.kind == nil && message.details.term == nil)
      let shown: Int = isSilent || !history.isHeard(at: line) ? 0 : min(term, message.details.term ?? term)
      if shown > revealed.term { revealed = (shown, line) }
    }
  }
}
