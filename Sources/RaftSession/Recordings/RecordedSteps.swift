import Raft
import RaftRecording
import RaftSimulation

/// Gathers what recordings say into events as a simulated cluster has them: something reaches a node, and all that the node does about it.
///
/// ```
/// tick  tick  message  ready  advance  tick  message  ready …
/// └───────── one event ─────────────┘  └──── the next ──────
/// ```
struct RecordedSteps {
  /// How much later, in microseconds, what a node does still belongs to what made it do so.
  private static let followUpTimeMax: UInt64 = 10_000
  /// How long before the end of everything, in microseconds, the end of a recording says nothing of the node.
  private static let endTimeMax: UInt64 = 1_000_000
  /// How many ticks wait for something to happen.
  private static let ticksMax = 5

  private struct Group {
    let node: NodeID
    let time: UInt64
    var event: RecordedStep.Event
  }

  /// The events that were not handed out yet.
  private var groups: [Group] = []
  /// How many were.
  private var settledCount = 0
  /// The last event of each node, by its place among all.
  private var last: [NodeID: Int] = [:]
  private var newestTime: UInt64 = 0
  /// Ticks that nothing came of yet, and the time of the last.
  private var ticks: [NodeID: (count: Int, time: UInt64)] = [:]
  private var start: UInt64?
  /// How many ticks each node has counted since when.
  private var clocks: [NodeID: (first: UInt64, last: UInt64, count: UInt64)] = [:]

  /// Takes what happened next.
  mutating func add(_ step: MergedStep) {
    if start == nil { start = step.time }
    newestTime = step.time
    switch step.event {
    case .begins(let heading, let beginning): begin(heading, beginning, step)
    case .ends(let reason):
      flushTicks(of: step.node)
      append(step.node, step.time, .ends(reason))
      last[step.node] = nil
    case .takes(.tick): tick(step)
    case .takes(let input): take(input, step)
    }
  }

  /// The events, with their times since the first.
  mutating func finish() -> [RecordedStep] {
    for node in ticks.keys.sorted() { flushTicks(of: node) }
    return groups.filter { !isLastEnd($0) }.map(step)
  }

  /// All recordings end some time, and none at the same moment: that nothing follows is no news.
  private func isLastEnd(_ group: Group) -> Bool {
    if case .ends(MergedStep.endOfRecording) = group.event { group.time + Self.endTimeMax >= newestTime } else { false }
  }

  /// Takes out the events that nothing more can belong to.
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

  /// How long a tick is, in microseconds, by the node that has counted most of them; nil where nobody has.
  var tickMicroseconds: UInt64? {
    let clock = clocks.sorted { $0.key < $1.key }.map(\.value).max { $0.count < $1.count }
    guard let clock, clock.count > 1 else { return nil }
    return max((clock.last - clock.first) / (clock.count - 1), 1)
  }

  private mutating func begin(_ heading: Heading, _ beginning: MergedStep.Beginning, _ step: MergedStep) {
    flushTicks(of: step.node)
    let node = heading.node.recordingDecisions ?? heading.node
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
      // Taken out first, so that the list is not copied.
      groups[position].event = .takes([])
      inputs.append(input)
      groups[position].event = .takes(inputs)
      return
    }
    append(step.node, step.time, .takes([NodeInput](repeating: .tick, count: waiting) + [input]))
  }

  /// Where the last event of a node is, unless it was handed out.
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
