import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// Reads a request's life by replaying its part of the journal, so that a run stores nothing for it.
package struct LifeReader: Sendable {
  package private(set) var life: RequestLife
  private let branch: Branch.ID
  private let input: Input
  private let startTime: UInt64
  /// The state after the last event that has been read.
  private var cluster: Cluster
  private var request: TrackedRequest
  private var steps = LifeSteps()
  /// Nil once the request is answered or lost.
  private var cause: WaitCause?
  /// The last event that has been searched for a second commit.
  private var searchedEvent: Int

  package init?(_ id: RequestLife.ID, in run: Run) {
    guard let input = run.input(of: id) else { return nil }
    var cluster = run.cluster(after: id - 1)
    let record = cluster.apply(input)
    let records = cluster.requestHistory.records
    if let made = records.last, made.event == id {
      request = TrackedRequest(made)
      let name = (made.isRead ? "the read of " : "") + made.value.newsName
      life = RequestLife(id: id, name: name, node: made.node, row: records.count - 1)
    } else if let entry = input.membershipEntry, let node = record.facts.first?.nodeAskedForChange {
      request = TrackedRequest(change: entry, at: node)
      life = RequestLife(id: id, name: FallBack.label(EntryValue(entry)), node: node, row: nil)
    } else {
      return nil
    }
    self.input = input
    self.cluster = cluster
    branch = run.branch
    startTime = record.time
    searchedEvent = id
    read(record)
    readRest(of: run)
  }

  /// Reads the events that the run has gained. Returns false if its branch does not have the request.
  package mutating func update(for run: Run) -> Bool {
    guard run.input(of: life.id) == input else { return false }
    if run.branch != branch || run.eventCount < searchedEvent {
      guard let fresh = LifeReader(life.id, in: run) else { return false }
      self = fresh
    } else if run.eventCount > searchedEvent {
      readRest(of: run)
    }
    return true
  }

  private mutating func readRest(of run: Run) {
    let isWaiting = cause != nil
    while cause != nil, let input = run.input(of: cluster.eventCount + 1) {
      var diskQueues: [NodeID] = []
      if case .crash = input { diskQueues = Whereabouts(of: request, in: cluster).diskQueues }
      read(cluster.apply(input), formerDiskQueues: diskQueues)
    }
    if request.isCommitted && run.eventCount > searchedEvent { readSecondCommits(in: run) }
    searchedEvent = run.eventCount
    life.steps = steps.all
    if isWaiting {
      let reader = WaitReader(request, events: life.id...cluster.eventCount, startTime: startTime, in: run, last: cluster)
      life.list(reader.waits, of: run)
    }
    life.rivals = steps.rivals
    notePending()
    rewordLoss(in: run)
  }

  /// Which entry took a lost value's index may be known only later.
  private mutating func rewordLoss(in run: Run) {
    guard let row = life.row, row < run.requestCount, life.steps.last?.kind == .loss else { return }
    let record = run.cluster.requestHistory.records[row]
    if let loss = record.loss { life.steps[life.steps.count - 1].text = "it is lost: " + run.cluster.words(for: loss, of: record) }
  }

  /// The life ends with the same words as the row.
  private mutating func notePending() {
    var finder = StatusFinder(cluster)
    life.pending = nil
    if cause == nil { return }
    life.pending = life.row.map { finder.status(ofRequestAt: $0) } ?? finder.status(ofChange: request)
  }

  private mutating func read(_ record: EventRecord, formerDiskQueues: [NodeID] = []) {
    let sendsOnlyHeartbeats = record.context.sent.allSatisfy { $0.kind == .heartbeat || $0.kind == .heartbeatResponse }
    let awaitsHeartbeat = request.isCommitted || request.pendingRead(in: cluster) != nil
    if record.isRoutine && sendsOnlyHeartbeats && !awaitsHeartbeat { return }
    var event = LifeEvent(record, of: request, row: life.row, in: cluster)
    event.formerDiskQueues = formerDiskQueues
    request = event.request
    let former = cause
    cause = event.isLast ? nil : WaitFinder(request, in: cluster).cause
    event.changesCause = cause != former
    if request.index != 0 && life.indexes.last != request.index { life.indexes.append(request.index) }
    life.messages.formUnion(event.messages(following: life.messages))
    steps.read(event, at: record.time - startTime, messages: life.messages)
  }

  /// A second commit can come long after the answer, so the milestones are searched instead of replayed.
  private mutating func readSecondCommits(in run: Run) {
    for milestone in run.milestones(in: searchedEvent + 1...run.eventCount) {
      guard case .duplicated(let index, _, request.index) = milestone.development, let record = run.record(of: milestone.event) else {
        continue
      }
      let text = "it is committed again at index \(index), and applied only once"
      steps.insert(RequestLife.Step(event: record.number, microseconds: record.time - startTime, kind: .commit, text: text))
    }
  }
}

// MARK: At the cursor

extension LifeReader {
  package func isCopy(_ entry: Entry) -> Bool { request.isCopy(entry) }

  /// The "why not" question that is about this request.
  package func question(in run: Run) -> GoalSubject? {
    guard let request = request(in: run) else { return nil }
    if case .read(let number) = request.subject { return .read(number) }
    let isUntold = request.isCommitted && run.cluster.running(request.node)?.knownCommit ?? 0 < request.index
    if isUntold { return .lag(request.node) }
    guard request.index != 0 else {
      // No index was ever proposed for a value that its node dropped.
      if let row = life.row, run.cluster.requestHistory.records[row].loss != nil { return nil }
      return .commit(index: run.cluster.nextFreeIndex, content: nil)
    }
    return .commit(index: request.index, content: steps.content)
  }

  private func request(in run: Run) -> TrackedRequest? {
    guard run.cursor >= life.id else { return nil }
    if let row = life.row { return row < run.requestCount ? TrackedRequest(run.cluster.requestHistory.records[row]) : nil }
    var change = request
    change.isCommitted = request.isCommitted && request.index <= run.cluster.commits.lastIndex
    return change
  }
}

extension Fact {
  fileprivate var nodeAskedForChange: NodeID? {
    switch self {
    case .memberAsked(_, let node), .jointAsked(_, let node), .leaveAsked(let node): node
    default: nil
    }
  }
}
