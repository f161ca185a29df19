import Raft
import Runs
import Simulation

/// Finds the minimal sets of deliveries and writes that reach a goal, by trying them on copies of the cluster.
struct DeliverySearch {
  /// The maximum number of single deliveries and writes that the search tries.
  static let deliveryCountMax: Int = 6000
  /// The maximum number of events spent on cascading steps. Such a step delivers one message and then every message that results from it.
  static let followedEventCountMax: Int = 600
  /// The maximum number of events that the search simulates when it tries pre-vote deliveries. Each one may trigger a whole election.
  static let ballotEventCountMax: Int = 1500
  /// The maximum number of deliveries and writes that one step may trigger.
  static let cascadeEventCountMax: Int = 2000
  /// The search is skipped if more messages and writes than this are pending, because every trial copies them all while the user waits.
  static let waitingCountMax: Int = 400

  let start: Cluster
  let steps: [WhyNot.Step]
  let goal: Goal
  let isBroad: Bool
  var isComplete: Bool = true
  var isDeliveryInsufficient: Bool = false

  /// Returns the sets of steps that reach the goal, smallest first.
  ///
  /// The search starts with individual deliveries, because they give the clearest explanation. If those don't reach the goal, the search
  /// tries cascading steps. A cascading step also delivers every message that it triggers. The search tries each such step alone, then
  /// all of them together, and finally combinations of them.
  mutating func run() -> [[WhyNot.Step]] {
    isComplete = !start.isTooBusyToSearch
    guard isComplete else { return [] }
    let budget: Int = steps.first?.includesCascade == true ? Self.ballotEventCountMax : Self.deliveryCountMax
    var plain = MinimalSets(from: start, steps: steps, costMax: budget, goal: goal.isReached)
    let found: [[WhyNot.Step]] = steps.isEmpty ? [] : plain.find(sizes: 1...steps.count)
    isComplete = !plain.hasGivenUp
    if !found.isEmpty || !isBroad { return found }
    let all: [WhyNot.Step] = CandidateSteps.followed(in: start, to: destination)
    var followed = MinimalSets(from: start, steps: all, costMax: Self.followedEventCountMax, goal: goal.isReached)
    let single: [[WhyNot.Step]] = followed.find(sizes: 1...1)
    let direct: [[WhyNot.Step]] = single.filter { $0.allSatisfy(isDirect) }
    if !single.isEmpty { return direct.isEmpty ? single : direct }
    var end: Cluster = start
    let quiesces: Bool = end.deliverEverything()
    if quiesces && goal.isReached(in: end) { return [[WhyNot.Step(link: Link(from: noNode, to: noNode), isEverything: true)]] }
    isDeliveryInsufficient = quiesces && end.eventCount > start.eventCount
    let several: [[WhyNot.Step]] = all.count > 1 ? followed.find(sizes: 2...all.count) : []
    isComplete = isComplete && quiesces && !followed.hasGivenUp
    return several
  }

  /// The only node at which the goal can be reached, if there is one. The search skips messages that cannot affect this node.
  private var destination: NodeID? {
    switch goal.subject {
    case .elect(let node): node
    case .read(let number): start.pendingRead(number)?.node
    case .commit, .fastTrack, .lag: nil
    }
  }

  /// Whether a step advances the goal directly, rather than through a side effect.
  private func isDirect(_ step: WhyNot.Step) -> Bool {
    guard let kind = step.kind else { return true }
    return switch goal.subject {
    case .lag(let node): MessageKind.replication.contains(kind) && (step.link.from == node || step.link.to == node)
    case .commit, .fastTrack: ![.heartbeat, .heartbeatResponse, .readIndex, .readIndexResponse].contains(kind)
    case .elect(let node): !MessageKind.replication.contains(kind) || step.link.from == node || step.link.to == node
    case .read: true
    }
  }
}

/// A type that search steps can be applied to, such as a `Cluster`.
protocol StepTarget {
  var state: Cluster { get }
  mutating func take(_ input: Input)
}

extension StepTarget {
  /// Performs the step's delivery or disk writes. If `step.answerTo` is set, also delivers the resulting reply.
  ///
  /// - Returns: false if the step is not possible.
  @discardableResult
  mutating func complete(_ step: WhyNot.Step) -> Bool {
    if step.isEverything { return state.nextStepInput != .tick(nil) && deliverEverything() }
    let first: Int = state.eventCount + 1
    let replier: NodeID = step.message == nil ? step.link.from : step.link.to
    if let message = step.message {
      guard state.network.message(message) != nil else { return false }
      deliver(message, to: replier)
    } else {
      guard state.canWrite(replier) else { return false }
      for _ in 0..<step.writeCount where state.canWrite(replier) { take(.persist(replier)) }
    }
    func triggered(in state: Cluster) -> [InFlightMessage] {
      state.network.messages.filter { $0.sentByEvent >= first && state.network.status(of: $0) == .inFlight }
    }
    for _ in 0..<(step.includesCascade ? DeliverySearch.cascadeEventCountMax : 0) {
      guard let next = triggered(in: state).first else { break }
      deliver(next.number, to: next.message.to)
    }
    guard let receiver = step.answerTo else { return true }
    for reply in triggered(in: state) where reply.link == Link(from: replier, to: receiver) { deliver(reply.number, to: receiver) }
    return true
  }

  /// Completes writes and delivers messages until only a tick could change anything.
  ///
  /// - Returns: false if the nodes never stop exchanging messages.
  @discardableResult
  mutating func deliverEverything() -> Bool {
    for _ in 0..<DeliverySearch.cascadeEventCountMax {
      let next: Input = state.nextStepInput
      if next == .tick(nil) { return true }
      take(next)
    }
    return false
  }

  /// Delivers a message and completes the resulting disk writes. If the node already had writes queued, no writes are completed, so that
  /// the search can try each write as a separate step.
  ///
  /// Delivering a vote request always completes all queued writes. A write queued before the request can't decide an election by itself, so
  /// it is not worth trying as a separate step.
  private mutating func deliver(_ message: MessageNumber, to node: NodeID) {
    let wasBusy: Bool = state.network.message(message)?.message.kind.asksForVote != true && state.hasWaitingWrites(node)
    take(.deliver(message))
    if !wasBusy { flushDisk(of: node) }
  }

  mutating func flushDisk(of node: NodeID) {
    while state.canWrite(node) { take(.persist(node)) }
  }
}

extension Cluster: StepTarget {
  var state: Cluster { self }
  var isTooBusyToSearch: Bool { waitingCount > DeliverySearch.waitingCountMax }

  mutating func take(_ input: Input) { apply(input) }
}

extension Rehearsal: StepTarget {
  mutating func take(_ input: Input) { apply(input) }
}
