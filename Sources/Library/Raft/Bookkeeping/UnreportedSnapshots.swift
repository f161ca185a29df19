/// How long a leader has waited to hear whether its snapshots arrived. It sends such a follower nothing else, so it cannot wait for ever.
struct UnreportedSnapshots: Sendable {
  private struct Wait: Sendable {
    let follower: NodeID
    var ticks: Int = 0
    /// The election timeouts to wait. It doubles each time, because a large snapshot may still be on its way.
    var timeoutsMax: Int = 10
  }

  private var waits: [Wait] = []

  /// Returns the followers for which the leader has now waited long enough.
  mutating func tick(progress: ProgressMap, electionTicks: Int) -> [NodeID] {
    waits.removeAll { progress[$0.follower]?.state ?? .replicate == .replicate }
    var overdue: [NodeID] = []
    for position in progress.indices where progress[at: position].state == .snapshot {
      let follower: NodeID = progress.ids[position]
      if tickWait(for: follower, electionTicks: electionTicks) { overdue.append(follower) }
    }
    return overdue
  }

  mutating func noteReport(about follower: NodeID) { waits.removeAll { $0.follower == follower } }

  /// Counts one tick of the wait for news of a follower's snapshot. Returns true if the wait is over, and then doubles the next one.
  private mutating func tickWait(for follower: NodeID, electionTicks: Int) -> Bool {
    let position: Int = waits.firstIndex { $0.follower == follower } ?? waits.count
    if position == waits.count { waits.append(Wait(follower: follower)) }
    waits[position].ticks += 1
    guard waits[position].ticks / electionTicks >= waits[position].timeoutsMax else { return false }
    waits[position].ticks = 0
    waits[position].timeoutsMax *= 2
    return true
  }
}
