import Raft
import Simulation

/// Bounds the memory use of a run that mirrors a live cluster.
///
/// A run can't drop its oldest events, because its checkers, commit records and checkpoints all refer to them. So when the run reaches
/// three quarters of the memory limit, a second run (the successor) starts from the nodes' current state and receives the same events. When
/// the first run reaches the limit, the successor replaces it.
///
/// ```
/// run         ●───────────────────────┤
/// successor                     ●─────┼─────────────────┤
/// ```
///
/// The caller may postpone the replacement while the user looks at old events. In the meantime, only the successor receives new events.
package struct LiveHistory: Sendable {
  /// The estimated memory use of one event, excluding payloads but including its share of the checkpoints.
  private static let bytesPerEvent: Int = 1024

  private let byteCountMax: Int
  private var byteCount: Int = 0
  private var successor: Run?
  private var successorByteCount: Int = 0
  /// The link faults since the last `heal`. They are not part of any node's state, so they must be replayed into each successor run.
  private var linkFaults: [RecordedStep] = []
  /// The first safety violation, kept even after the event that caused it has been discarded.
  package private(set) var firstViolation: Violation?

  package init(byteCountMax: Int = 128 << 20) { self.byteCountMax = byteCountMax }

  /// Whether the run has reached the memory limit. It then accepts no events until ``discardOldEvents(of:)`` is called.
  package var isFull: Bool { byteCount >= byteCountMax }

  /// Appends an event from the live cluster to `run`. If a shorter run is being built to replace `run`, appends the event there too.
  ///
  /// - Parameter staying: If true, the cursor does not advance to the new event, even if the cursor was at the end of the branch.
  /// - Returns: The event's record, or nil if `run` is full.
  @discardableResult
  package mutating func follow(_ step: RecordedStep, in run: inout Run, staying: Bool = false) -> EventRecord? {
    let size: Int = Self.bytesPerEvent + step.payloadByteCount
    if case .faultApplied(_, let links?) = step.event { if links == .heal { linkFaults = [] } else { linkFaults.append(step) } }
    let successorRecord: EventRecord? = successor?.follow(step)
    successorByteCount += size
    let record: EventRecord? = isFull ? nil : run.follow(step, staying: staying)
    if firstViolation == nil { firstViolation = (record ?? successorRecord)?.violations.first }
    if record != nil {
      byteCount += size
      startSuccessorIfDue(of: run)
    } else if successorByteCount >= byteCountMax / 2, let full: Run = successor {
      startSuccessor(of: full)
    }
    return record
  }

  /// If `run` has reached the memory limit, replaces it with a single-branch run that holds only the newest events, renumbered from 1.
  package mutating func discardOldEvents(of run: inout Run) {
    guard isFull, let next: Run = successor else { return }
    run = next
    byteCount = successorByteCount
    successor = nil
    startSuccessorIfDue(of: run)
  }

  private mutating func startSuccessorIfDue(of run: Run) {
    if successor == nil && byteCount >= byteCountMax / 4 * 3 { startSuccessor(of: run) }
  }

  private mutating func startSuccessor(of run: Run) {
    var end: Run = run
    if !end.isAtLiveHead { end.checkout(0) }
    let cluster: Cluster = end.cluster
    // Include only running nodes and the members they know of. This leaves out nodes that were removed and have stopped.
    let members: [NodeID] = cluster.nodes.filter { $0.isAlive }.flatMap { [$0.id] + $0.confState.voters + $0.confState.learners }
    let nodes: [NodeID] = Set(members).filter { (1...ClusterSettings.nodeIDMax).contains($0) }.sorted()
    var next = Run(settings: cluster.settings.showing(nodes))
    for node in cluster.nodes {
      if let event = node.openingEvent { next.follow(RecordedStep(node: node.id, time: cluster.time, event: event)) }
    }
    for step in linkFaults { next.follow(step) }
    successor = next
    successorByteCount = 0
  }
}

extension SimulatedNode {
  /// The event that recreates this node's current state in a new run, or nil if the state is unknown.
  fileprivate var openingEvent: RecordedStep.Event? {
    guard var node: RawNode<MemoryStorage> = raft?.raw else { return nil }
    // Apply the pending writes to the node's storage now, because the new run won't see the `Ready`s that started them.
    for write in waitingWrites { try? node.storage.write(write.storageWrite) }
    return .begins(RecordedNode(node), .first)
  }
}

extension RecordedStep {
  /// The estimated size of the entries in this step, in bytes. The entries in a node's initial state are not counted, because discarding
  /// old events would not free them.
  fileprivate var payloadByteCount: Int {
    switch event {
    case .begins(_, .first), .ends, .faultApplied: 0
    case .begins(let recorded, _): recorded.node.replica.log.allEntries.reduce(0) { $0 + $1.data.count + 64 }
    case .takes(let inputs): inputs.reduce(0) { $0 + $1.payloadByteCount }
    }
  }
}

extension NodeInput {
  fileprivate var payloadByteCount: Int {
    switch self {
    case .propose(let payloads): payloads.reduce(0) { $0 + $1.count + 512 }
    case .step(let message): message.entries.reduce(message.snapshot?.data.count ?? 0) { $0 + $1.data.count + 512 }
    case .snapshotRead(let snapshot): snapshot.data.count
    default: 0
    }
  }
}
