import Raft
import Runs
import Simulation

/// What a "why not" question waits for.
package enum GoalSubject: Hashable, Sendable {
  /// The index commits with the given content ID, or with any value if `content` is nil.
  case commit(index: LogIndex, content: ContentID?)
  case elect(NodeID)
  /// The fast track opens.
  case fastTrack
  /// The read with this number is answered.
  case read(Int)
  /// A node catches up with the leader.
  case lag(NodeID)
}

/// The condition that a "why not" question asks about. It is tested against the current state and against every state that a search
/// explores.
struct Goal: Hashable, Sendable {
  var subject: GoalSubject
  /// For a question about a commit, the entry that is expected to commit. Nil if any value will do.
  var expected: Entry?
  /// The position of a write's record, if the question is about that write. It may then commit at any index.
  var write: Int?

  /// Returns whether the "why not" question has been resolved. A question about a commit is resolved even if the value committed at its
  /// index differs from `expected`.
  func isDecided(in cluster: Cluster) -> Bool {
    if let record = record(in: cluster) { return record.commit != nil || record.loss != nil }
    switch subject {
    case .commit(let index, let content): return cluster.commits[index].map { content == nil || $0.entry.content == content } ?? false
    case .elect(let node): return cluster.running(node)?.role == .leader
    case .fastTrack:
      return cluster.settings.fastPath && cluster.actingLeader.flatMap(cluster.running).map { $0.fastStatus.closedReason == nil } == true
    case .read(let number): return cluster.readAnswers.contains { $0.request.number == number }
    case .lag(let id):
      guard let leader = cluster.actingLeader, let log = cluster.replica(of: leader)?.log else { return false }
      guard id != leader, let node = cluster.node(id) else { return id == leader }
      return node.isAlive && node.lastLogIndex >= log.lastIndex && cluster.progress(of: id, at: leader)?.match == log.lastIndex
        && min(node.knownCommit, node.application.appliedIndex) >= log.knownCommit
    }
  }

  func isReached(in cluster: Cluster) -> Bool { isDecided(in: cluster) && !isReplaced(in: cluster) }

  func record(in cluster: Cluster) -> RequestRecord? { write.map { cluster.requestHistory.records[$0] } }

  func isReplaced(in cluster: Cluster) -> Bool {
    if let record = record(in: cluster) { return record.commit == nil }
    guard case .commit(let index, _) = subject, let expected, let record = cluster.commits[index] else { return false }
    return record.entry.data != expected.data
  }
}
