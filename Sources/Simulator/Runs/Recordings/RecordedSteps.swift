import Raft
import RaftRecording
import Simulation

/// Groups a node's recorded inputs into events like the simulation's. Each event is a trigger, such as a message or a tick, plus everything
/// that the node does in response.
///
/// ```
/// tick  tick  message  ready  advance  tick  message  ready …
/// └───────── one event ─────────────┘  └──── the next ──────
/// ```
struct RecordedSteps {
  /// The time window for grouping inputs, in microseconds. A follow-up input such as `ready` joins an event only if it occurs within this
  /// time of the event's start.
  private static let followUpTimeMax: UInt64 = 10_000
  /// The tolerance for recordings that end at different times, in microseconds. A node is not shown as crashed if its recording ends within
  /// this time of the newest event.
  private static let endTimeMax: UInt64 = 1_000_000
  /// The maximum number of consecutive idle ticks that are combined into one event.
  private static let ticksMax = 5

  private struct Group {
    let node: NodeID
    let time: UInt64
    var event: RecordedStep.Event
  }

  /// The events that have not been returned yet.
  private var groups: [Group] = []
  private var settledCount = 0
  /// The position of each node's last event. Positions count from the first event, including events already removed from `groups`.
  private var last: [NodeID: Int] = [:]
  private var newestTime: UInt64 = 0
  /// For each node, the number of ticks not yet assigned to an event, and the time of the last one.
  private var ticks: [NodeID: (count: Int, time: UInt64)] = [:]
  private var start: UInt64?
  /// Each node's tick count, and the times of its first and last tick.
  private var clocks: [NodeID: (first: UInt64, last: UInt64, count: UInt64)] = [:]

  mutating func add(_ step: MergedStep) {
    if start == nil { start = step.time }
    newestTime = step.time
    switch step.event {
    case .begins(let header, let beginning): begin(header, beginning, step)
    case .ends(let reason):
      flushTicks(of: step.node)
      append(step.node, step.time, .ends(reason))
      last[step.node] = nil
    case .takes(.tick): tick(step)
    case .takes(let input): take(input, step)
    }
  }

  /// Returns all remaining events once the recordings have ended. Their times are relative to the first event.
  mutating func finish() -> [RecordedStep] {
    for node in ticks.keys.sorted() { flushTicks(of: node) }
    return groups.filter { !isLastEnd($0) }.map(step)
  }

  /// Returns whether `group` is the end of a node's recording and occurs at about the same time as the newest event. Nodes never stop
  /// recording at exactly the same time, so such an ending is hidden rather than displayed as a crash.
  private func isLastEnd(_ group: Group) -> Bool {
    if case .ends(MergedStep.endOfRecording) = group.event { group.time + Self.endTimeMax >= newestTime } else { false }
  }

  /// Removes and returns the oldest events, stopping at the first event that may still change.
  mutating func takeSettled() -> [RecordedStep] {
    let count = groups.indices.first { position in
      isLastEnd(groups[position])
        || last[groups[position].node] == settledCount + position && newestTime - groups[position].time <= Self.followUpTimeMax
    }
    let settled = groups.prefix(count ?? groups.count).map(step)
    groups.removeFirst(settled.count)
    settledCount += settled.count
    return settled
  }

  private func step(_ group: Group) -> RecordedStep {
    RecordedStep(node: group.node, time: group.time - (start ?? 0), event: group.event)
  }

  /// The average tick interval of the node with the most ticks, or nil until some node has ticked twice.
  var tickMicroseconds: UInt64? {
    let clock = clocks.sorted { $0.key < $1.key }.map { $0.value }.max { $0.count < $1.count }
    guard let clock, clock.count > 1 else { return nil }
    return max((clock.last - clock.first) / (clock.count - 1), 1)
  }

  private mutating func begin(_ header: RecordingHeader, _ beginning: MergedStep.Beginning, _ step: MergedStep) {
    flushTicks(of: step.node)
    let node = header.node.recordingDecisions ?? header.node
    let kind: RecordedStep.Beginning =
      switch beginning {
      case .first: .first
      case .continues: .continues
      case .afterGap: .afterGap
      }
    append(step.node, step.time, .begins(RecordedNode(node), kind))
    last[step.node] = nil
  }

  private mutating func tick(_ step: MergedStep) {
    clocks[step.node, default: (step.time, step.time, 0)].last = step.time
    clocks[step.node]?.count += 1
    ticks[step.node] = ((ticks[step.node]?.count ?? 0) + 1, step.time)
    if ticks[step.node]?.count == Self.ticksMax { flushTicks(of: step.node) }
  }

  private mutating func take(_ input: NodeInput, _ step: MergedStep) {
    let waiting = ticks.removeValue(forKey: step.node)?.count ?? 0
    if waiting == 0, input.isFollowUp(at: step.node), let position = position(ofLastOf: step.node),
      case .takes(var inputs) = groups[position].event,
      step.time - groups[position].time <= Self.followUpTimeMax
    {
      // Clear the event first so that `inputs` is uniquely referenced. Otherwise appending would copy the array.
      groups[position].event = .takes([])
      inputs.append(input)
      groups[position].event = .takes(inputs)
      return
    }
    append(step.node, step.time, .takes([NodeInput](repeating: .tick, count: waiting) + [input]))
  }

  /// Returns the position of a node's last event in `groups`, or nil if that event was already handed to the caller.
  private func position(ofLastOf node: NodeID) -> Int? { last[node].flatMap { $0 < settledCount ? nil : $0 - settledCount } }

  private mutating func flushTicks(of node: NodeID) {
    guard let waiting = ticks.removeValue(forKey: node) else { return }
    append(node, waiting.time, .takes([NodeInput](repeating: .tick, count: waiting.count)))
  }

  private mutating func append(_ node: NodeID, _ time: UInt64, _ event: RecordedStep.Event) {
    last[node] = settledCount + groups.count
    groups.append(Group(node: node, time: time, event: event))
  }
}
