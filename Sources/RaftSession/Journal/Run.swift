import Raft
import RaftSimulation

/// A journal, a cursor in it, and the cluster's state at the cursor.
///
/// Acting at the end of a branch extends it. Acting in the past forks a new branch and keeps the old one.
public struct Run: Sendable {
  /// The cluster at the cursor. The accessors are inlined so that reading one field doesn't copy the whole cluster.
  @inlinable public internal(set) var cluster: Cluster {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }
  @usableFromInline var box: Boxed<Cluster>
  /// The branch that the cursor is on.
  public private(set) var branch: Branch.ID = 0

  /// Whether the main branch mirrors a live cluster. Only ``follow(_:staying:)`` extends it then, and any other action forks.
  public private(set) var isLive = false
  /// The state at the end of the live branch, while the cursor is elsewhere.
  @Boxed private var live: Cluster?

  private var journal = Journal()
  private var checkpoints: Checkpoints
  private var window = RecordWindow()

  /// Starts with every node running, no leader and empty logs.
  public init(settings: ClusterSettings) {
    let start = Cluster(settings: settings)
    box = Boxed(wrappedValue: start)
    checkpoints = Checkpoints(start: start)
  }

  public var settings: ClusterSettings { cluster.settings }

  /// The number of the last applied event. 0 is the start.
  public var cursor: Int { cluster.eventCount }

  /// The number of the last event on the current branch.
  public var eventCount: Int { journal.branches[branch].eventCount }

  /// Whether the cursor is at the end of its branch.
  public var isAtHead: Bool { cursor == eventCount }

  /// Whether the cursor follows a live cluster.
  public var isAtLiveHead: Bool { isLive && branch == 0 && isAtHead }

  /// All branches; the first is the main one.
  public var branches: [Branch] { journal.branches }

  /// The milestones of the current branch, in order.
  public var milestones: [Milestone] { journal.milestones(of: branch) }
}

extension Run {
  /// Applies an input as one event. In the past this forks a branch, unless the input is the next recorded one.
  @discardableResult
  public mutating func apply(_ input: Input) -> EventRecord {
    if !isAtHead || isAtLiveHead {
      if journal.input(of: cursor + 1, on: branch) == input, let record = redo() { return record }
      keepLiveHead()
      branch = journal.fork(from: branch, at: cursor)
      window.cut(after: cursor)
    }
    let record = cluster.apply(input)
    journal.append(input, milestones: record.milestones, to: branch)
    window.append(record)
    checkpoints.offer(box, on: branch)
    return record
  }

  /// Advances by one event. At the end of the branch, that is the oldest pending write, else the oldest deliverable message, else a tick of
  /// every clock.
  @discardableResult
  public mutating func stepForward() -> EventRecord { redo() ?? apply(looking { $0.nextStepInput }) }

  /// Advances by one event. At the end of the branch, that is whatever is due next in simulated time.
  @discardableResult
  public mutating func playForward() -> EventRecord { redo() ?? apply(looking { $0.nextDueInput }) }

  /// Steps from the end of the branch to the next milestone. If there is none within reach, the run is unchanged, so that idle heartbeats
  /// don't fill the journal.
  ///
  /// - Parameter eventCountMax: How far to look ahead. A cluster without a quorum can tick forever.
  /// - Returns: The milestone's record, or nil if there is none.
  @discardableResult
  public mutating func stepToMilestone(eventCountMax: Int) -> EventRecord? {
    var ahead = cluster
    guard let count = (1...eventCountMax).first(where: { _ in !ahead.apply(ahead.nextStepInput).milestones.isEmpty }) else { return nil }
    for _ in 1..<count { stepForward() }
    return stepForward()
  }

  /// The input that ``stepForward()`` would apply at the end of the branch.
  public func nextStepInput() -> Input { cluster.nextStepInput }

  /// The next step of one node: its pending write, else its oldest incoming message, else a tick.
  public func nextStepInput(at node: NodeID) -> Input {
    if cluster.node(node)?.isWriting == true { return .persist(node) }
    let next = cluster.network.messages.first { $0.message.to == node && cluster.network.status(of: $0) == .inFlight }
    return next.map { .deliver($0.number) } ?? .tick(node)
  }

  /// The input that ``playForward()`` would apply at the end of the branch.
  public func nextPlayInput() -> Input {
    cluster.nextDueInput
  }

  /// Reads the cluster through `inout`, which avoids a copy.
  private mutating func looking(_ look: (inout Cluster) -> Input) -> Input { look(&cluster) }

  private mutating func redo() -> EventRecord? {
    guard let input = journal.input(of: cursor + 1, on: branch) else { return nil }
    let record = cluster.apply(input)
    window.append(record)
    return record
  }
}

extension Run {
  /// Appends a live event to the main branch, wherever the cursor is.
  ///
  /// - Parameter staying: Whether the cursor stays in place even if it is at the end.
  @discardableResult
  package mutating func follow(_ step: RecordedStep, staying: Bool = false) -> EventRecord {
    let input = Input.recorded(step)
    isLive = true
    if staying { keepLiveHead() }
    if isAtLiveHead && !staying {
      live = nil
      let record = cluster.apply(input)
      window.append(record)
      checkpoints.offer(box, on: 0)
      journal.append(input, milestones: record.milestones, to: 0)
      return record
    }
    // Moved out first, to avoid a copy on write.
    var end = live ?? mainEnd
    live = nil
    let record = end.apply(input)
    checkpoints.offer(Boxed(wrappedValue: end), on: 0)
    live = end
    journal.append(input, milestones: record.milestones, to: 0)
    return record
  }

  /// Ends live mode. The main branch then behaves like any other.
  package mutating func stopFollowing() { (isLive, live) = (false, nil) }

  private var mainEnd: Cluster {
    var other = self
    other.checkout(0)
    return other.cluster
  }

  /// Saves the live state before the cursor leaves it.
  private mutating func keepLiveHead() {
    if isAtLiveHead { live = cluster }
  }
}

extension Run {
  /// How many events before a seek target are replayed too, because the screen shows their records.
  package static let eventsShownBefore: Int = 160

  /// Moves to the state after an event of the current branch; 0 is the start. It replays from the nearest checkpoint, so a target near the
  /// last one is cheap.
  public mutating func seek(to event: Int) {
    let target = max(0, min(event, eventCount))
    if target == cursor { return }
    keepLiveHead()
    // The screen shows the events that lead up to the target, so replay them too, unless their records are still cached.
    let first: Int = max(0, target - Self.eventsShownBefore)
    let hasRecords: Bool = window.record(of: first + 1) != nil && window.record(of: target) != nil
    let nearest = checkpoints.nearest(to: hasRecords ? target : first, on: branch, in: journal)
    if target < cursor || nearest.eventCount > cursor { cluster = nearest }
    checkpoints.expect(target, from: cursor, on: branch)
    while cursor < target, let input = journal.input(of: cursor + 1, on: branch) {
      window.append(cluster.apply(input))
      checkpoints.offer(box, on: journal.owner(of: cursor, on: branch))
      checkpoints.offerNear(box, target: target)
    }
  }

  /// Switches to a branch, at the given event or at its end.
  public mutating func checkout(_ other: Branch.ID, at event: Int? = nil) {
    guard journal.branches.indices.contains(other) else { return }
    let target = max(0, min(event ?? journal.branches[other].eventCount, journal.branches[other].eventCount))
    keepLiveHead()
    branch = other
    window = RecordWindow()
    cluster = checkpoints.nearest(to: max(0, target - Self.eventsShownBefore), on: other, in: journal)
    seek(to: target)
  }

  public mutating func rename(_ branch: Branch.ID, to name: String) {
    if journal.branches.indices.contains(branch) { journal.rename(branch, to: name) }
  }

  public func nextMilestone(after event: Int) -> Int? { milestones.first { $0.event > event }?.event }

  public func previousMilestone(before event: Int) -> Int? { milestones.last { $0.event < event }?.event }

  public func input(of event: Int) -> Input? { journal.input(of: event, on: branch) }
}

extension Run {
  /// The record of an event of the current branch. Old records are recomputed.
  public func record(of event: Int) -> EventRecord? {
    guard event > 0, event <= eventCount else { return nil }
    return window.record(of: event) ?? records(event...event).first
  }

  /// The records of a range of events. Unless all are cached, they are recomputed from the nearest checkpoint.
  package func records(_ events: ClosedRange<Int>) -> [EventRecord] {
    let recent = events.compactMap(window.record)
    if recent.count == events.count { return recent }
    var state = checkpoints.nearest(to: events.lowerBound - 1, on: branch, in: journal)
    var records: [EventRecord] = []
    while state.eventCount < events.upperBound, let input = journal.input(of: state.eventCount + 1, on: branch) {
      let record = state.apply(input)
      if events.contains(record.number) { records.append(record) }
    }
    return records
  }

  /// The records after an event, in one replay. A single command can produce more events than the cache holds.
  package func records(ofEventsAfter event: Int) -> [EventRecord] { event < eventCount ? records(event + 1...eventCount) : [] }

  /// Records that end at `event`: only that one if it is cached, otherwise up to `countMax` from one replay.
  package func latestRecords(endingAt event: Int, countMax: Int) -> [EventRecord] {
    window.record(of: event).map { [$0] } ?? records(max(1, event - countMax + 1)...event)
  }

  /// A digest of the state at the cursor. The same inputs give the same digest on every machine.
  public func stateDigest() -> UInt64 { cluster.digest }
}
