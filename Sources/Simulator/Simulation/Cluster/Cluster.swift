import Raft

/// A simulated cluster as a value type: the nodes with their disks and applications, the network, the clock and the observed history.
///
/// It changes only through ``apply(_:)``, which is a pure function of the state and the input. A copy is therefore a checkpoint, and the
/// same settings and inputs produce the same cluster on any machine.
@usableFromInline
package struct Cluster: Sendable {
  @Boxed package private(set) var settings: ClusterSettings
  /// The nodes, sorted by ID.
  package internal(set) var nodes: [SimulatedNode]
  package internal(set) var network: Network
  /// The simulated time in microseconds.
  package internal(set) var time: UInt64 = 0
  /// The number of inputs applied so far.
  package internal(set) var eventCount = 0
  /// Whether nodes make new fast proposals.
  package internal(set) var fastProposalsOn = true
  package internal(set) var commits = CommitHistory()
  /// Maps content IDs to entry values, so that event explanations can show a value when the Raft core reports only its content ID.
  @Boxed package internal(set) var values = ValueRegistry()
  /// The clients' proposals, in order.
  package internal(set) var requests = PagedArray<Request>()
  /// What has become of each write and read.
  @Boxed package internal(set) var requestHistory = RequestHistory()
  /// The answers to reads, in order.
  package internal(set) var readAnswers = PagedArray<ReadAnswer>()
  /// The most recent heartbeat round that confirmed a read.
  @Boxed package internal(set) var lastReadRound: ReadRound?
  /// The invariant violations so far, in order.
  package internal(set) var violations: [Violation] = []
  /// The disk faults so far, in order.
  package internal(set) var diskFaults: [DiskFault] = []
  /// The stale lease reads so far, in order. They are kept apart from `violations` because the protocol does not promise to prevent them.
  package internal(set) var unpromised: [Violation] = []
  package internal(set) var elections = ElectionHistory()
  var laggingFollowers = LaggingFollowers()
  /// The index of the latest membership change that any node has applied.
  var lastMembershipIndex: LogIndex = 0
  /// The last term whose vote was reported as split.
  var splitTermLast: Term = 0
  /// Kept only with timed leases.
  var recentTicks = RecentTicks()
  package private(set) var activity = RecentActivity()
  /// The reads and writes as observed by clients, for linearizability checking.
  @Boxed package internal(set) var clientHistory = ClientHistory()
  @Boxed package internal(set) var invariants = Invariants()

  /// The simulated time of the next tick, in microseconds. During automatic playback, all clocks tick together at this time.
  package var nextTickAt: UInt64
  package var readCount = 0
  /// The leader elected in the highest term so far.
  var newestLeader: EventContext.Leader?
  /// The state of each node before the last event. Most events leave this array unchanged, so consecutive event records share its storage.
  var summaries: [EventContext.NodeState] = []
  /// The number of requests made by each node's client, cached because recounting would get slower as the run grows.
  var requestCounts = [UInt64](repeating: 0, count: ClusterSettings.nodeCountMax + 1)
  /// The effects of the current event so far.
  @Boxed var draft = EventDraft()
  /// The client request that led to the current event, and the number of message delays since that request.
  var cause = Cause.input

  package let randomness: Randomness
  /// Receives the nodes' trace events. Copies of the cluster share the logger, so set it only on a cluster that will not be branched.
  let traceLogger: (any TraceLogger)?
  /// Creates an input recorder for a node each time the node starts. Copies of the cluster share this closure.
  let recorder: (@Sendable (NodeID) -> any InputRecorder)?

  /// Creates a cluster with all nodes running and no leader. Logs are empty, unless they are given or bootstrapped.
  package init(settings: ClusterSettings) { self.init(settings: settings, traceLogger: nil) }

  /// Creates a cluster whose nodes log trace events or record their inputs.
  package init(
    settings: ClusterSettings, traceLogger: (any TraceLogger)?, recorder: (@Sendable (NodeID) -> any InputRecorder)? = nil
  ) {
    self.recorder = recorder
    self.settings = settings
    self.traceLogger = traceLogger
    randomness = Randomness(seed: settings.seed)
    var latency = Latency(
      randomness: randomness, baseMicroseconds: settings.latencyMicroseconds, jitterMicroseconds: settings.jitterMicroseconds)
    latency.matrix = settings.latencyMatrix
    network = Network(latency: latency, bytesPerSecond: settings.linkBytesPerSecond, dropsWhenDown: settings.dropsWhenDown)
    nextTickAt = settings.tickMicroseconds
    nodes = []
    // Start simulated request numbers high so that they do not collide with those of real clients.
    if settings.isRecorded { requestCounts = requestCounts.map { _ in 1 << 32 } }
    let founders = initialConfState
    nodes = (founders.voters + founders.learners).map { SimulatedNode(id: $0, confState: storedConfState) }
    if !settings.given.isEmpty { installGivenState() }
    for position in nodes.indices {
      if settings.isRecorded {
        nodes[position].recorded = RecordedState()
        network.setDown(nodes[position].id, true)
        continue
      }
      start(at: position)
      if settings.bootstrap && !settings.isUnfounded { found(at: position) }
      pump(at: position)
    }
    draft = EventDraft()
  }

  /// The configuration that each node's storage is initialized with.
  package var storedConfState: ConfState { settings.bootstrap ? ConfState() : initialConfState }

  /// The cluster's initial configuration.
  package var initialConfState: ConfState {
    if !settings.recordedIDs.isEmpty { return ConfState(voters: settings.recordedIDs) }
    let learners = (0..<settings.learnerCount).map { NodeID(settings.nodeCount + 1 + $0) }
    return ConfState(voters: (1...settings.nodeCount).map(NodeID.init), learners: learners)
  }
}

extension Cluster {
  /// The first node that has a queued disk write ready to complete. Iterates by index to avoid copying nodes.
  var firstWriting: NodeID? { nodes.indices.first { nodes[$0].isWriting }.map { nodes[$0].id } }

  /// Returns the node with this ID. Takes time linear in the number of nodes.
  package func node(_ id: NodeID) -> SimulatedNode? {
    position(of: id).map { nodes[$0] }
  }

  /// Returns the node's in-memory Raft state, or nil if the node is down.
  package func running(_ id: NodeID) -> RunningNode? { position(of: id).flatMap { nodes[$0].raft } }

  func position(of id: NodeID) -> Int? {
    nodes.indices.first { nodes[$0].id == id }
  }

  /// The highest term in which a leader has been elected, or 0 if there has been no leader.
  package var leaderTermLast: Term { newestLeader?.term ?? 0 }

  /// The live leader with the highest term, if any.
  package var leader: NodeID? {
    var best: (term: Term, id: NodeID)?
    for position in nodes.indices {
      guard let raft = nodes[position].raft, raft.role == .leader else { continue }
      let term = raft.term
      if best.map({ term > $0.term }) ?? true { best = (term, nodes[position].id) }
    }
    return best?.id
  }
}

extension Cluster {
  /// Applies an input and processes all its effects: Readys, writes, outgoing messages, committed entries and invariant checks.
  @discardableResult
  package mutating func apply(_ input: Input) -> EventRecord {
    eventCount += 1
    captureContextBefore()
    cause = .input
    if settings.isRecorded { stopReplay(for: input) }
    execute(input)
    noteSplitVote()
    captureContextAfter()
    var record = EventRecord(number: eventCount, input: input, time: time, effects: _draft)
    draft = EventDraft()
    elections.note(record)
    let isNotable = settings.recordsDecisions && !record.isRoutine
    if isNotable { activity.add(record.number) }
    noteReadRound(record)
    let nodes = nodes
    commits.noteCounts(of: record) { id in
      let position = nodes.indices.first { nodes[$0].id == id }
      return position.flatMap { nodes[$0].raft }?.replica.tracker.config.voters.incoming.voters.ids ?? []
    }
    noteRequests(in: &record, isNotable: isNotable)
    if isNotable { noteDevelopments(in: &record) }
    return record
  }

  /// Ends the replay of recordings if `input` is not a recorded step. From then on the cluster is simulated.
  private mutating func stopReplay(for input: Input) {
    if case .recorded = input { return }
    stopReplay()
  }

  mutating func execute(_ input: Input) {
    switch input {
    case .propose(let node, let value): propose(.record(value), at: node)
    case .put(let node, let key, let value): propose(.put(key: key, value: value), at: node)
    case .read(let node, let key): read(key, at: node)
    case .deliver(let number): deliver(number)
    case .drop(let number): drop(number)
    case .duplicate(let number): duplicate(number)
    case .hold(let number): note(network.setHeld(number, true), number) { .held($0) }
    case .release(let number): note(network.setHeld(number, false), number) { .released($0) }
    case .reorder(let number, let place): note(network.reorder(number, to: place), number) { .reordered($0, place) }
    case .delay(let number, let microseconds):
      note(network.delay(number, by: microseconds), number) { .delayed($0, microseconds: microseconds) }
    case .tick(let node): tick(node)
    case .setClock(let node, let percent): setClock(node, percent: percent)
    case .configure(let node, let setting): configure(node, setting)
    case .crash(let node, let point): crash(node, point)
    case .restart(let node): restart(node)
    case .cut(let links): setCut(links, true)
    case .reconnect(let links): setCut(links, false)
    case .block(let links, let kind): setBlocked(links, kind, true)
    case .unblock(let links, let kind): setBlocked(links, kind, false)
    case .loseMessages(let links, let percent): setLoss(links, percent: percent)
    case .setLatency(let links, let microseconds): setLatency(links, microseconds: microseconds)
    case .heal: heal()
    case .campaign(let node): campaign(node)
    case .transfer(let node): transfer(to: node)
    case .transferFrom(let leader, let node): transfer(to: node, from: leader)
    case .forgetLeader(let node): forgetLeader(node)
    case .fastProposals(let isOn): switchFastProposals(isOn)
    case .snapshot(let node): snapshot(node)
    case .compact(let node, let index): compact(node, to: index)
    case .member(let change): changeMembers([change], change.confChange) { .memberAsked(change, leader: $0) }
    case .memberAt(let leader, let change): changeMembers([change], change.confChange, at: leader) { .memberAsked(change, leader: $0) }
    case .joint(let change): changeMembers(change.changes, change.confChange) { .jointAsked(change, leader: $0) }
    case .leaveJoint: changeMembers([], .v2(ConfChangeV2())) { .leaveAsked(leader: $0) }
    case .persist(let node): persist(node)
    case .stallDisk(let node, let isStalled): stallDisk(node, isStalled)
    case .lyingDisk(let node): saveDiskCopy(node, isLying: true)
    case .copyDisk(let node): saveDiskCopy(node, isLying: false)
    case .wipeDisk(let node): replaceDisk(node, byCopy: false)
    case .oldDisk(let node): replaceDisk(node, byCopy: true)
    case .holdApplication(let node, let isHeld): holdApplication(node, isHeld)
    case .bootstrap(let node): bootstrap(node)
    case .recorded(let step): follow(step)
    }
  }

  private mutating func duplicate(_ number: MessageNumber) {
    let copy: InFlightMessage? = network.duplicate(number)
    note(copy, number) { .duplicated($0) }
    guard let message: Message = copy?.message, message.kind == .propose else { return }
    for entry in message.entries { noteRepeat(of: entry.data, by: message.from) }
  }

  private mutating func note(_ message: InFlightMessage?, _ number: MessageNumber, as fact: (InFlightMessage) -> Fact) {
    if let message { draft.add(fact(message)) } else { noteImpossible("message \(number) is not in flight") }
  }
}
