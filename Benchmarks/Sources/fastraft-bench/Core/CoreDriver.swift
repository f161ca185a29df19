import Raft

/// Drives a cluster of `RawNode`s in rounds. In each round, every node processes all messages in its inbox and handles each `Ready`. The
/// messages that a node sends arrive in the next round.
struct CoreDriver<Store: MeasuredStorage> {
  private(set) var nodes: [RawNode<Store>] = []
  private var inboxes: [[Message]]
  private var results: RoundResults

  /// The number of non-empty entries that each node has applied.
  var applied: [Int] { results.applied }
  var messageCount: Int { results.messageCount }
  /// The recorded message pattern, if recording is enabled.
  var traffic: Traffic? { results.traffic }

  init(nodes count: Int, isFast: Bool) throws {
    let voters = (1...count).map { NodeID($0) }
    let snapshot = Snapshot(confState: ConfState(voters: voters), index: 1, term: 1)
    for id in voters {
      var config = Config(id: id, electionTicks: 10, heartbeatTicks: 1, sizePerMessageMax: 1 << 20, inflightMessagesMax: 4096)
      config.enableFastPath = isFast
      config.fastWindow = 4096
      config.fastProposalsMax = 4096
      config.seed = id.value
      nodes.append(try RawNode(config: config, storage: Store(snapshot: snapshot, hardState: HardState(term: 1, commit: 1))))
    }
    inboxes = Array(repeating: [], count: count)
    results = RoundResults(nodes: count)
  }

  /// Elects the first node, runs until the cluster is idle, and then resets the counters.
  mutating func elect(recordsTraffic: Bool = false) throws {
    try nodes[0].campaign()
    try quiesce()
    results = RoundResults(nodes: nodes.count)
    if recordsTraffic { results.traffic = Traffic() }
  }

  /// Runs rounds until no messages are in flight.
  mutating func quiesce() throws {
    repeat { try round { _, _ in } } while !isQuiet
  }

  /// Whether no messages are in flight.
  var isQuiet: Bool { inboxes.allSatisfy { $0.isEmpty } }

  /// Ticks every node once, then runs until the cluster is idle.
  mutating func tick() throws {
    for position in nodes.indices { nodes[position].tick() }
    try quiesce()
  }

  /// Runs one round. `refill` is called for each node after its inbox is drained, and may propose entries.
  mutating func round(_ refill: (inout RawNode<Store>, Int) throws -> Void) throws {
    var inbox: [Message] = []
    for position in nodes.indices {
      swap(&inbox, &inboxes[position])
      for message in inbox.indices { try nodes[position].step(inbox[message]) }
      if !inbox.isEmpty { inbox.removeAll(keepingCapacity: true) }
      swap(&inbox, &inboxes[position])
      try results.processReady(&nodes[position], position)
      try refill(&nodes[position], position)
      try results.processReady(&nodes[position], position)
    }
    swap(&inboxes, &results.outboxes)
  }

  /// Proposes `entries` entries and runs until every node has applied them.
  mutating func commit(entries: Int, cell: CoreCell, payloads: [[UInt8]]) throws {
    let proposer = cell.proposesAtLeader ? 0 : 1
    var proposed = 0
    while proposed < entries || !isQuiet || applied.contains(where: { $0 < entries }) {
      let done = applied[proposer]
      let room = min(cell.window - (proposed - done), entries - proposed)
      var batches = room / cell.batch
      try round { node, position in
        guard position == proposer else { return }
        while batches > 0 {
          if cell.batch == 1 { try node.propose(payloads[0]) } else { try node.propose(batch: payloads) }
          proposed += cell.batch
          batches -= 1
        }
      }
      if isQuiet && proposed == entries && applied.contains(where: { $0 < entries }) { try tick() }
    }
  }
}
