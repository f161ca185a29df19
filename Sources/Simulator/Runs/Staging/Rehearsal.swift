import Raft
import Simulation

/// Works out a sequence of inputs on a copy of a cluster, so that a command which turns out to be impossible changes nothing.
package struct Rehearsal: Sendable {
  package private(set) var state: Cluster
  package private(set) var inputs: [Input] = []

  package init(_ cluster: Cluster) { state = cluster }

  @discardableResult
  package mutating func apply(_ input: Input) -> EventRecord {
    inputs.append(input)
    return state.apply(input)
  }

  package mutating func finishWrites(of node: NodeID) {
    while state.settings.hasSlowDisks && state.node(node)?.isWriting == true { apply(.persist(node)) }
  }

  mutating func drop(_ messages: [InFlightMessage]) {
    for item in messages { apply(.drop(item.number)) }
  }

  /// The messages in flight whose numbers are above `number`, in the order in which they were sent.
  func messages(after number: MessageNumber) -> [InFlightMessage] {
    state.network.messages.filter { $0.number > number }.sorted { $0.number < $1.number }
  }

  func canArrive(_ item: InFlightMessage) -> Bool { state.network.linkStatus(of: item) == .inFlight }

  /// Gets nodes ready to vote: completes their writes, and ticks their clocks until no lease binds them. What they send meanwhile is lost.
  ///
  /// - Returns: The number of ticks that the slowest node needed.
  @discardableResult
  package mutating func prepareToVote(_ nodes: [NodeID]) -> Int {
    for node in nodes { finishWrites(of: node) }
    let sentCount = state.network.sentCount
    // A leader that hears nothing steps down at its second check of the quorum.
    let tickCountMax = 2 * state.settings.electionTicks
    var tickCount = 0
    while tickCount < tickCountMax {
      let bound = nodes.filter { state.running($0)?.replica.voteBlockingTicks ?? 0 > 0 }
      if bound.isEmpty { break }
      // A leader's clock must keep up, or it would rely on a lease that its followers have seen expire.
      let leaders = state.nodes.filter { $0.raft?.role == .leader && !bound.contains($0.id) }.map { $0.id }
      for node in leaders + bound { apply(.tick(node)) }
      tickCount += 1
    }
    guard tickCount > 0 else { return 0 }
    for node in nodes { finishWrites(of: node) }
    drop(messages(after: sentCount))
    return tickCount
  }

  /// Says why a node can take no part in an exchange of messages over these links, or returns nil if it can.
  func obstacle(at node: NodeID, over links: [Link]) -> String? {
    guard let simulated = state.node(node), simulated.isAlive else { return "it is down; restart it first" }
    return links.first { state.network.isCut($0) }.map { "the link \($0) is cut; heal it first" }
  }
}
