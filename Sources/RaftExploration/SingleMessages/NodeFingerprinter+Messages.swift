import Raft

extension NodeFingerprinter {
  /// What decides which single messages a node sends, and what becomes of those that arrive; macro steps do not depend on it.
  ///
  /// Left out are clocks, since only a leader's tick is a step, and as many come at once as it takes for a decision; and the window of
  /// what is in flight, which has room for more than there is.
  func combineMessaging(into fingerprint: inout Fingerprint) {
    let replica = replica
    fingerprint.combine(replica.leader.value)
    for column in 0..<nodeCount {
      let vote = replica.campaignVote(of: NodeID(column + 1))
      fingerprint.combine(vote == nil ? 0 : vote == true ? 1 : 2)
      for entry in replica.candidacy?.report(of: NodeID(column + 1))?.entries ?? [] {
        fingerprint.combine(entry.term.value << 32 | entry.index)
        fingerprint.combine(entry.content.node.value << 32 | UInt64(Content.code(of: entry, nodeCount: nodeCount)))
      }
      guard replica.leadership != nil, let progress = replica.tracker.progress[NodeID(column + 1)] else { continue }
      fingerprint.combine(UInt64(progress.state.rawValue) << 1 | (progress.messageAppendFlowPaused ? 1 : 0))
      for number in [progress.match, progress.next, progress.sentCommit, progress.sentFastCommit, progress.pendingSnapshot] {
        fingerprint.combine(number)
      }
    }
  }
}
