import Raft
import Runs
import Simulation

/// Searches onward from a run's cursor for a schedule in which a condition comes about.
///
/// With five nodes, trying every schedule reaches only a few steps, and losing a value takes more. So random walks come first, the
/// mildest of each round before the others. A search of the shortest schedules comes last. A violation needs more coincidences than those walks
/// produce, so its search begins with walks in large steps.
///
/// An event costs more the more messages are in flight, so a busy cluster gets fewer walks, and the search takes about the same time.
package struct ScheduleSearch: Sendable {
  /// How many walks of each severity a round has.
  private static let roundSizes: [Int] = [150, 450]
  /// The walks of a round get longer by one disturbance after this many, so that a short schedule is found first.
  private static let walksPerLength: Int = 6
  /// After a success, this many more walks look for a shorter schedule that is no harsher.
  private static let improvingWalkCount: Int = 100
  /// The exhaustive search stops at this many states.
  private static let statesMax: Int = 2000
  /// Expanding a state takes as long as this many events of a walk.
  private static let eventsPerState: Int = 200
  /// With this many messages in flight, an event of a walk takes twice as long as with none.
  private static let messagesPerEvent: Int = 40

  private struct Plan: Sendable {
    let severity: Disturbance.Severity
    let disturbanceCount: Int

    /// With one or two disturbances fewer.
    func shortened(forWalk number: Int) -> Plan { Plan(severity: severity, disturbanceCount: max(disturbanceCount - 1 - number % 2, 1)) }
  }

  private static let allPlans: [Plan] = roundSizes.flatMap { size in
    Disturbance.Severity.allCases.flatMap { severity in
      (0..<size).map { Plan(severity: severity, disturbanceCount: disturbanceCount(ofWalk: $0)) }
    }
  }

  private static func disturbanceCount(ofWalk position: Int) -> Int {
    position == 0 ? 0 : 1 + position / walksPerLength % RandomWalk.disturbanceCountMax
  }

  /// The inputs that lead to the condition, once it has been found.
  package private(set) var schedule: [Input]?
  package private(set) var walkCount: Int = 0
  package private(set) var largeStepWalkCount: Int = 0
  package private(set) var isFinished: Bool = false

  private let start: Cluster
  private let model: SimulationModel
  private let tracker: ConditionTracker
  private let plans: [Plan]
  private let largeStepPlans: [LargeStepPlan]
  /// How many times as much as in an idle cluster an event costs.
  private let eventCost: Int
  private let statesMax: Int
  /// Proposes plain values, which are easier to read than the writes that a read needs.
  private let modelWithoutReads: SimulationModel
  /// The shortest walk that has succeeded, and the number of walks at which the search for a shorter one ends.
  private var best: (plan: Plan, inputs: [Input], lastWalk: Int)?
  private var exhaustive: Search<ConditionModel>

  package init(for condition: Expectation, from run: Run) {
    let firstPlans: [LargeStepPlan] = run.settings.messageBytesMax == 0 ? LargeStepPlan.forSingleEntries : []
    let largeStepPlans: [LargeStepPlan] = if case .violation = condition { firstPlans + LargeStepPlan.all } else { [] }
    self.init(for: condition, from: run, plans: Self.allPlans, largeStepPlans: largeStepPlans, statesMax: Self.statesMax)
  }

  /// Looks only for the violations that need a message to carry a part of the leader's log. `run` must send one entry in each.
  package init(inSingleEntriesFor condition: Expectation, from run: Run) {
    self.init(for: condition, from: run, plans: [], largeStepPlans: LargeStepPlan.forSingleEntries, statesMax: 0)
  }

  private init(for condition: Expectation, from run: Run, plans: [Plan], largeStepPlans: [LargeStepPlan], statesMax: Int) {
    let eventCost: Int = 1 + run.cluster.network.messages.count / Self.messagesPerEvent
    self.eventCost = eventCost
    self.plans = stride(from: 0, to: plans.count, by: eventCost).map { plans[$0] }
    self.largeStepPlans = stride(from: 0, to: largeStepPlans.count, by: eventCost).map { largeStepPlans[$0] }
    // A state also has more successors.
    self.statesMax = statesMax / (eventCost * eventCost)
    let isRequested = run.cluster.requests.contains { $0.value.tag == condition.value }
    start = run.cluster
    model = SimulationModel(from: run, bounds: Self.bounds(for: condition), firstValue: isRequested ? nil : condition.value)
    tracker = ConditionTracker(condition, in: run)
    exhaustive = Search(ConditionModel(model, condition: condition), coverage: (), stepsMax: model.bounds.stepsMax)
    var withoutReads = model.bounds
    withoutReads.readsMax = 0
    modelWithoutReads = SimulationModel(from: run, bounds: withoutReads)
  }

  private static func bounds(for condition: Expectation) -> OnwardBounds {
    var bounds = OnwardBounds()
    bounds.termsMax = 3
    bounds.proposalsMax = 3
    bounds.crashesMax = 2
    bounds.restartsMax = 4
    switch condition {
    case .read, .value, .unanswered: bounds.readsMax = 1
    case .members: bounds.changesMax = 1
    case .violation:
      bounds.readsMax = 3
      bounds.changesMax = 1
    default: break
    }
    return bounds
  }

  package var percentDone: Int { (largeStepWalkCount + min(walkCount, plans.count)) * 100 / (largeStepPlans.count + plans.count + 1) }

  /// Goes on for about so many events of an idle cluster.
  package mutating func advance(eventCount: Int) {
    var effort = 0
    while effort < eventCount && !isFinished {
      if largeStepWalkCount < largeStepPlans.count {
        effort += walkInLargeSteps() * eventCost
      } else if best != nil || walkCount < plans.count {
        effort += walk() * eventCost
      } else if statesMax > 0 {
        effort += expandState() * eventCost
      } else {
        isFinished = true
      }
    }
  }

  /// Returns the effort.
  private mutating func walkInLargeSteps() -> Int {
    let plan = largeStepPlans[largeStepWalkCount]
    let walker = Walker(number: largeStepWalkCount, from: start, tracker: tracker)
    var walk = LargeStepWalk(walker, model: plan.steps.contains(.read) ? model : modelWithoutReads, steps: plan.steps)
    if plan.isNarrow { walk.walkNarrowly(electionCount: plan.electionCount) } else { walk.walk(electionCount: plan.electionCount) }
    largeStepWalkCount += 1
    if walk.walker.hasSucceeded {
      schedule = walk.walker.inputs
      isFinished = true
    }
    return walk.walker.inputs.count + 1
  }

  /// Returns the effort.
  private mutating func walk() -> Int {
    let plan = best?.plan.shortened(forWalk: walkCount) ?? plans[walkCount]
    var walk = RandomWalk(Walker(number: walkCount, from: start, tracker: tracker), model: model)
    walk.walk(disturbanceCount: plan.disturbanceCount, severity: plan.severity)
    walkCount += 1
    if walk.walker.hasSucceeded {
      let used = Plan(severity: plan.severity, disturbanceCount: walk.usedCount)
      best = (used, walk.walker.inputs, best?.lastWalk ?? walkCount + max(Self.improvingWalkCount / eventCost, 1))
    }
    if let best, best.plan.disturbanceCount <= 1 || walkCount == best.lastWalk {
      schedule = best.inputs
      isFinished = true
    }
    return walk.walker.inputs.count + 1
  }

  /// Returns the effort.
  private mutating func expandState() -> Int {
    let canContinue = exhaustive.search(states: 1, statesMax: statesMax)
    schedule = exhaustive.counterexample
    isFinished = !canContinue || exhaustive.progress.states >= statesMax
    return Self.eventsPerState
  }
}
