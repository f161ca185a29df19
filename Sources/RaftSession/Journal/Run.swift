import Raft
import RaftSimulation

/// A run: a journal with a cursor, and the cluster as it is at the cursor. What a screen holds.
///
/// Acting at the end of a branch extends it; acting in the past begins a new branch, and the old future stays reachable.
public struct Run: Sendable {
  /// The cluster at the cursor. It is inlined, or whoever looks at one field would copy all of them.
  @inlinable public internal(set) var cluster: Cluster {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }
  @usableFromInline var box: Boxed<Cluster>
  /// The branch that the cursor is on.
  public private(set) var branch: Branch.ID = 0

  /// Whether the main branch belongs to a cluster that runs: only ``follow(_:staying:)`` adds to it, and whoever acts begins a branch.
  public private(set) var isLive = false
  /// The cluster at the end of the main branch, while a cluster runs and the cursor is elsewhere.
  @Boxed private var live: Cluster?

  private var journal = Journal()
  private var checkpoints: Checkpoints
  private var window = RecordWindow()

  /// Starts a run: all nodes up, no leader, logs empty.
  public init(settings: ClusterSettings) {
    let start = Cluster(settings: settings)
    box = Boxed(wrappedValue: start)
    checkpoints = Checkpoints(start: start)
  }

  /// How the cluster was set up.
  public var settings: ClusterSettings { cluster.settings }

  /// The number of the event behind which the cursor stands; 0 is the start.
  public var cursor: Int { cluster.eventCount }

  /// The number of the last event on the current branch.
  public var eventCount: Int { journal.branches[branch].eventCount }

  /// Whether nothing is recorded behind the cursor.
  public var isAtHead: Bool { cursor == eventCount }

  /// Whether the cursor is where a cluster that runs goes on by itself.
  public var isAtLiveHead: Bool { isLive && branch == 0 && isAtHead }

  /// All branches; the first is the main one.
  public var branches: [Branch] { journal.branches }

  /// The milestones of the current branch, ascending by event.
  public var milestones: [Milestone] { journal.milestones(of: branch) }
}

extension Run {
  /// Carries out an input: one event. In the past it begins a branch, unless it is what happened next there anyway.
  @discardableResult
  public mutating func act(_ input: Input) -> EventRecord {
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

  /// Goes one event forward: to the one that is recorded, or, at the end, to the oldest write that waits for a slow disk, or else the oldest
  /// deliverable message; when there is none, all clocks tick.
  @discardableResult
  public mutating func stepForward() -> EventRecord { redo() ?? act(looking { $0.nextStepInput }) }

  /// Goes one event forward as play mode does: to the one that is recorded, or, at the end, to whatever is due next.
  @discardableResult
  public mutating func playForward() -> EventRecord { redo() ?? act(looking { $0.nextDueInput }) }

  /// Steps on from the end of the branch until an event has happened that a timeline marks. Where none would, nothing happens at all: heartbeats
  /// of a cluster at rest are nothing to keep.
  ///
  /// - Parameter eventCountMax: how many events to look ahead at most: a cluster without a quorum may tick for ever and never get anywhere.
  /// - Returns: the record of the event that the timeline marks; nil where there is none in reach.
  @discardableResult
  public mutating func stepToMilestone(eventCountMax: Int) -> EventRecord? {
    var ahead = cluster
    guard let count = (1...eventCountMax).first(where: { _ in !ahead.apply(ahead.nextStepInput).milestones.isEmpty }) else { return nil }
    for _ in 1..<count { stepForward() }
    return stepForward()
  }

  /// What ``stepForward()`` does at the end of the branch.
  public func nextStepInput() -> Input { cluster.nextStepInput }

  /// What a step of one node alone does: the oldest message to it arrives; without one its clock ticks.
  public func nextStepInput(at node: NodeID) -> Input {
    if cluster.node(node)?.isWriting == true { return .persist(node) }
    let next = cluster.network.messages.first { $0.message.to == node && cluster.network.status(of: $0) == .inFlight }
    return next.map { .deliver($0.number) } ?? .tick(node)
  }

  /// What ``playForward()`` does at the end of the branch.
  public func nextPlayInput() -> Input {
    cluster.nextDueInput
  }

  /// Asks the cluster in place, before an event changes it anyway. Asked otherwise, it is copied.
  private mutating func looking(_ look: (inout Cluster) -> Input) -> Input { look(&cluster) }

  private mutating func redo() -> EventRecord? {
    guard let input = journal.input(of: cursor + 1, on: branch) else { return nil }
    let record = cluster.apply(input)
    window.append(record)
    return record
  }
}

/// A cluster that runs, whose events come by themselves.
extension Run {
  /// Adds what has happened to the main branch, wherever the cursor is.
  ///
  /// - Parameter staying: whether the cursor stays where it is, even at the end.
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
    // Taken out first, so that it is not copied.
    var end = live ?? mainEnd
    live = nil
    let record = end.apply(input)
    checkpoints.offer(Boxed(wrappedValue: end), on: 0)
    live = end
    journal.append(input, milestones: record.milestones, to: 0)
    return record
  }

  /// Hears that nothing more will follow: the main branch is like any other again.
  package mutating func stopFollowing() { (isLive, live) = (false, nil) }

  private var mainEnd: Cluster {
    var other = self
    other.checkout(0)
    return other.cluster
  }

  /// Keeps the cluster that runs before the cursor leaves it.
  private mutating func keepLiveHead() {
    if isAtLiveHead { live = cluster }
  }
}

extension Run {
  /// How many events before a place are computed again with it, since a screen shows them beside it.
  private static let eventsShownBefore = 96

  /// Goes to the state right after an event of the current branch; 0 is the start. Costs at most the events since the nearest checkpoint, and
  /// little for places close to one that was sought last.
  public mutating func seek(to event: Int) {
    let target = max(0, min(event, eventCount))
    if target == cursor { return }
    keepLiveHead()
    let nearest = checkpoints.nearest(to: max(0, target - Self.eventsShownBefore), on: branch, in: journal)
    if target < cursor || nearest.eventCount > cursor { cluster = nearest }
    checkpoints.expect(target, from: cursor, on: branch)
    while cursor < target, let input = journal.input(of: cursor + 1, on: branch) {
      window.append(cluster.apply(input))
      checkpoints.offer(box, on: journal.owner(of: cursor, on: branch))
      checkpoints.offerNear(box, target: target)
    }
  }

  /// Goes to a branch, at its end or at one of its events.
  public mutating func checkout(_ other: Branch.ID, at event: Int? = nil) {
    guard journal.branches.indices.contains(other) else { return }
    let target = max(0, min(event ?? journal.branches[other].eventCount, journal.branches[other].eventCount))
    keepLiveHead()
    branch = other
    window = RecordWindow()
    cluster = checkpoints.nearest(to: max(0, target - Self.eventsShownBefore), on: other, in: journal)
    seek(to: target)
  }

  /// Gives a branch a name.
  public mutating func rename(_ branch: Branch.ID, to name: String) {
    if journal.branches.indices.contains(branch) { journal.rename(branch, to: name) }
  }

  /// The next milestone behind an event of the current branch.
  public func nextMilestone(after event: Int) -> Int? { milestones.first { $0.event > event }?.event }

  /// The last milestone before an event of the current branch.
  public func previousMilestone(before event: Int) -> Int? { milestones.last { $0.event < event }?.event }

  /// The input of an event of the current branch.
  public func input(of event: Int) -> Input? { journal.input(of: event, on: branch) }
}

extension Run {
  /// The record of an event of the current branch. That of an old event is computed again.
  public func record(of event: Int) -> EventRecord? {
    guard event > 0, event <= eventCount else { return nil }
    return window.record(of: event) ?? records(event...event).first
  }

  /// The records of some events of the current branch: the recent ones are at hand, others are computed from the nearest checkpoint.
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

  /// The records of the events of the current branch behind one. They are computed together: one command can make more than are at hand.
  package func records(ofEventsAfter event: Int) -> [EventRecord] { event < eventCount ? records(event + 1...eventCount) : [] }

  /// The records of events of the current branch that end at one: that event's alone while it is kept, otherwise up to so many, which are
  /// computed again together.
  package func latestRecords(endingAt event: Int, countMax: Int) -> [EventRecord] {
    window.record(of: event).map { [$0] } ?? records(max(1, event - countMax + 1)...event)
  }

  /// A fingerprint of the state at the cursor: the same inputs give the same one on every machine.
  public func stateDigest() -> UInt64 { cluster.digest }
}
