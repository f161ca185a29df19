import Raft
import Simulation

/// Reads the English of a blocker, keeps that blocker in place on a copy of the cluster, and delivers everything else.
struct BlockerExperiment {
  enum Kind: String, CaseIterable {
    case fault, leader, timer, entry
  }

  let reason: String
  let fate: JournalCount.Fate
  let cluster: Cluster

  /// Nil if the request only waits for what is under way.
  var kind: Kind? {
    if reason.contains(/in flight|a slow link|disk write/) { return nil }
    if reason.contains(/there is no leader|waits for a new leader|waits for an election|no other node leads/) { return .leader }
    if reason.contains(/timer|heartbeat round|more votes|has not retried|not on its way/) { return .timer }
    if reason.contains(/no-op to commit|waits for index|outcome at index|has not heard of that|transferring|holds it until/) {
      return .entry
    }
    // Whatever else is named must last until somebody intervenes.
    return .fault
  }

  /// Whether the request gets to its commit, or from there to its answer, although the blocker stays.
  var isRefuted: Bool {
    guard let kind else { return false }
    var future = Future(cluster)
    var ticksLeft = kind == .timer ? 0 : 4 * cluster.settings.electionTicks
    let hasLifted = lifting
    let deniesElection = reason.contains("no leader can be elected")
    while !hasLifted(future.cluster) {
      if hasFinished(in: future) { return true }
      if deniesElection && future.cluster.leaderTermLast > cluster.leaderTermLast { return true }
      var input = future.cluster.nextStepInput
      if input == .tick(nil) { ticksLeft -= 1 }
      if ticksLeft < 0 { return false }
      if kind == .leader, case .deliver(let number) = input, future.cluster.network.message(number)?.message.kind == .voteResponse {
        input = .drop(number)
      }
      let holdsTimers = kind == .leader && !deniesElection && input == .tick(nil)
      future.apply(holdsTimers ? ticksWithoutSoleVoters(in: future.cluster) : [input])
    }
    return false
  }

  /// A sole voter needs no vote that could be dropped, so only a stopped clock keeps it from being elected.
  private func ticksWithoutSoleVoters(in state: Cluster) -> [Input] {
    let running = state.nodes.filter(\.isAlive)
    let others = running.filter { $0.confState.voters != [$0.id] || $0.raft?.role == .leader }
    return others.count == running.count ? [.tick(nil)] : others.map { .tick($0.id) }
  }

  private func hasFinished(in future: Future) -> Bool {
    guard let write = fate.write, fate.commit == nil else { return future.isAnswered(fate) }
    return future.index(of: write) != nil
  }

  /// The end of a blocker that no experiment can keep, because the protocol itself ends it.
  private var lifting: (Cluster) -> Bool {
    let index = reason.firstMatch(of: /index (\d+)/).flatMap { UInt64($0.1) }.map { LogIndex($0) } ?? 0
    if reason.contains("has not heard of that") { return { $0.running(fate.request.node)?.knownCommit ?? 0 >= index } }
    if reason.contains(/waits for index|outcome at index/) { return { $0.commits.lastIndex >= index } }
    if reason.contains("no-op to commit") { return { $0.commits.records.contains { $0.entry.term >= cluster.leaderTermLast } } }
    if reason.contains("transferring") { return { $0.nodes.allSatisfy { $0.raft?.replica.transferee ?? noNode == noNode } } }
    if reason.contains("holds it until") { return { $0.nodes.allSatisfy { $0.heldEntries.isEmpty } } }
    if reason.contains(/later term|left the term|stale leader/) { return hasSteppedDown }
    return { _ in false }
  }

  private func hasSteppedDown(in state: Cluster) -> Bool {
    cluster.nodes.contains { $0.raft?.role == .leader && state.running($0.id)?.role != .leader }
  }
}
