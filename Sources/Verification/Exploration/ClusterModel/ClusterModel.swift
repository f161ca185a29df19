import Raft
import Simulation
import StateSearch

/// A search model of a small cluster in which every node runs the real Raft core. The type parameter sets the granularity of a step.
struct ClusterModel<Steps: StepGranularity>: Sendable {
  let bounds: ExplorationBounds
  let broken: BrokenRules
  /// The safety properties to check.
  let properties: [ExplorationViolation.Property]
  var table: NodeTable
  let checksDirectCommits: Bool
  let checksMoves: Bool
  /// The memoized conclusions of proposers.
  var directCommits: [DirectWitness: Int] = [:]
  /// The violation caused by the last step, if any.
  private(set) var violation: ExplorationViolation?
  /// Whether to explore every way of breaking a tie between competing values, rather than only the way that the Raft core implements.
  let triesBothTies: Bool
  /// The steps to run before the search starts.
  private(set) var prefix: [ScheduleStep]

  private var chosenTies: TieWinners = []
  /// The log indexes at which the last action encountered a tie between values, accumulated over all tie-break choices tried so far.
  private var openTies: TieWinners = []
  /// The ways of breaking ties that have already been tried for the last action, not counting the default.
  private var takenTies: [TieWinners] = []
  /// For each CPU core, maps the interned IDs in that core's `NodeTable` to the IDs in this model's table.
  private var known: [IDMapping] = []
  /// Whether each node state has been counted in the coverage, indexed by ID.
  private var isCounted: [Bool] = []

  init(
    bounds: ExplorationBounds, mutants: [Mutant], properties: Set<ExplorationViolation.Property>, triesBothTies: Bool,
    swapsValues: Bool = true, prefix: [ScheduleStep] = []
  ) {
    self.triesBothTies = triesBothTies
    self.bounds = bounds
    self.prefix = prefix
    broken = mutants.broken
    checksDirectCommits = !bounds.isClassic && bounds.options.including(mutants.broken)[.direct]
    checksMoves = checksDirectCommits && bounds.options.including(mutants.broken)[.moveLosers]
    self.properties = ExplorationViolation.Property.allCases.filter(properties.contains)
    // Symmetry reduction over values is only implemented for exactly two competing values per index.
    let areAlike = bounds.valuesPerIndex == 2 && !prefix.contains { $0.step.value ?? 0 >= 2 }
    let isSwapping = swapsValues && triesBothTies && areAlike && Steps.granularity == .macroSteps
    table = NodeTable(
      nodeCount: bounds.nodeCount, change: bounds.change, broken: mutants.broken,
      swapCount: isSwapping ? ValueSwap.count(userIndexMax: bounds.userIndexMax) : 1, granularity: Steps.granularity)
    table.distinguishesEncodings = bounds.distinguishesEncodings
  }

  func summary(_ state: SystemState, _ column: Int) -> NodeSummary { table[state.nodes[column]] }

  mutating func reportViolation(_ property: ExplorationViolation.Property, _ explanation: @autoclosure () -> String) {
    guard violation == nil, properties.contains(property) else { return }
    violation = ExplorationViolation(property: property, explanation: explanation())
  }
}

extension ClusterModel {
  private mutating func execute(_ step: MacroStep, _ state: inout SystemState) {
    switch step {
    case .propose(let node, let index, let value):
      state.introduce(value, at: index)
      apply(.proposal(index: index, value: value), to: node, &state)
    case .proposeAndCrash(let node, let index, let value):
      state.introduce(value, at: index)
      state.crashes += 1
      apply(.proposalBeforeCrash(index: index, value: value), to: node, &state)
    case .append(let node, let index, let value):
      state.introduce(value, at: index)
      apply(.append(index: index, value: value), to: node, &state)
    case .decide(let node): apply(.decide, to: node, &state)
    case .restart(let node): crash(node, &state)
    case .persist(let node): apply(.persist, to: node, &state)
    case .apply(let node): apply(.apply, to: node, &state)
    case .compact(let node):
      state.compactions += 1
      apply(.compact, to: node, &state)
    case .campaign, .campaignAgain, .answer, .win, .replicate, .snapshot, .change, .read, .deliver: Steps.execute(step, &state, &self)
    }
  }

  /// Applies an input to a node and routes the messages that the node sends in response.
  mutating func apply(_ stimulus: Stimulus, to node: NodeID, _ state: inout SystemState) {
    let column = Int(node) - 1
    let before = state.nodes[column]
    let outcome = table.outcome(of: before, stimulus, ties: chosenTies)
    openTies.formUnion(outcome.ties)
    if outcome.node != before {
      state.nodes[column] = outcome.node
      observe(column, before, &state)
    }
    for position in outcome.messages {
      let message: MessageID = table.sent[Int(position)]
      if checksDirectCommits {
        noteTestimony(in: message, &state)
        if table.envelope(message).to > NodeID(bounds.nodeCount) { continue }
      }
      Steps.send(message, &state, &self)
    }
  }

  /// Crashes and restarts a node, which loses its volatile state and all pending writes. To cover a crash that loses only some writes, the
  /// search also explores schedules in which the other writes are persisted before the crash.
  private mutating func crash(_ node: NodeID, _ state: inout SystemState) {
    state.crashes += 1
    apply(.restart, to: node, &state)
    if bounds.hasSlowDisks && !bounds.delaysEveryWrite && Int(state.crashes) >= bounds.crashesMax { makeDisksFast(&state) }
  }

  /// Switches every disk to synchronous writes. When no more crashes are allowed, the search can do this without missing any states (see
  /// `SystemState.slowDisks(_:)`). Pending writes are persisted one at a time, so that each response is checked against the disk's contents
  /// at the time the response is sent.
  private mutating func makeDisksFast(_ state: inout SystemState) {
    for column in 0..<bounds.nodeCount where summary(state, column).isDiskSlow {
      while summary(state, column).isWriting { apply(.persist, to: NodeID(column + 1), &state) }
      apply(.makeDiskFast, to: NodeID(column + 1), &state)
    }
  }
}

extension ClusterModel: SearchModel {
  mutating func initialStates() -> [SystemState] {
    var states: [SystemState] = []
    for start in SystemState.starts(&self) {
      states.append(runPrefix(start))
      if violation != nil { break }
    }
    return states
  }

  /// Runs the fixed steps that precede the search and returns the resulting state. If a step violates a safety property, the steps after it
  /// are removed from `prefix`.
  private mutating func runPrefix(_ start: SystemState) -> SystemState {
    var state = start
    for (number, step) in prefix.enumerated() {
      state = next(after: step, from: state) ?? state
      if violation == nil { continue }
      prefix.removeSubrange((number + 1)...)
      break
    }
    state.asleep = 0
    return state
  }

  mutating func next(after action: ScheduleStep, from state: SystemState) -> SystemState? {
    var next = state
    violation = nil
    chosenTies = action.ties
    if chosenTies.isEmpty {
      openTies = []
      takenTies.removeAll(keepingCapacity: true)
    }
    execute(action.step, &next)
    if checksMoves { checkMoves(next) }
    if checksDirectCommits { normalizeTestimonies(&next) }
    Steps.normalize(&next, self)
    let isSame = next.nodes == state.nodes && next.grants == state.grants && next.inFlight == state.inFlight
    if isSame && next.testimonies == state.testimonies && violation == nil { return nil }
    if !bounds.triesEveryOrder { next.asleep = Steps.asleep(in: next, after: action.step, from: state, self) }
    return next
  }

  /// Returns `action` with a tie-break that has not been tried yet. Rules R4 and R10 allow any tied value to win, so all are explored.
  /// Symmetry reduction over values and nodes also depends on exploring them all.
  mutating func nextVariant(of action: ScheduleStep) -> ScheduleStep? {
    if !triesBothTies || openTies.isEmpty { return nil }
    // `openTies` can grow between calls, because breaking one tie differently can lead to a new tie.
    guard let ties = openTies.subsets.first(where: { !takenTies.contains($0) }) else { return nil }
    takenTies.append(ties)
    return ScheduleStep(action.step, ties: ties)
  }

  func isWithinBoundary(_ state: SystemState) -> Bool {
    for column in 0..<bounds.nodeCount where table[state.nodes[column]].lastIndex > bounds.indexMax { return false }
    return true
  }

  func fingerprint(of state: SystemState) -> Fingerprint {
    var fingerprint = Steps.fingerprint(of: state, self)
    if bounds.distinguishesEncodings {
      for column in 0..<bounds.nodeCount { fingerprint.combine(table.exactFingerprints[Int(state.nodes[column])]) }
    }
    return fingerprint
  }

  func budgetUsed(in state: SystemState) -> BudgetUsed { state.budgetUsed }
  func kind(of action: ScheduleStep) -> Int { action.step.kind.rawValue }
  func step(to state: SystemState, by action: ScheduleStep) -> PackedStep { action.packed }
}

extension ClusterModel {
  func waiting(_ state: SystemState) -> SystemState { state }
  func state(_ waiting: SystemState, number: StateNumber, _ visited: borrowing VisitedStates<PackedStep>) -> SystemState { waiting }

  mutating func adopt(_ waiting: SystemState, from other: ClusterModel, core: Int) -> SystemState {
    while known.count <= core { known.append(IDMapping()) }
    return waiting.renumbered(from: other.table, into: &table, &known[core])
  }

  mutating func note(_ waiting: SystemState, by step: PackedStep?, in coverage: inout NodeCoverage) {
    if isCounted.count < table.summaries.count { isCounted += Array(repeating: false, count: table.summaries.count - isCounted.count) }
    if bounds.keepsFingerprints { coverage.states.append(Steps.fingerprint(of: waiting, self)) }
    var isFastAhead = false
    for column in 0..<bounds.nodeCount {
      let id = Int(waiting.nodes[column])
      if table.summaries[id].fast > table.summaries[id].commit { isFastAhead = true }
      if isCounted[id] { continue }
      isCounted[id] = true
      coverage.nodeStates.insert(table.exactFingerprints[id])
    }
    if isFastAhead && step != nil { coverage.statesFastAhead += 1 }
  }

  mutating func counterexample(
    _ steps: [PackedStep], from start: SystemState, _ violation: ExplorationViolation
  ) -> ExplorationReport.Counterexample {
    .init(schedule: prefix + resolved(steps.map(ScheduleStep.init(packed:)), from: start), violation: violation)
  }

  /// Replays a schedule to recover the full message for each delivery step. A stored step contains only the message's fingerprint.
  private mutating func resolved(_ schedule: [ScheduleStep], from start: SystemState) -> [ScheduleStep] {
    var state = start
    return schedule.map { step in
      defer { state = next(after: step, from: state) ?? state }
      guard case .deliver(let delivery) = step.step else { return step }
      let id = table.message(delivery, in: state)
      return ScheduleStep(id.map { .deliver(table.delivery($0)) } ?? step.step, ties: step.ties)
    }
  }
}
