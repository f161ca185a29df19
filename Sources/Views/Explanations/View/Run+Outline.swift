import Raft
import Runs
import Simulation

/// Queries that are cheap enough to run on every key press. They avoid building a full `ClusterView`.
extension Run {
  /// The leader with the highest term, if any.
  package var leaderID: NodeID? { cluster.leader }

  /// All nodes, including those that are down or aren't members.
  package var nodeIDs: [NodeID] { cluster.nodes.map { $0.id } }

  /// The running nodes other than the leader.
  package var runningFollowers: [NodeID] { cluster.nodes.filter { $0.isAlive && $0.id != leaderID }.map { $0.id } }

  /// The first key in a node's store, if it has one.
  package func firstKey(at node: NodeID) -> String? { cluster.node(node)?.application.pairs.first?.key }

  /// The state of the network, and which nodes are down.
  package var linkView: LinkView { LinkView(cluster, names: messageNames) }

  /// The details of a message in flight.
  package func details(ofMessage number: MessageNumber) -> MessageDetails? {
    cluster.network.messages.first { $0.number == number }.map {
      MessageDetails(
        item: $0, text: text(of: $0), status: cluster.network.status(of: $0), statusIfReleased: cluster.network.linkStatus(of: $0))
    }
  }

  /// The highest index at which any node has an entry.
  package var indexLast: LogIndex { cluster.lastIndex }

  /// The leader's configuration or, if there is no leader, that of the node with the highest applied index, even if that node is down.
  package var membership: MembershipView { MembershipView(cluster) }

  /// The messages in flight, in the order of delivery.
  package var messagesInFlight: [InFlightMessage] { cluster.network.messages.elements }

  /// The next message to be delivered, ignoring heartbeats.
  package var firstArriving: MessageNumber? {
    cluster.network.messages.first { !$0.isHeartbeat && cluster.network.status(of: $0) == .inFlight }?.number
  }

  /// The first invariant violation after an event, if any.
  package func violation(after event: Int) -> Violation? { cluster.violations.first { $0.event > event } }
}
