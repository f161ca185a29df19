import Raft

/// The client of every race and measurement, while it waits for its value to commit.
///
/// It proposes the value again when its node learns of a new leader, or on the timer with which a node resends a fast proposal, so that
/// modes are not compared by their timers. It does so only if every attempt is lost. A real client cannot know that, but its needless
/// copies would hide what the nodes themselves put on the network.
package struct WaitingClient: Sendable {
  package let node: NodeID
  package private(set) var ticksSinceAttempt: Int = 0
  private var attempts: [RequestID] = []
  /// The term of the leader that the node was following at the last attempt.
  private var attemptTerm: Term?

  package init(proposing request: RequestID, in cluster: Cluster) {
    node = request.client
    noteAttempt(request, in: cluster)
  }

  /// - Parameter request: Nil if the attempt has no new request.
  package mutating func noteAttempt(_ request: RequestID?, in cluster: Cluster) {
    if let request { attempts.append(request) }
    attemptTerm = cluster.reachableLeader(of: node)?.term
    ticksSinceAttempt = 0
  }

  package mutating func tick() { ticksSinceAttempt += 1 }

  package func isRetryDue(in cluster: Cluster) -> Bool {
    let hasTimedOut: Bool = ticksSinceAttempt >= cluster.settings.limits.fastRetransmitTicks
    return (hasTimedOut || cluster.reachableLeader(of: node)?.term != attemptTerm) && needsRetry(in: cluster)
  }

  /// Whether every attempt has been lost, and a new one could succeed.
  package func needsRetry(in cluster: Cluster) -> Bool {
    guard let leader: RunningNode = cluster.reachableLeader(of: node), let own: SimulatedNode = cluster.node(node) else { return false }
    let isResentByNode: Bool = hasAttempt(own.proposedEntries) || hasAttempt(own.resentForwards)
    if isResentByNode || hasAttempt(own.queuedForwards) || isAppended(at: leader) { return false }
    return !cluster.network.messages.contains { item in
      let isProposal: Bool = item.message.kind == .propose || item.message.kind == .fastProposal
      return isProposal && item.message.to == leader.replica.id && !item.isDroppedByLink && hasAttempt(item.message.entries)
    }
  }

  /// Whether an attempt is among the leader's uncommitted entries.
  package func isAppended(at leader: RunningNode) -> Bool {
    hasAttempt((try? leader.replica.log.entries(from: leader.replica.log.committed + 1, sizeInBytesMax: .max)) ?? [])
  }

  private func hasAttempt(_ entries: [Entry]) -> Bool {
    entries.contains { entry in ApplicationCommand.request(in: entry.data).map { attempts.contains($0) } == true }
  }
}

extension Cluster {
  /// Returns the leader that a node follows, provided that it is still leading and the node can reach it.
  package func reachableLeader(of node: NodeID) -> RunningNode? {
    guard let id: NodeID = running(node)?.leader, let leader: RunningNode = running(id), leader.role == .leader else { return nil }
    return id != node && network.isCut(Link(from: node, to: id)) ? nil : leader
  }
}
