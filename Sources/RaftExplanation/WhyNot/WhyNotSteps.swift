import Raft
import RaftSimulation

/// What could help a receiver to reach something: writes that wait for slow disks, messages in flight to it, and those to others whose answers to
/// it could.
struct WhyNotSteps {
  let cluster: Cluster
  /// The leader or candidate whose counting matters.
  let receiver: NodeID
  /// Kinds that help when they reach the receiver.
  let direct: [MessageKind]
  /// Kinds that help by the answer to the receiver.
  let answered: [MessageKind]
  /// Whether a step goes on until all that follows from it has happened: a promise of a vote is only the beginning.
  var isFollowed = false

  /// The steps in the order of delivery, without those that change nothing in what `effect` measures.
  func steps(effect: (Cluster) -> [UInt64]) -> [WhyNot.Step] {
    if cluster.isTooBusyToSearch { return [] }
    // The state after all earlier steps that concern the same other node: an append, say, helps only when the one before it has arrived.
    var later: [NodeID: Cluster] = [:]
    return writeSteps(effect)
      + cluster.network.messages.compactMap(step).compactMap { step in
        let peer = step.peer(of: receiver)
        var state = later[peer] ?? cluster
        if later[peer] == nil { state.write(at: peer) }
        let named = [cluster, state].first { helps(step, on: $0, effect) }.map { naming(step, on: $0) }
        state.carryOut(step)
        later[peer] = state
        return named
      }
  }

  /// A step that names what its receiver's slow disk has to write before the answer leaves: `17 MsgVote S2>S3, persist 3 and its answer to S2`.
  private func naming(_ step: WhyNot.Step, on state: Cluster) -> WhyNot.Step {
    guard state.settings.hasSlowDisks, let answerTo = step.answerTo, let message = step.message, let kind = step.kind else { return step }
    let node = step.link.to
    if !kind.asksForVote && state.hasWaitingWrites(node) { return step }
    var next = state
    next.apply(.deliver(message))
    guard let count = next.node(node)?.waitingWrites.count, count > 0 else { return step }
    var step = step
    step.text = "\(message) \(kind) \(step.link), \(times("persist \(node)", count)) and its answer to \(nodeName(answerTo))"
    return step
  }

  private func helps(_ step: WhyNot.Step, on state: Cluster, _ effect: (Cluster) -> [UInt64]) -> Bool {
    var next = state
    return next.carryOut(step) && effect(next) != effect(state)
  }

  /// The writes that wait at nodes: they count at the receiver itself, or let what they promise leave for it. Each step is the first so many of
  /// them; those counts are left out whose last write changes nothing in what `effect` measures.
  private func writeSteps(_ effect: (Cluster) -> [UInt64]) -> [WhyNot.Step] {
    cluster.nodes.filter(\.isWriting).flatMap { node -> [WhyNot.Step] in
      if node.id != receiver, cluster.network.isCut(Link(from: node.id, to: receiver)) { return [] }
      var before = effect(cluster)
      return (1...node.waitingWrites.count).compactMap { count in
        let step = writeStep(node, count)
        var next = cluster
        guard next.carryOut(step) else { return nil }
        defer { before = effect(next) }
        return effect(next) == before ? nil : step
      }
    }
  }

  /// `S2's disk writes 2 ‘a’ (persist 2)`
  private static func words(forWriting count: Int, at node: SimulatedNode, in cluster: Cluster) -> String {
    let several = "its \(count < node.waitingWrites.count ? "first " : "")\(count) writes"
    let what = count == 1 ? Explainer(cluster).words(for: node.news(inWrite: 0)) : several
    return "\(nodeName(node.id))'s disk writes \(what) (\(times("persist \(node.id)", count)))"
  }

  private func writeStep(_ node: SimulatedNode, _ count: Int) -> WhyNot.Step {
    let text = Self.words(forWriting: count, at: node, in: cluster)
    let link = Link(from: node.id, to: receiver)
    if node.id == receiver { return WhyNot.Step(link: link, writeCount: count, text: text) }
    return WhyNot.Step(
      link: link, answerTo: receiver, writeCount: count, text: "\(text) and its answer to \(nodeName(receiver))")
  }

  private func step(_ item: InFlightMessage) -> WhyNot.Step? {
    guard cluster.network.passage(of: item) == .inFlight else { return nil }
    let name = "\(item.number) \(item.message.kind) \(item.link)"
    if isFollowed {
      guard (item.message.to == receiver ? direct : answered).contains(item.message.kind) else { return nil }
      return WhyNot.Step(
        message: item.number, kind: item.message.kind, link: item.link, isFollowed: true, text: name + Self.followedWords)
    }
    if item.message.to == receiver {
      guard direct.contains(item.message.kind) else { return nil }
      return WhyNot.Step(message: item.number, kind: item.message.kind, link: item.link, text: name)
    }
    guard answered.contains(item.message.kind), cluster.node(item.message.to)?.isAlive == true,
      !cluster.network.isCut(Link(from: item.message.to, to: receiver))
    else { return nil }
    return WhyNot.Step(
      message: item.number, kind: item.message.kind, link: item.link, answerTo: receiver,
      text: "\(name) and its answer to \(nodeName(receiver))")
  }
}

extension WhyNotSteps {
  /// Everything that is on its way to anybody or waits for a disk, each with all that follows from it. With a place only what could matter there.
  static func followed(in cluster: Cluster, to place: NodeID?) -> [WhyNot.Step] {
    let sources = place.map { Self.sources(of: $0, in: cluster) } ?? cluster.nodes.map(\.id)
    let writes = cluster.nodes.filter { $0.isWriting && sources.contains($0.id) }.map { node in
      WhyNot.Step(
        link: Link(from: node.id, to: node.id), writeCount: node.waitingWrites.count, isFollowed: true,
        text: words(forWriting: node.waitingWrites.count, at: node, in: cluster) + followedWords)
    }
    let messages = cluster.network.messages.filter { cluster.network.passage(of: $0) == .inFlight && sources.contains($0.message.to) }
    return writes
      + messages.map { item in
        WhyNot.Step(
          message: item.number, kind: item.message.kind, link: item.link, isFollowed: true,
          text: "\(item.number) \(item.message.kind) \(item.link)\(followedWords)")
      }
  }

  /// A node and everybody whose messages can reach it over links that are not cut, directly or by others.
  private static func sources(of place: NodeID, in cluster: Cluster) -> [NodeID] {
    var sources = [place]
    var position = 0
    while position < sources.count {
      let receiver = sources[position]
      position += 1
      for node in cluster.nodes.map(\.id) where !sources.contains(node) && cluster.maySend(on: Link(from: node, to: receiver)) {
        sources.append(node)
      }
    }
    return sources
  }

  private static let followedWords = " with what follows from it"
}

extension Cluster {
  /// Whether a message may ever arrive on a link as it is: it is not cut, and one of both nodes knows of the other or has been written to.
  fileprivate func maySend(on link: Link) -> Bool {
    if network.isCut(link) { return false }
    let (sender, receiver) = (node(link.from), node(link.to))
    return sender?.mayKnow(link.to) == true || receiver?.mayKnow(link.from) == true
      || network.messages.contains { $0.link.joins(link.from, link.to) }
  }
}

extension SimulatedNode {
  /// Whether another node is a member for this one, or may become one by what stands in its log. Who is down, or no member and
  /// without a leader, writes to nobody.
  fileprivate func mayKnow(_ other: NodeID) -> Bool {
    guard let replica = raft?.replica, replica.leader != noNode || replica.tracker.progress[id] != nil else { return false }
    if replica.tracker.progress[other] != nil { return true }
    return logEntries(from: replica.log.applied + 1).contains { entry in
      (try? entry.confChange())?.asV2.changes.contains { $0.node == other } == true
    }
  }
}

extension WhyNot.Step {
  /// The node at the other end of what matters to the receiver.
  func peer(of receiver: NodeID) -> NodeID { link.to == receiver ? link.from : link.to }

  /// Whether the step brings the receiver a word of the node.
  func speaks(for node: NodeID, to receiver: NodeID) -> Bool {
    if isEverything { return false }
    if message == nil { return link.from == node }
    if isFollowed { return link.joins(node, receiver) }
    return link.to == receiver ? link.from == node : answerTo == receiver && link.to == node
  }
}
