import Raft
import RaftSimulation

/// When a question is answered. The same is asked of the state at hand and of the states that a search tries, so that what is offered as enough is.
extension WhyNot.Subject {
  /// Whether it has happened.
  func hasHappened(in cluster: Cluster) -> Bool {
    switch self {
    case .commit(let index, let content):
      return cluster.commits[index].map { content == nil || $0.entry.content == content } ?? false
    case .elect(let node): return cluster.running(node)?.replica.role == .leader
    case .fastTrack:
      return cluster.settings.fastPath
        && cluster.actingLeader.flatMap { cluster.running($0) }.map { $0.fastStatus.closure == nil } ?? false
    case .read(let number): return cluster.readAnswers.contains { $0.request.number == number }
    case .lag(let node): return cluster.hasCaughtUp(node)
    }
  }

  /// What it comes to in a state in which it has happened: `2 = x commits on the fast track`.
  func outcome(in end: Cluster) -> String {
    switch self {
    case .commit(let index, _):
      return end.commits[index].map { "\(index) = \($0.tag) commits\(Explainer(end).onTrack($0.track))" } ?? ""
    case .elect(let node):
      return "\(nodeName(node)) is elected"
    case .fastTrack: return "the fast track opens"
    case .read(let number):
      guard let answer = end.readAnswers.last(where: { $0.request.number == number }) else { return "" }
      return "\(nodeName(answer.request.node)) reads \(answer.value.map { "‘\($0)’" } ?? "that ‘\(answer.request.key)’ has no value")"
    case .lag(let node):
      guard let leader = end.actingLeader, leader != node, let last = end.running(leader)?.replica.log.lastIndex else {
        return "\(nodeName(node)) leads, and the others follow its log"
      }
      return "\(nodeName(node)) has all of \(nodeName(leader))'s log, up to \(last)"
    }
  }
}

extension WhyNot {
  /// The messages and writes that were found to help.
  var helpful: [Step] { ways.flatMap(\.steps).filter { !$0.isEverything } }
}

extension Cluster {
  /// Whether a node has all of the leader's log, knows as much of it to be committed as the leader, and has applied that; and whether the leader knows
  /// that it has the log.
  fileprivate func hasCaughtUp(_ id: NodeID) -> Bool {
    guard let leader = actingLeader, let log = running(leader)?.replica.log else { return false }
    if id == leader { return true }
    guard let follower = node(id), let own = follower.raft?.replica.log, own.lastIndex >= log.lastIndex else { return false }
    return running(leader)?.replica.tracker.progress[id]?.match == log.lastIndex && own.frontier >= log.frontier
      && follower.application.appliedIndex >= log.frontier
  }
}
