import Raft

/// A small test cluster on a reliable network. Tests inject faults by dropping messages.
struct TestCluster {
  var nodes: [RawNode<MemoryStorage>] = []
  var inFlight: [Message] = []
  var applied: [[Entry]] = []
  var readStates: [[ReadState]] = []
  var outcomes: [[FastOutcome]] = []
  var handovers: [FastHandover] = []
  /// Called with each `Ready` and the ID of its node.
  var onReady: (NodeID, Ready) -> Void = { _, _ in }
  var decisions: [[Decision]] = []
  /// The snapshot requests that leaders have made. They are recorded but not served.
  var snapshotRequests: [SnapshotRequest] = []
  /// Messages that match this predicate are dropped.
  var isLost: (Message) -> Bool = { _ in false }
  /// Whether invalid configuration changes are skipped instead of throwing.
  var skipsInvalidConfChanges = false
  private var configs: [Config] = []
  private let mutants: BrokenRules

  /// The initial storage: a snapshot at index 1, or only the membership.
  enum Start { case snapshot, empty }

  init(
    _ count: Int, learners: Int = 0, fast: Bool = true, start: Start = .snapshot, mutants: BrokenRules = [],
    configure: (inout Config) -> Void = { _ in }
  ) throws {
    self.mutants = mutants
    let first: UInt64 = start == .snapshot ? 1 : 0
    let voters = (0..<count).map { NodeID($0 + 1) }
    let others = (0..<learners).map { NodeID(count + 1 + $0) }
    for id in voters + others {
      var config = Config.published(id: id)
      config.enableFastPath = fast
      config.recordsDecisions = true
      config.seed = id.value
      configure(&config)
      let snapshot = Snapshot(confState: ConfState(voters: voters, learners: others), index: first, term: Term(first))
      try add(config, storage: MemoryStorage(snapshot: snapshot, hardState: HardState(term: Term(first), commit: first)))
    }
  }

  /// Adds a node with the given storage. Nodes must be added in ID order.
  mutating func add(_ config: Config, storage: MemoryStorage) throws {
    nodes.append(try RawNode(underTest: config, storage: storage, mutants: mutants))
    configs.append(config)
    applied.append([])
    readStates.append([])
    outcomes.append([])
    decisions.append([])
  }

  subscript(id: NodeID) -> RawNode<MemoryStorage> {
    get { nodes[Int(id) - 1] }
    _modify { yield &nodes[Int(id) - 1] }
  }

  /// Restarts a node from its storage, losing all unpersisted state. The application starts over from the snapshot unless `keepsApplied` is
  /// set.
  mutating func restart(_ position: Int, keepsApplied: Bool = false) throws {
    configs[position].seed &+= 1000
    configs[position].applied = keepsApplied ? nodes[position].basicStatus.applied : 0
    if !keepsApplied { applied[position] = [] }
    nodes[position] = try RawNode(underTest: configs[position], storage: nodes[position].storage, mutants: mutants)
  }

  /// Processes all `Ready`s and adds their messages to `inFlight`.
  mutating func drain() throws {
    for position in nodes.indices {
      while nodes[position].hasReady() { try processReady(position) }
      decisions[position] += nodes[position].takeDecisions()
    }
  }

  private mutating func processReady(_ position: Int) throws {
    let ready = nodes[position].ready()
    let isAsync = nodes[position].replica.config.asyncStorageWrites
    readStates[position] += ready.readStates
    outcomes[position] += ready.fastOutcomes
    handovers += ready.fastHandovers
    onReady(nodes[position].replica.id, ready)
    if let request = ready.snapshotRequest { snapshotRequests.append(request) }
    if isAsync {
      for message in ready.messages { try handle(message, position) }
    } else {
      try nodes[position].storage.write(ready.storageWrite)
      inFlight.append(contentsOf: ready.messages)
      try apply(ready.committedEntries, position)
      nodes[position].advance()
    }
  }

  /// Emulates the append and apply threads, completing their work immediately.
  private mutating func handle(_ message: Message, _ position: Int) throws {
    switch message.kind {
    case .storageAppend: try nodes[position].storage.write(message.storageWrite)
    case .storageApply: try apply(message.entries, position)
    default: return inFlight.append(message)
    }
    for response in message.responses {
      if response.to == nodes[position].replica.id { try? nodes[position].step(response) } else { inFlight.append(response) }
    }
  }

  private mutating func apply(_ entries: [Entry], _ position: Int) throws {
    for entry in entries {
      applied[position].append(entry)
      do {
        if let change = try entry.confChange() { try nodes[position].applyConfChange(change) }
      } catch {
        if !skipsInvalidConfChanges { throw error }
      }
    }
  }

  /// Delivers messages until none are in flight, and returns the number of hops.
  @discardableResult
  mutating func settle(hopsMax: Int = 200) throws -> Int {
    var hops = 0
    try drain()
    while !inFlight.isEmpty && hops < hopsMax {
      hops += 1
      try hop()
    }
    return hops
  }

  /// Delivers the messages currently in flight, but not their responses.
  mutating func hop() throws {
    let now = inFlight
    inFlight = []
    for message in now where !isLost(message) && message.to >= 1 && message.to <= NodeID(nodes.count) {
      try? nodes[Int(message.to) - 1].step(message)
    }
    try drain()
  }

  mutating func tick(_ times: Int = 1) throws {
    for _ in 0..<times {
      for position in nodes.indices { nodes[position].tick() }
      try settle()
    }
  }
}
