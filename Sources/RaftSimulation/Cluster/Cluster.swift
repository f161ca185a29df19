import Raft

/// A whole cluster as one value: nodes with their disks and applications, the network between them, the time, and what was observed.
///
/// It changes only by ``apply(_:)``, which is a pure function of the state and the input. A copy is therefore a checkpoint, and the same
/// settings and inputs give the same cluster on any machine.
public struct Cluster: Sendable {
  /// How it was set up.
  @Boxed package private(set) var settings: ClusterSettings
  /// The nodes, ascending by identifier.
  public internal(set) var nodes: [SimulatedNode]
  /// Messages and links.
  public internal(set) var network: Network
  /// The time in microseconds.
  public internal(set) var time: UInt64 = 0
  /// How many inputs were applied.
  public internal(set) var eventCount = 0
  /// Whether nodes make new fast proposals.
  public internal(set) var fastProposalsOn = true
  /// Which indexes are committed.
  public internal(set) var commits = CommitHistory()
  /// The values behind the identifiers in the core's records.
  @Boxed package internal(set) var values = ValueRegistry()
  /// What clients proposed, in order.
  package internal(set) var requests = PagedArray<Request>()
  /// The answers to reads, in order.
  package internal(set) var readAnswers = PagedArray<ReadAnswer>()
  /// The round that has confirmed a read last.
  @Boxed package internal(set) var lastReadRound: ReadRound?
  /// The safety properties that were broken, in order.
  public internal(set) var violations: [Violation] = []
  /// What disks did that no disk may, in order.
  public internal(set) var diskFaults: [DiskFault] = []
  /// Properties that were broken and that nobody promises, in order: reads by lease that answered with the past.
  public internal(set) var unpromised: [Violation] = []
  /// The elections so far.
  public internal(set) var elections = ElectionHistory()
  /// What clients did with the store, as they saw it.
  @Boxed package internal(set) var clientHistory = ClientHistory()
  /// The safety properties.
  @Boxed package internal(set) var invariants = Invariants()

  /// When all clocks tick next in play mode, in microseconds.
  package var nextTickAt: UInt64
  package var readCount = 0
  /// Who was elected in the highest term that has had a leader.
  var newestLeader: Circumstances.Leader?
  /// What the nodes were before the last event. Most events change none of it, and their records share one array.
  var standings: [Circumstances.Standing] = []
  /// How many requests the client at each node has made; counting them anew would cost more with each.
  var requestCounts = [UInt64](repeating: 0, count: ClusterSettings.nodeCountMax + 1)
  /// What the current event has done so far.
  var draft = EventDraft()
  /// The causal path that the current event continues.
  var cause = Cause.input

  package let randomness: Randomness
  /// Where the nodes' trace events go. Copies share it, so only a replay that nobody else looks at has one.
  let traceLogger: (any TraceLogger)?
  /// Who takes note of what a node takes, from each of its starts on. Copies share that too.
  let recorder: (@Sendable (NodeID) -> any InputRecorder)?

  /// Starts a cluster: all nodes up, no leader, logs empty but for the founding members of ``ClusterSettings/bootstrap``.
  public init(settings: ClusterSettings) { self.init(settings: settings, traceLogger: nil) }

  /// Starts a cluster that tells of every step of its nodes, or of what they take.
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
    network = Network(latency: latency)
    nextTickAt = settings.tickMicroseconds
    nodes = []
    // The clients of the real nodes have numbers too.
    if settings.isRecorded { requestCounts = requestCounts.map { _ in 1 << 32 } }
    let founders = initialConfState
    for id in founders.voters + founders.learners {
      nodes.append(SimulatedNode(id: id, confState: storedConfState))
      if settings.isRecorded {
        nodes[nodes.count - 1].recorded = RecordedState()
        network.setDown(id, true)
        continue
      }
      start(at: nodes.count - 1)
      if settings.bootstrap { found(with: founders.voters, at: nodes.count - 1) }
      pump(at: nodes.count - 1)
    }
    draft = EventDraft()
  }

  /// The membership that every storage knows from its first start.
  package var storedConfState: ConfState { settings.bootstrap ? ConfState() : initialConfState }

  /// Gives a new node the founding members as the head of its log.
  private mutating func found(with members: [NodeID], at position: Int) {
    do throws(RaftError) {
      try nodes[position].raft?.raw.bootstrap(peers: members.map { Peer(id: $0) })
    } catch {
      judge(.halted(nodes[position].id, reason: "it cannot be bootstrapped: \(error)"))
    }
  }

  /// The membership that the cluster begins with.
  package var initialConfState: ConfState {
    let learners = (0..<settings.learnerCount).map { NodeID(settings.nodeCount + 1 + $0) }
    return ConfState(voters: (1...settings.nodeCount).map(NodeID.init), learners: learners)
  }
}

extension Cluster {
  /// The first node whose disk has a write to finish. It goes by position, so that no node is copied.
  var firstWriting: NodeID? { nodes.indices.first { nodes[$0].isWriting }.map { nodes[$0].id } }

  /// What is due next as time goes by: a write, the arrival of a message, or a tick.
  package var nextDueInput: Input {
    if let firstWriting { return .persist(firstWriting) }
    guard let next = network.nextDeliverable, next.dueAt <= nextTickAt else { return .tick(nil) }
    return .deliver(next.number)
  }

  /// The node with this identifier. Complexity: linear in the number of nodes.
  public func node(_ id: NodeID) -> SimulatedNode? {
    position(of: id).map { nodes[$0] }
  }

  /// The protocol of the node with this identifier, while it is up.
  package func running(_ id: NodeID) -> RunningNode? { position(of: id).flatMap { nodes[$0].raft } }

  func position(of id: NodeID) -> Int? {
    nodes.indices.first { nodes[$0].id == id }
  }

  /// The highest term that has had a leader.
  var leaderTermLast: Term { newestLeader?.term ?? 0 }

  /// The live leader of the highest term, if there is one.
  public var leader: NodeID? {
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
  /// Carries out an input and everything that it sets off: readies, writes, messages, applying, the checks.
  @discardableResult
  public mutating func apply(_ input: Input) -> EventRecord {
    eventCount += 1
    noteCircumstancesBefore()
    cause = .input
    if settings.isRecorded { leaveRecordings(for: input) }
    carryOut(input)
    noteSplitVote()
    noteCircumstances()
    let record = EventRecord(number: eventCount, input: input, time: time, draft: exchange(&draft, with: EventDraft()))
    elections.note(record)
    noteReadRound(record)
    let nodes = nodes
    commits.noteCounts(of: record) { id in
      nodes.first { $0.id == id }?.raft?.replica.tracker.config.voters.incoming.voters.ids ?? []
    }
    return record
  }

  /// Whoever acts leaves the recordings: from there on the cluster is simulated.
  private mutating func leaveRecordings(for input: Input) {
    if case .recorded = input { return }
    leaveRecordings()
  }

  mutating func carryOut(_ input: Input) {
    switch input {
    case .propose(let node, let value): propose(.record(value), at: node)
    case .put(let node, let key, let value): propose(.put(key: key, value: value), at: node)
    case .read(let node, let key): read(key, at: node)
    case .deliver(let number): deliver(number)
    case .drop(let number): drop(number)
    case .duplicate(let number): note(network.duplicate(number), number) { .duplicated($0) }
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
    case .mend(let links): setCut(links, false)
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
    case .lyingDisk(let node): keepDisk(node, isLying: true)
    case .copyDisk(let node): keepDisk(node, isLying: false)
    case .wipeDisk(let node): replaceDisk(node, byCopy: false)
    case .oldDisk(let node): replaceDisk(node, byCopy: true)
    case .holdApplication(let node, let isHeld): holdApplication(node, isHeld)
    case .recorded(let step): follow(step)
    }
  }

  private mutating func note(_ message: InFlightMessage?, _ number: MessageNumber, as fact: (InFlightMessage) -> Fact) {
    if let message { draft.add(fact(message)) } else { noteImpossible("message \(number) is not in flight") }
  }
}
