import Raft
import Runs
import Simulation

/// One random schedule: the cluster plays as it would by itself, apart from a few disturbances.
struct RandomWalk {
  static let disturbanceCountMax: Int = 10
  /// Enough for an election timeout of five nodes, and the election after it.
  static let eventCountMax: Int = 300
  /// The numbers of events between two disturbances. Most races are decided within a wave or two of messages.
  private static let gaps: [Int] = [0, 0, 0, 0, 1, 2, 3, 5, 8, 13, 30]
  private static let subsetSizes: [Int] = [2, 3, 5, 8, 20]
  /// Delays, in ticks: past the present exchange, past a leader's decision, and past a proposer's retry.
  private static let delayTicks: [UInt64] = [1, 3, 6]

  private(set) var walker: Walker
  /// How many disturbances there have been.
  private(set) var usedCount: Int = 0

  private let model: SimulationModel
  private var budgetUsed = OnwardBudgetUsed()

  init(_ walker: Walker, model: SimulationModel) {
    self.walker = walker
    self.model = model
  }

  private var cluster: Cluster { walker.cluster }

  mutating func walk(disturbanceCount: Int, severity: Disturbance.Severity) {
    let disturbances = drawSubset(of: Disturbance.all(upTo: severity))
    for _ in 0..<disturbanceCount where !walker.hasSucceeded {
      play(eventCountMax: walker.draw(from: Self.gaps) ?? 0)
      disturb(byOneOf: disturbances)
      usedCount += 1
    }
    play(eventCountMax: Self.eventCountMax)
  }

  /// With a few kinds, a walk repeats one often enough for three campaigns at once (Groce and others, "Swarm Testing", 2012).
  private mutating func drawSubset(of all: [Disturbance]) -> [Disturbance] {
    let count = walker.draw(from: Self.subsetSizes) ?? all.count
    return (0..<count).compactMap { _ in walker.draw(from: all) }
  }

  private mutating func play(eventCountMax: Int) {
    for _ in 0..<eventCountMax where !walker.hasSucceeded {
      let input = cluster.nextDueInput
      let isIdle = input == .tick(nil) && (cluster.hasFinishedWork || !cluster.isQuorumAlive)
      if isIdle { return }
      walker.apply(input)
    }
  }

  private mutating func disturb(byOneOf disturbances: [Disturbance]) {
    let steps = model.choices(in: cluster, budgetUsed: budgetUsed)
    var remaining = disturbances
    while let disturbance = walker.draw(from: remaining) {
      let inputs = inputs(for: disturbance, steps: steps)
      for input in inputs { walker.apply(input) }
      if !inputs.isEmpty { return }
      remaining.removeAll { $0 == disturbance }
    }
  }

  /// Empty if the disturbance is impossible now.
  private mutating func inputs(for disturbance: Disturbance, steps: [OnwardChoice]) -> [Input] {
    switch disturbance {
    case .step(let kind):
      guard let step = walker.draw(from: steps.filter { $0.kind == kind }) else { return [] }
      budgetUsed.note(kind)
      let staysDown = kind == .crash && walker.draw(from: [true, true, false]) == true
      return staysDown ? [step.inputs[0]] : step.inputs
    case .crashSender:
      guard let sender = walker.draw(from: movingMessages)?.sender, steps.contains(where: { $0.kind == .crash && $0.node == sender }) else {
        return []
      }
      budgetUsed.note(.crash)
      return [.crash(sender, .now)] + movingMessages.filter { $0.sender == sender }.map { .drop($0.number) }
    case .delayMessages:
      let microseconds = (walker.draw(from: Self.delayTicks) ?? 1) * cluster.settings.tickMicroseconds
      return drawMessages().map { .delay($0, microseconds: microseconds) }
    case .dropMessages: return drawMessages().map { .drop($0) }
    case .duplicateMessage: return drawMessages().prefix(1).map { .duplicate($0) }
    case .heal: return cluster.network.cutLinks.isEmpty && cluster.network.blocked.isEmpty ? [] : [.heal]
    case .isolateNode:
      let nodes = cluster.nodes.map { $0.id }
      guard cluster.network.cutLinks.isEmpty, nodes.count > 1, let node = walker.draw(from: nodes) else { return [] }
      return [.cut(nodes.filter { $0 != node }.flatMap { Link.both(node, $0) })]
    }
  }

  private var movingMessages: [InFlightMessage] {
    let network = cluster.network
    return network.messages.filter { !$0.isHeartbeat && network.status(of: $0) == .inFlight }
  }

  /// One message in flight, all or all other messages of its sender, or those of its receiver or of its kind.
  private mutating func drawMessages() -> [MessageNumber] {
    let moving = movingMessages
    guard let one = walker.draw(from: moving) else { return [] }
    let fromSender = moving.filter { $0.sender == one.sender }
    let groups = [
      [one], fromSender, fromSender.filter { $0.number != one.number }, moving.filter { $0.message.to == one.message.to },
      moving.filter { $0.message.kind == one.message.kind },
    ]
    return walker.draw(from: groups)?.map { $0.number } ?? []
  }
}
