import Raft

/// Tells which of the steps that lower a node's term had an effect in certain terms.
///
/// Such a step does harm only by letting the node vote, lead or change its log in a term that it had already reached.
struct TermSlips {
  /// For each node, the stretches of the run from a fall of its term to such an act.
  private let harmfulStretches: [[ClosedRange<Int32>]]

  init(affecting terms: Set<Int>, _ replay: Replay) {
    harmfulStretches = replay.allNodes.map { Self.stretches(of: $0, affecting: terms, replay) }
  }

  func didHarm(_ step: Findings.Step) -> Bool {
    guard let node = step.node else { return false }
    return harmfulStretches[Int(node)].contains { $0.contains(step.position) }
  }

  private static func stretches(of node: Node, affecting terms: Set<Int>, _ replay: Replay) -> [ClosedRange<Int32>] {
    let history = replay[node]
    var stretches: [ClosedRange<Int32>] = []
    var highestTerm = 0
    var fellAt: Int32?
    for line in history.lines.indices.dropFirst() {
      guard let term = history[line].term else { continue }
      let position = history.lines[line].position
      if term > highestTerm {
        highestTerm = term
        fellAt = nil
      } else if term < highestTerm && fellAt == nil {
        fellAt = position
      }
      guard let start = fellAt, terms.contains(term), acts(node, at: line, replay) else { continue }
      if stretches.last?.lowerBound == start { stretches.removeLast() }
      stretches.append(start...position)
    }
    return stretches
  }

  private static func acts(_ node: Node, at line: Int, _ replay: Replay) -> Bool {
    let current = replay[node].lines[line]
    if current.changedIndex != nil || current.state.role == .leader { return true }
    if case .node? = current.state.vote, current.state.vote != replay[node][line - 1].vote { return true }
    return current.kind == .send && replay.message(node, at: line)?.isGrant == true
  }
}
