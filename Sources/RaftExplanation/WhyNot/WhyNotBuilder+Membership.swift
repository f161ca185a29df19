import Raft
import RaftSimulation

/// Changes of the membership that stand in a leader's log and have not taken effect there.
extension WhyNotBuilder {
  /// The first change that waits at a leader before an index.
  func waitingChange(at leader: NodeID, before index: LogIndex = .max) -> Entry? {
    guard let log = cluster.running(leader)?.replica.log else { return nil }
    let last = min(log.lastIndex, index - 1)
    return log.applied >= last ? nil : (log.applied + 1...last).lazy.compactMap(log.entry).first(where: \.kind.isConfChange)
  }

  /// The node whose log counts: the leader, or, while nobody leads, one that is up and has the newest log.
  var authority: NodeID? {
    if let leader = cluster.actingLeader { return leader }
    let logs = cluster.nodes.compactMap { $0.raft?.replica }
    return logs.max { !$0.log.lastPosition.isUpToDate(with: $1.log.lastPosition) }?.id
  }

  /// Whether a node is no member for the one whose log counts, and nothing that waits makes it one.
  func isRemoved(_ id: NodeID) -> Bool {
    authority.flatMap(cluster.node)?.raft?.replica.tracker.progress[id] == nil && !isNamedInChange(id)
  }

  /// For a node that is no voter in its own configuration, and so cannot be elected.
  func stranger(_ answer: WhyNot, _ id: NodeID, _ replica: Replica) -> WhyNot {
    var (answer, name) = (answer, nodeName(id))
    // Who has applied less does not know better.
    let others = cluster.nodes.compactMap { $0.raft?.replica }.filter { $0.id != id && $0.log.applied > replica.log.applied }
    if let namer = others.first(where: { $0.tracker.config.voters.contains(id) }) {
      answer.headline = "\(name) is a voter for \(nodeName(namer.id)), but has not applied that change yet, and starts no election before"
      answer.rule = .oneChange
    } else if let admission = admission(of: id) {
      answer.headline =
        "\(name) is still \(replica.isLearner ? "a learner" : "no member"), and only voters can be elected: \(admission). Once it has applied "
        + "that, it can campaign"
      answer.rule = .oneChange
      if let leader = cluster.leader, let hold = applicationHold(of: leader) {
        answer.obstacles.append(WhyNot.Obstacle(node: leader, text: hold))
      }
    } else {
      answer.headline =
        "\(name) is \(replica.isLearner ? "a learner" : "no member"), and only voters can be elected (add \(id) makes it one)"
      answer.rule = replica.isLearner ? .learners : .majority
      answer.isOutOfQuestion = !isNamedInChange(id)
      if answer.isOutOfQuestion { return answer }
    }
    addWays(to: &answer, from: cluster)
    return answer
  }

  /// Whether a change of the membership that names a node waits somewhere: in a log, in a slot or in a message.
  private func isNamedInChange(_ id: NodeID) -> Bool {
    let held = cluster.nodes.flatMap { node in
      node.logEntries(from: (node.raft?.replica.log.applied ?? 0) + 1) + (node.raft?.replica.slots.entries ?? node.disk.slots)
    }
    let entries = held + cluster.network.messages.flatMap(\.message.entries)
    return entries.contains { entry in (try? entry.confChange())?.asV2.changes.contains { $0.node == id } == true }
  }

  /// The change that makes a node a member or a voter, and what it waits for: `+S4 stands at 2, and is not committed yet`. Nil where none waits.
  func admission(of id: NodeID) -> String? {
    guard let leader = authority, let change = waitingChange(at: leader), let after = membership(after: change, at: leader),
      let now = cluster.running(leader)?.replica.tracker.config,
      after.voters.contains(id) && !now.voters.contains(id) || after.learners.contains(id) && !now.learners.contains(id)
    else { return nil }
    let isCommitted = cluster.running(leader).map { $0.replica.log.committed >= change.index } == true
    return
      "\(EntryValue(change).quoted) stands at \(change.index), and \(isCommitted ? "\(nodeName(leader)) has not applied it yet" : "is not committed yet")"
  }

  /// That a change which waits at the leader makes a node no member any more; nil where none does.
  func departure(of id: NodeID) -> String? {
    guard let leader = cluster.actingLeader, let change = waitingChange(at: leader), let after = membership(after: change, at: leader),
      !after.voters.contains(id), !after.learners.contains(id)
    else { return nil }
    return "once \(EntryValue(change).quoted) at \(change.index) has taken effect, it is no member, and is sent nothing more"
  }

  /// What it takes to commit an index once a change before it has taken effect; nil where that changes nothing.
  func shareAfterChange(before index: LogIndex, _ leader: NodeID, _ replica: Replica) -> String? {
    guard let change = waitingChange(at: leader, before: index), let after = membership(after: change, at: leader),
      after.voters != replica.tracker.config.voters
    else { return nil }
    let shares = commitHalves(of: after.voters).map { half in
      "\(replica.decisionQuorum(voters: half.voters.count)) of \(half.voters.count)\(half.name)"
    }
    return "once \(EntryValue(change).quoted) at \(change.index) has taken effect, it takes \(Explainer.list(shares))"
  }

  /// The membership to which a change leads; the core applies it.
  private func membership(after change: Entry, at leader: NodeID) -> TrackerConfig? {
    guard var raft = cluster.running(leader)?.raw, let change = try? change.confChange() else { return nil }
    return (try? raft.applyConfChange(change)).map { _ in raft.replica.tracker.config }
  }
}
