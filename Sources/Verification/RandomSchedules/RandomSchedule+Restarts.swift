import Raft
import Simulation

/// Crash and restart patterns. A crashed node loses its unpersisted state, but other nodes still receive and answer the messages that it
/// sent before the crash.
extension RandomSchedule {
  /// Makes a node campaign, crash, restart and campaign again while responses to its first campaign are in flight. This detects a node that
  /// sends a message before persisting the state that the message depends on (rule R18). Two variations are chosen at random: the leader
  /// may first commit an entry that the node has not persisted, and the node may win its first campaign.
  mutating func campaignAcrossRestart() -> Input? {
    guard let node = forgetful() else { return nil }
    if happens(.isCommittedBeside, 500), let leader = cluster.leader, leader != node { commitWhileUnpersisted(node, leader) }
    add(.campaign(node))
    if happens(.isFirstCampaignDurable, 300) { persistAll(of: node) }
    exchange(.vote) { $0.from == node }
    if happens(.isElectedBeforeRestart, 400) {
      exchange(.voteResponse) { $0.to == node }
      leadBriefly(node)
    }
    for input in [Input.crash(node, .now), .restart(node), .campaign(node)] { add(input) }
    if happens(.isSecondCampaignDurable, 800) { persistAll(of: node) }
    if happens(.isFirstCampaignAnswered, 700) { exchange(.voteResponse) { $0.to == node } }
    exchange(.vote) { $0.from == node }
    persistAll(of: node)
    exchange(.voteResponse) { $0.to == node }
    leadBriefly(node)
    return failure == nil && isAlive(node) ? .tick(node) : nil
  }

  /// Exercises rules R7, L1 and L5 with an isolated leader. A follower makes a proposal that reaches no other node. That follower then
  /// becomes the leader, is isolated, and accepts more proposals until another leader is elected. As a result, another value takes the
  /// first proposal's index, and a long suffix of the old leader's log is truncated and kept as self-approved entries.
  mutating func isolatedLeader() -> Input? {
    let followers = cluster.nodes.filter { $0.isAlive && $0.id != cluster.leader }
    guard followers.count > 1 else { return nil }
    let node = any(followers, .isolatedNode).id
    let successor = any(followers.filter { $0.id != node }, .successor).id
    add(.propose(node: node, value: nextValue()))
    dropAllMessages(from: node)
    elect(node)
    let links = cluster.nodes.filter { $0.id != node }.flatMap { Link.both(node, $0.id) }.filter { !cluster.network.isCut($0) }
    if !links.isEmpty { add(.cut(links.sorted())) }
    for _ in 0...drawn(.isolatedProposalCount, below: 8) { add(.propose(node: node, value: nextValue())) }
    elect(successor)
    leadBriefly(successor)
    exchange(.appendResponse) { $0.to == successor }
    if !links.isEmpty { add(.reconnect(links.sorted())) }
    return failure == nil ? .tick(nil) : nil
  }

  /// Starts a campaign and delivers most of its requests and responses.
  private mutating func elect(_ node: NodeID) {
    add(.campaign(node))
    for kinds in [(MessageKind.preVote, MessageKind.preVoteResponse), (.vote, .voteResponse)] {
      persistAll(of: node)
      exchange(kinds.0) { $0.from == node }
      persistAll(of: node)
      exchange(kinds.1) { $0.to == node }
    }
  }

  /// Drops all in-flight messages from a node.
  private mutating func dropAllMessages(from node: NodeID) {
    for item in cluster.network.messages where item.message.from == node { add(.drop(item.number)) }
  }

  /// Picks a live non-leader, preferring one with queued writes that a crash would lose.
  private func forgetful() -> NodeID? {
    let live = cluster.nodes.filter { $0.isAlive && $0.id != cluster.leader }
    let forgetful = live.filter { !$0.waitingWrites.isEmpty }
    let choice = forgetful.isEmpty || happens(.hasForgetfulNode, 300) ? live : forgetful
    return choice.isEmpty ? nil : any(choice, .forgetfulNode).id
  }

  /// Makes the leader commit an entry that `node` has received but not yet persisted.
  private mutating func commitWhileUnpersisted(_ node: NodeID, _ leader: NodeID) {
    persistAll(of: leader)
    add(.propose(node: leader, value: nextValue()))
    exchange(.append, sparing: node) { $0.from == leader }
    persistAll(of: leader)
    exchange(.appendResponse) { $0.to == leader && $0.from != node }
  }

  /// If the node is the leader, proposes a value and delivers its append messages to a random subset of the followers.
  private mutating func leadBriefly(_ node: NodeID) {
    guard failure == nil, let replica = cluster.running(node)?.replica, replica.role == .leader else { return }
    add(.propose(node: node, value: nextValue()))
    exchange(.append) { $0.from == node }
  }

  /// Crashes a node that sent a vote, vote request or acknowledgement in the last event. In most cases the node is then restarted
  /// immediately.
  mutating func crashAfterPromise() -> Input? {
    let event = cluster.eventCount
    let promises = cluster.network.messages.filter { $0.sentByEvent == event && $0.message.kind.isPromise && isAlive($0.message.from) }
    guard !promises.isEmpty else { return nil }
    let node = any(promises, .promise).message.from
    coverage[.crashAfterPromise] += 1
    guard happens(.isRestartedAfterPromise, 700) else { return .crash(node, .now) }
    add(.crash(node, .now))
    return failure == nil ? .restart(node) : nil
  }

  /// Delivers the in-flight messages of the given kind that satisfy `matches`, each with a probability of 80%. After each delivery,
  /// completes the receiver's disk writes, unless the receiver is the node `spared`.
  mutating func exchange(_ kind: MessageKind, sparing spared: NodeID = noNode, where matches: (Message) -> Bool) {
    for item in cluster.network.messages where item.message.kind == kind && matches(item.message) {
      guard failure == nil, cluster.network.status(of: item) == .inFlight, happens(.isExchanged, 800, of: UInt64(item.number)) else {
        continue
      }
      apply(.deliver(item.number))
      if item.message.to != spared { persistAll(of: item.message.to) }
    }
  }

  /// Completes the node's queued writes.
  mutating func persistAll(of node: NodeID) {
    if cluster.node(node)?.isDiskStalled == true { return }
    var most = 64
    while failure == nil, most > 0, cluster.node(node)?.waitingWrites.isEmpty == false {
      apply(.persist(node))
      most -= 1
    }
  }

  func isAlive(_ node: NodeID) -> Bool { cluster.node(node)?.isAlive == true }

  mutating func add(_ input: Input) {
    if failure == nil { apply(input) }
  }
}

extension MessageKind {
  /// Whether a message of this kind makes a promise that other nodes rely on, and that the sender must therefore remember after a crash.
  fileprivate var isPromise: Bool {
    switch self {
    case .voteResponse, .appendResponse, .fastVote, .vote: true
    default: false
    }
  }
}
