import Raft

/// Everything that the panes show about a cluster at one point in time, as plain values.
///
/// Renderers only lay these values out. They never compute a quorum or compare entries themselves.
package struct ClusterView: Hashable, Sendable {
  /// What is too costly to build for every frame. A pane that shows it asks for it.
  package enum Part: Hashable, Sendable {
    /// The results of these requests, which are counted from 0.
    case results(Range<Int>)
    case resultSummary
    case stores
  }

  /// The nodes in ascending order of ID.
  package var nodes: [NodeView] = []
  /// The log indexes to show, in ascending order. Each node has one log cell per column.
  package var columns: [LogColumn] = []
  /// The highest index at which any node has an entry.
  package var lastIndex: LogIndex = 0
  /// The highest term of any node. While there is a leader, nodes that are down are left out.
  package var term: Term = 0
  package var fastTrack: FastTrackState = .unsupported
  package var network = NetworkView()
  /// The messages in flight, in the order in which they will be delivered.
  package var messages: [MessageView] = []
  /// The messages that were lost in the current event.
  package var lostMessages: [MessageView] = []
  /// The last messages that changed anything. A picture shows them while it has none in flight.
  package var lastWave: [MessageView] = []
  /// The last wave and, if it consists of fast votes, the votes just before it. A proposer's own vote is a wave ahead of the others.
  package var lastArrivals: [MessageView] = []
  /// The number of the message delay that is under way. Nil if nothing counts the messages in flight.
  package var delayInFlight: Int?
  /// The number of writes and reads that clients have made. Each has a ``RequestResult``.
  package var requestCount: Int = 0
  /// The results of some requests. Like the two below, it is filled in only as a ``Part``.
  package var results: [RequestResult] = []
  package var resultSummary: ResultSummary?
  package var stores: StoresView?
  /// The simulated time of the current event, in microseconds.
  package var time: UInt64 = 0
  /// Recent messages and events, grouped into rows.
  package var sequence: [SequenceRow] = []
  /// The same messages as the board shows them, oldest first.
  package var waves: [Wave] = []
  /// The delays of the latest requests, oldest request first.
  package var requestDelays: [RequestDelays] = []
  /// The whole values behind the labels of the messages and tallies.
  package var valuesByLabel: [String: String] = [:]
  /// The vote tallies: undecided ones first, then recently decided ones, newest first.
  package var tallies: [VoteTally] = []
  /// A description of the cluster's configuration. Nil unless it has learners or a membership change is under way.
  package var membership: String?
  /// The voters, which in a joint configuration are the new ones. Nil if the source does not know them.
  package var voters: [NodeID]?
  /// The old voters of a joint configuration. Otherwise empty.
  package var outgoingVoters: [NodeID] = []
  /// Whether the leader is looking for the point at which some follower's log matches its own.
  package var isRepairingLog: Bool = false
  /// The first safety property that the run has violated.
  package var violatedProperty: String?
  /// Whether the full state of the cluster is known. False for an imported trace, which has only what the traced program reported.
  package var isComplete: Bool = true

  package init() {}

  /// The current leader. Nil if no leader is running, or if the only running leader has been superseded in a later term.
  package var leader: NodeID? { nodes.first { $0.role == .leader }?.id }

  /// The nodes, ordered so that those on the same side of a partition are adjacent.
  package var nodesBySide: [NodeView] {
    network.sides.isEmpty ? nodes : network.sides.flatMap { side in nodes.filter { side.nodes.contains($0.id) } }
  }

  package func name(of node: NodeID) -> String { nodes.first { $0.id == node }?.name ?? "S\(node)" }

  /// The sides of the partition, formatted like `S1 S2 | S3 S4 S5`, or nil if the network is not partitioned.
  package var partitionText: String? {
    network.sides.isEmpty ? nil : network.sides.map { $0.nodes.map(name).joined(separator: " ") }.joined(separator: " | ")
  }
}

/// Whether new proposals can take the fast track.
package enum FastTrackState: Hashable, Sendable {
  /// The cluster runs classic Raft.
  case unsupported
  /// The user has switched new proposals to the classic track.
  case switchedOff
  case open
  /// The leader would count fast votes, but too few voters can send it one.
  case withoutQuorum
  case closed(reason: String?)

  /// The state as the status line shows it.
  package var text: String {
    switch self {
    case .unsupported: "classic Raft"
    case .switchedOff: "fast track off"
    case .open: "fast track open"
    case .withoutQuorum: "no fast quorum"
    case .closed: "fast track closed"
    }
  }
}

/// The network's current faults: partitions, cut links and impaired links.
package struct NetworkView: Hashable, Sendable {
  /// One side of a partition: a group of nodes that can't exchange messages with any node outside it.
  package struct Side: Hashable, Sendable {
    package var nodes: [NodeID]
    /// Whether the running voters on this side form a quorum.
    package var hasQuorum: Bool

    package init(nodes: [NodeID], hasQuorum: Bool) {
      self.nodes = nodes
      self.hasQuorum = hasQuorum
    }
  }

  /// A link that is cut although no partition separates its two nodes.
  package struct Cut: Hashable, Sendable {
    package var from: NodeID
    package var to: NodeID
    package var isBothWays: Bool

    package init(from: NodeID, to: NodeID, isBothWays: Bool) {
      self.from = from
      self.to = to
      self.isBothWays = isBothWays
    }
  }

  /// The sides of the partition, ordered by their lowest node ID. Empty if there is no partition.
  package var sides: [Side] = []
  package var cuts: [Cut] = []
  /// The number of one-way links that drop, delay or filter messages but are not cut.
  package var impairedLinkCount: Int = 0

  package init() {}

  package func isPartitioned(between one: NodeID, and other: NodeID) -> Bool {
    sides.contains { $0.nodes.contains(one) != $0.nodes.contains(other) }
  }

  package func isCut(from: NodeID, to: NodeID) -> Bool {
    isPartitioned(between: from, and: to)
      || cuts.contains { ($0.from, $0.to) == (from, to) || ($0.isBothWays && ($0.to, $0.from) == (from, to)) }
  }

  /// Computes the sides of the partition. Two nodes are on the same side if they are connected by links that work in at least one
  /// direction.
  package init(nodes: [NodeID], isCut: (NodeID, NodeID) -> Bool, hasQuorum: ([NodeID]) -> Bool) {
    var groups: [[NodeID]] = []
    for node in nodes {
      let joined: [[NodeID]] = groups.filter { $0.contains { !isCut($0, node) || !isCut(node, $0) } }
      groups = groups.filter { !joined.contains($0) } + [(joined.joined() + [node]).sorted()]
    }
    groups.sort { $0[0] < $1[0] }
    if groups.count > 1 { sides = groups.map { Side(nodes: $0, hasQuorum: hasQuorum($0)) } }
    for group in groups {
      for from in group {
        for to in group where from != to && isCut(from, to) && (from < to || !isCut(to, from)) {
          cuts.append(Cut(from: from, to: to, isBothWays: isCut(to, from)))
        }
      }
    }
  }
}
