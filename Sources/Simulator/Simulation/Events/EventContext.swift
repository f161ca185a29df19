import Raft

/// The cluster state needed to explain an event, such as the current leader, any faulty disks and the messages sent. It is collected only
/// when decisions are recorded.
package struct EventContext: Hashable, Sendable {
  /// A message sent during the event.
  package struct Sending: Hashable, Sendable {
    package var number: MessageNumber
    package var kind: MessageKind
    package var link: Link
  }

  /// A node and the term in which it was elected.
  package struct Leader: Hashable, Sendable {
    package var node: NodeID
    package var term: Term
  }

  /// Why a node made one of its choices in the event.
  package struct Reason: Hashable, Sendable {
    package var node: NodeID
    package var reason: ChoiceReason
  }

  struct NodeState: Hashable, Sendable {
    var node: NodeID
    var summary: NodeStateSummary?
  }

  /// The state of each node before the event. An array rather than a dictionary, because it is stored for every event and rarely read.
  var summaries: [NodeState] = []
  /// The leader with the highest term before the event, even if it is down.
  package internal(set) var newestLeader: Leader?
  /// The nodes whose disks were acknowledging writes without persisting them when the event began.
  package internal(set) var lyingDisks: [NodeID] = []
  /// One fault for each disk that has acknowledged writes without persisting them. The fault describes what the disk's node would lose if
  /// it crashed at the end of the event.
  package internal(set) var lies: [DiskFault] = []
  /// The messages sent during the event, in order.
  package internal(set) var sent: [Sending] = []
  /// The messages in `sent` that had been waiting for a disk write, and were sent because that write completed during the event.
  package internal(set) var released: [Sending] = []
  /// The log indexes at which a leader counted fast votes during the event, each with its state at the end of the event.
  package internal(set) var counted: [CountedIndex] = []
  /// They are no facts, because they explain a line of the event log and have none of their own.
  package internal(set) var reasons: [Reason] = []
  /// The nodes that have committed but unapplied entries at the end of the event.
  package internal(set) var backlogs: [NodeID: Backlog] = [:]
  /// Whether the receiver of the delivered message is in the sender's configuration, or nil if the sender is down.
  package internal(set) var isReceiverMember: Bool?

  package init() {}

  /// Returns the node's state before the event, or nil if it was down.
  package func summary(of node: NodeID) -> NodeStateSummary? { summaries.first { $0.node == node }?.summary }

  /// Returns the newest leader if it has superseded `node`, meaning that it is a different node with a higher term.
  package func successor(of node: NodeID) -> Leader? {
    guard let newestLeader, newestLeader.node != node, let term = summary(of: node)?.term, newestLeader.term > term else { return nil }
    return newestLeader
  }
}
