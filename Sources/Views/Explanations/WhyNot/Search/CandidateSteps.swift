import Raft
import Simulation

/// Selects the steps that a search should try: completing queued writes, and delivering messages that go to `receiver` or trigger a reply
/// to it.
struct CandidateSteps {
  let cluster: Cluster
  /// The leader or candidate that is collecting replies.
  let receiver: NodeID
  /// The kinds of message that advance the goal as soon as they reach `receiver`.
  let direct: [MessageKind]
  /// The kinds of message that advance the goal indirectly, by triggering a reply to `receiver`.
  var answered: [MessageKind] = []
  /// Whether each step also delivers all the messages that it triggers, recursively. Pre-votes need this, because winning a pre-vote only
  /// starts the real election.
  var includesCascade: Bool = false

  /// Returns the steps in delivery order. `effect` measures progress toward the goal, and steps that don't change it are left out.
  func steps(effect: (Cluster) -> [UInt64]) -> [WhyNot.Step] {
    if cluster.isTooBusyToSearch { return [] }
    // An append might have no effect until the previous append has arrived. So each step is tried both in the current state and in
    // `later[peer]`, which is the cluster's state after all earlier steps that involve the same peer.
    var later: [NodeID: Cluster] = [:]
    return writeSteps(effect)
      + cluster.network.messages.compactMap(step).compactMap { step in
        let peer: NodeID = step.peer(of: receiver)
        var state: Cluster = later[peer] ?? cluster
        if later[peer] == nil { state.flushDisk(of: peer) }
        let helpful: Cluster? = [cluster, state].first { start in
          var next: Cluster = start
          return next.complete(step) && effect(next) != effect(start)
        }
        state.complete(step)
        later[peer] = state
        return helpful.map { countingWrites(of: step, on: $0) }
      }
  }

  /// Returns the steps that advance the leader's commit index, its applied index or a follower's match index.
  static func replication(in cluster: Cluster, at leader: NodeID) -> [WhyNot.Step] {
    CandidateSteps(cluster: cluster, receiver: leader, direct: [.appendResponse], answered: [.append]).steps { state in
      guard let replica = state.replica(of: leader), replica.role == .leader else { return [] }
      return [replica.log.committed, replica.log.applied] + replica.tracker.voterNodes.map { replica.tracker.progress[$0]?.match ?? 0 }
    }
  }

  private func countingWrites(of step: WhyNot.Step, on state: Cluster) -> WhyNot.Step {
    guard state.settings.hasSlowDisks, step.answerTo != nil, let message = step.message,
      step.kind?.asksForVote == true || !state.hasWaitingWrites(step.link.to)
    else { return step }
    var step: WhyNot.Step = step
    step.receiverWriteCount = state.applying([.deliver(message)]).node(step.link.to)?.waitingWrites.count ?? 0
    return step
  }

  /// Returns the disk-write steps that make progress toward the goal. Each step completes the first n writes in one node's queue. A step is
  /// included only if its nth write changes the value that `effect` returns.
  private func writeSteps(_ effect: (Cluster) -> [UInt64]) -> [WhyNot.Step] {
    cluster.nodes.filter { $0.isWriting }.flatMap { node -> [WhyNot.Step] in
      let link = Link(from: node.id, to: receiver)
      if node.id != receiver, cluster.network.isCut(link) { return [] }
      var before: [UInt64] = effect(cluster)
      return (1...node.waitingWrites.count).compactMap { count in
        let step = WhyNot.Step(
          link: link, answerTo: node.id == receiver ? nil : receiver, writeCount: count, write: count == 1 ? node.news(inWrite: 0) : nil)
        var next: Cluster = cluster
        guard next.complete(step) else { return nil }
        defer { before = effect(next) }
        return effect(next) == before ? nil : step
      }
    }
  }

  private func step(_ item: InFlightMessage) -> WhyNot.Step? {
    let isDirect: Bool = item.message.to == receiver
    guard cluster.network.linkStatus(of: item) == .inFlight, (isDirect ? direct : answered).contains(item.message.kind) else { return nil }
    if includesCascade || isDirect {
      return WhyNot.Step(message: item.number, kind: item.message.kind, link: item.link, includesCascade: includesCascade)
    }
    if cluster.network.isCut(Link(from: item.message.to, to: receiver)) { return nil }
    return WhyNot.Step(message: item.number, kind: item.message.kind, link: item.link, answerTo: receiver)
  }

  /// Returns one step for each deliverable message and one for each node that has queued writes. Each step also delivers all the messages
  /// that are sent as a result. Steps that cannot affect `destination` are left out.
  static func followed(in cluster: Cluster, to destination: NodeID?) -> [WhyNot.Step] {
    var sources: [NodeID] = destination.map { [$0] } ?? cluster.nodes.map { $0.id }
    while let next = cluster.nodes.map({ $0.id }).first(where: { node in
      !sources.contains(node) && sources.contains { cluster.maySend(on: Link(from: node, to: $0)) }
    }) {
      sources.append(next)
    }
    let writes: [WhyNot.Step] = cluster.nodes.filter { $0.isWriting && sources.contains($0.id) }.map { node in
      WhyNot.Step(
        link: Link(from: node.id, to: node.id), writeCount: node.waitingWrites.count, includesCascade: true,
        write: node.waitingWrites.count == 1 ? node.news(inWrite: 0) : nil)
    }
    return writes
      + cluster.network.messages.filter { cluster.network.linkStatus(of: $0) == .inFlight && sources.contains($0.message.to) }.map {
        WhyNot.Step(message: $0.number, kind: $0.message.kind, link: $0.link, includesCascade: true)
      }
  }
}

extension Cluster {
  /// Whether messages may be sent on the link. The link must not be cut. In addition, one of its two nodes must know of the other (see
  /// `mayKnow`), or a message between them must already be in the network.
  fileprivate func maySend(on link: Link) -> Bool {
    !network.isCut(link)
      && (node(link.from)?.mayKnow(link.to) == true || node(link.to)?.mayKnow(link.from) == true
        || network.messages.contains { $0.link.joins(link.from, link.to) })
  }
}

extension SimulatedNode {
  /// Returns whether `other` is in this node's configuration or in one of this node's unapplied membership changes. Always returns false
  /// if this node is down, or is a non-member with no known leader, because such a node sends no messages.
  fileprivate func mayKnow(_ other: NodeID) -> Bool {
    guard let replica = raft?.replica, replica.leader != noNode || replica.tracker.progress[id] != nil else { return false }
    return replica.tracker.progress[other] != nil || logEntries(from: replica.log.applied + 1).contains { $0.changesMembership(of: other) }
  }
}

extension WhyNot.Step {
  func peer(of receiver: NodeID) -> NodeID { link.to == receiver ? link.from : link.to }

  /// Whether the step leads to a reply from the node to the receiver.
  func producesReply(from node: NodeID, to receiver: NodeID) -> Bool {
    if isEverything { return false }
    if message == nil { return link.from == node }
    if includesCascade { return link.joins(node, receiver) }
    return link.to == receiver ? link.from == node : answerTo == receiver && link.to == node
  }

  /// Whether both steps complete writes of the same node.
  func isWrite(onSameDiskAs other: WhyNot.Step) -> Bool { writeCount > 0 && other.writeCount > 0 && link.from == other.link.from }
}
