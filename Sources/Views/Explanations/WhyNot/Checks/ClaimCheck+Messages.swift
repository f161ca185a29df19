import Raft
import Simulation

extension ClaimCheck {
  func slowRoundTrip(_ link: Link) -> Bool {
    let timeout = UInt64(cluster.settings.electionTicks) * cluster.settings.tickMicroseconds
    return cluster.latency(on: link) + cluster.latency(on: link.reversed) >= timeout
  }

  func nothingInFlight(_ node: NodeID, _ receiver: NodeID, _ quorum: Quorum) -> Bool {
    !cluster.network.messages.contains {
      quorum.concerns($0, of: node, at: receiver, in: cluster) && cluster.network.linkStatus(of: $0) == .inFlight
    }
  }

  func replyMissing(_ id: NodeID, _ receiver: NodeID, _ quorum: Quorum) -> Bool {
    guard let node = cluster.node(id), node.waitingWrites.isEmpty, !quorum.hasCounted(id, at: receiver, in: cluster),
      !cluster.network.messages.contains(where: { $0.link == Link(from: id, to: receiver) && quorum.isReply($0.message) })
    else { return false }
    return switch quorum {
    case .acknowledgements(let index):
      node.logEntry(at: index).map { $0.term == cluster.node(receiver)?.logEntry(at: index)?.term } == true
    case .fastVotes(let index): node.slotEntries.contains { $0.index == index } && node.raft?.replica.isFresh(at: index) != false
    case .votes, .confirmations: false
    }
  }

  func pendingWrites(_ id: NodeID, _ count: Int, _ only: StorageWrite?) -> Bool {
    guard let node = cluster.node(id), count > 0, node.waitingWrites.count == count else { return false }
    return only.map((0..<count).map(node.news).contains) ?? true
  }
}
