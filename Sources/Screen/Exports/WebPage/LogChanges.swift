import Explanations
import Raft
import Runs
import Simulation

/// Tracks the log indexes whose appearance may have changed, so that the web page export doesn't have to rebuild whole logs at every event.
struct LogChanges {
  /// The parts of a node's state, other than its entries, that affect how its log is drawn.
  private struct NodeSummary {
    struct Slot: Hashable {
      let index: LogIndex
      let content: ContentID
    }

    let isAlive: Bool
    let leaderTerm: Term?
    let isUnknown: Bool
    let compacted: LogIndex
    let last: LogIndex
    let lastTerm: Term
    let knownCommit: LogIndex
    let slots: [Slot]
    let waitingWrites: [Message]

    init(_ node: SimulatedNode) {
      isAlive = node.isAlive
      isUnknown = node.isUnknown
      waitingWrites = node.waitingWrites
      knownCommit = max(node.raft?.knownCommit ?? node.disk.hardState.commit, node.application.appliedIndex)
      guard let replica: Replica = node.raft?.replica else {
        let disk: MemoryStorage = node.disk
        leaderTerm = nil
        compacted = disk.firstIndex() - 1
        last = disk.lastIndex()
        lastTerm = (try? disk.term(at: last)) ?? 0
        slots = disk.slots.map { Slot(index: $0.index, content: $0.content) }
        return
      }
      leaderTerm = replica.role == .leader ? replica.term : nil
      compacted = replica.log.firstIndex - 1
      last = replica.log.lastIndex
      lastTerm = replica.log.termOrZero(at: last)
      slots = replica.slots.entries.map { Slot(index: $0.index, content: $0.content) }
    }
  }

  /// After a safety violation, this many indexes at the end of the log are always treated as changed, because the violation can cause
  /// several entries to be highlighted.
  private static let violationIndexCount: LogIndex = 24

  private var nodes: [NodeSummary] = []
  private var lastCommitted: LogIndex = 0
  /// The lowest index to export. A recording can start at a very high index, so indexes that every node had already compacted are skipped.
  private var firstIndex: LogIndex = .max
  private var faultCount: Int = 0
  private var changed: ClosedRange<LogIndex>?

  /// Whether any node had a self-approved entry at the last call of ``take(from:)``.
  var hasSlots: Bool { nodes.contains { !$0.slots.isEmpty } }

  /// Records the indexes that an event modified. It must be called for every event.
  mutating func add(_ record: EventRecord) {
    for entry in record.touched { include(entry.index) }
    if case .recorded(let step) = record.input, case .begins = step.event { include(between: 0, .max) }
  }

  /// Returns a range of indexes that covers every change since the last call. It may extend beyond the end of the logs.
  mutating func take(from run: Run) -> ClosedRange<LogIndex>? {
    let cluster: Cluster = run.cluster
    let current: [NodeSummary] = cluster.nodes.map(NodeSummary.init)
    let faults: Int = cluster.diskFaults.count + cluster.violations.count
    if current.count != nodes.count || faults != faultCount { include(between: 0, .max) }
    include(between: lastCommitted, cluster.commits.lastIndex)
    for (old, new) in zip(nodes, current) {
      compare(old, new)
      // An entry is drawn as a conflict if it differs from the leader's log, so a change of leader can affect how any uncommitted index is
      // drawn. After a safety violation, a change of leader can affect committed indexes too.
      if old.leaderTerm != new.leaderTerm { include(between: cluster.violations.isEmpty ? lastCommitted : 0, .max) }
    }
    if !cluster.violations.isEmpty { include(between: run.indexLast - min(run.indexLast, Self.violationIndexCount), .max) }
    nodes = current
    lastCommitted = cluster.commits.lastIndex
    faultCount = faults
    defer { changed = nil }
    let oldest: LogIndex = current.filter { $0.last > 0 || !run.settings.isRecorded }.map { max($0.compacted, 1) }.min() ?? .max
    firstIndex = min(firstIndex, oldest)
    guard let range: ClosedRange<LogIndex> = changed, firstIndex != .max else { return nil }
    return max(range.lowerBound, firstIndex)...max(range.upperBound, firstIndex)
  }

  private mutating func compare(_ old: NodeSummary, _ new: NodeSummary) {
    if old.isUnknown != new.isUnknown { include(between: 0, .max) }
    include(between: old.compacted, new.compacted)
    include(between: old.last, new.last)
    include(between: old.knownCommit, new.knownCommit)
    if old.isAlive != new.isAlive || old.lastTerm != new.lastTerm { include(between: min(old.knownCommit, new.knownCommit), new.last) }
    if old.slots != new.slots {
      for slot in Set(old.slots).symmetricDifference(new.slots) { include(slot.index) }
    }
    for message in old.waitingWrites.difference(from: new.waitingWrites).map({ $0.element }) {
      for entry in message.storageWrite.entries { include(entry.index) }
      for case .insert(let entry) in message.storageWrite.slotWrites { include(entry.index) }
    }
  }

  private mutating func include(_ index: LogIndex) {
    changed = min(changed?.lowerBound ?? index, index)...max(changed?.upperBound ?? index, index)
  }

  /// Marks the indexes between two bounds as changed. The lower bound is exclusive and the upper bound is inclusive.
  private mutating func include(between one: LogIndex, _ other: LogIndex) {
    guard one != other else { return }
    include(min(one, other) + 1)
    include(max(one, other))
  }
}

extension CollectionDifference.Change {
  fileprivate var element: ChangeElement {
    switch self {
    case .insert(_, let element, _), .remove(_, let element, _): element
    }
  }
}
