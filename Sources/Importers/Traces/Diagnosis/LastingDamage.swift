import Raft

/// Tells the steps whose effect lasts until the end of a test from those that the cluster has got past.
struct LastingDamage {
  private let replay: Replay
  private let lastCommitPosition: Int32
  /// The last leader, whose log the others must come to match.
  private let leader: Node?

  init(_ replay: Replay, _ elections: Elections) {
    self.replay = replay
    lastCommitPosition = replay.findLastCommit()?.position ?? -1
    leader = elections.latest(before: replay.end)?.node
  }

  func includes(_ step: Findings.Step) -> Bool {
    switch step.rule {
    // These are violations only if they last.
    case .lowerNextIndex, .grantVote, .clearVote: return true
    // Nothing repairs these.
    case .appliedValues, .leaderCompleteness: return true
    default: break
    }
    guard let node = step.node else { return false }
    let state = replay.state(of: node, before: replay.end)
    if let entries = step.entries, let isBehind = differsFromLeader(state, upTo: entries.upperBound) { return isBehind }
    return step.position > lastCommitPosition || (step.entries == nil && step.isIn(term: state.term, replay))
  }

  /// Whether a node ends without the leader's entry at an index, or without its last one. Nil if the trace does not show that.
  private func differsFromLeader(_ state: NodeState, upTo limit: Int) -> Bool? {
    guard let leader else { return nil }
    let leaderLog = replay.state(of: leader, before: replay.end).log
    guard let leaderLast = replay.logs.lastIndex(of: leaderLog), state.log.hasKnownEnd else { return nil }
    let index = min(limit, leaderLast)
    if index <= state.log.snapshotIndex { return false }
    let expected = replay.logs.entry(at: index, in: leaderLog) ?? TraceEntry()
    return replay.logs.log(state.log, lacks: expected, at: index)
  }
}
