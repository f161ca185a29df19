import Raft
import Runs
import Simulation

/// A way to decide a goal, which a copy of the cluster has gone.
struct Remedy: Hashable, Sendable {
  /// The faults that it begins by undoing.
  let faults: [Fault]
  /// Its other commands, apart from letting time pass.
  let actions: [Input]
  /// All of its inputs, one for each event.
  let inputs: [Input]
  let outcome: GoalOutcome
}

/// Finds the remedy that asks least of the user: waiting, a command, or repairs and then commands.
struct RemedySearch {
  private static let actionCountMax: Int = 10
  /// The maximum number of events to simulate while leaving out faults that can stay.
  private static let shrinkEventCountMax: Int = 2500

  private let goal: Goal
  private let shortcuts: [[Input]]
  private let suspects: [Fault]
  private let action: (Cluster) -> Input?
  private var experiment: FaultExperiment
  private var cost: Int = 0

  private(set) var best: Remedy?
  /// What comes of doing nothing. Nil if that decides nothing soon.
  private(set) var waiting: (outcome: GoalOutcome, ticks: Int)?
  /// Whether the best remedy works much sooner if the run is stepped, which gets around slow links and drifting clocks.
  private(set) var isHeldUpByTiming: Bool = false

  private var cluster: Cluster { experiment.cluster }
  var isComplete: Bool { !cluster.isTooBusyToSearch }

  /// - Parameter action: Returns the next command to run when the cluster has settled without reaching the goal.
  init(for findings: Findings, action: @escaping (Cluster) -> Input?) {
    goal = findings.goal
    shortcuts = findings.shortcuts
    suspects = findings.stateClaims.compactMap { $0.namedFault }
    experiment = findings.finder.experiment
    self.action = action
  }

  mutating func run() {
    guard isComplete else { return }
    wait()
    for inputs in shortcuts where best.map(isIdeal) != true {
      let end = experiment[after: inputs].play(atMost: 0, until: goal.isDecided)
      guard let outcome = goal.outcome(from: cluster, to: end.state) else { continue }
      keepIfBetter(Remedy(faults: [], actions: inputs, inputs: experiment[after: inputs].inputs(upTo: end), outcome: outcome))
    }
    if best?.outcome.harm != 0 { repair() }
    guard let best, !cluster.unusualTimings.isEmpty else { return }
    var played = Future(cluster, after: best.faults.repairs + best.actions, isTimed: true)
    guard best.actions.count <= 1 else { return }
    let ticks: Int? = played.firstTick(where: goal.isDecided)?.number
    // A smaller loss than an election timeout may be the luck of the timers.
    isHeldUpByTiming = ticks ?? .max >= best.inputs.count { $0 == .tick(nil) } + cluster.settings.electionTicks
    if ticks == nil { waiting = nil }
  }

  private func isIdeal(_ remedy: Remedy) -> Bool { remedy.outcome.harm == 0 && !goal.isOnlyFilled(by: remedy.outcome) }

  private mutating func keepIfBetter(_ remedy: Remedy?) {
    guard let remedy else { return }
    if best.map({ remedy.outcome.harm < $0.outcome.harm || isIdeal(remedy) && !isIdeal($0) }) ?? true { best = remedy }
  }

  private mutating func wait() {
    // Nodes without a quorum may yet learn of a configuration in which they have one.
    let mayGainQuorum: Bool = cluster.actingLeader == nil && cluster.nodes.contains { $0.uncommittedChange != nil }
    let end = experiment[after: []].play(toward: goal, idleTicksMax: mayGainQuorum ? .max : 2 * cluster.settings.electionTicks)
    guard let outcome = goal.outcome(from: cluster, to: end.state) else { return }
    let inputs: [Input] = experiment[after: []].inputs(upTo: end)
    best = Remedy(faults: [], actions: [], inputs: inputs, outcome: outcome)
    let needsRestart: Bool = inputs.contains { if case .restart = $0 { true } else { false } }
    if !needsRestart { waiting = (outcome, end.number) }
  }

  /// Undoes the faults that the answer names or, if that fails, all of them. Then leaves out those that can stay.
  private mutating func repair() {
    let harmless: [Fault] = cluster.faults.withoutArmedCrashes
    // A new proposal could fill an index too, but would leave the value that waits for it where it is.
    let isValueWaiting: Bool = !cluster.pendingProposals.isEmpty
    for mayAct in isValueWaiting ? [false, true] : [true] {
      for faults in [harmless.filter(suspects.contains), harmless, cluster.faults] {
        guard var found = attempt(faults, mayAct: mayAct), best == nil || found.outcome.replaced == nil else { continue }
        cost = 0
        for fault in faults.reversed() where cost < Self.shrinkEventCountMax {
          guard let smaller = attempt(found.faults.filter { $0 != fault }, mayAct: mayAct) else { continue }
          let isAsGood: Bool = smaller.outcome.harm <= found.outcome.harm && (isIdeal(smaller) || !isIdeal(found))
          if isAsGood && smaller.actions.count <= found.actions.count { found = smaller }
        }
        keepIfBetter(found)
        if found.outcome.harm == 0 { return }
      }
    }
  }

  private mutating func attempt(_ faults: [Fault], mayAct: Bool) -> Remedy? {
    var opening: [Input] = faults.repairs
    var actions: [Input] = []
    while true {
      let end = experiment[after: opening].play(toward: goal, idleTicksMax: cluster.settings.heartbeatTicks + 1)
      let inputs: [Input] = experiment[after: opening].inputs(upTo: end)
      cost += inputs.count
      if let outcome = goal.outcome(from: cluster, to: end.state) {
        return Remedy(faults: faults, actions: actions, inputs: inputs, outcome: outcome)
      }
      guard mayAct, actions.count < Self.actionCountMax, let next = nextAction(in: end.state, after: actions) else { return nil }
      // The first action may not need the wait before it.
      let atOnce: [Input] = faults.repairs + [next]
      let isPrompt: Bool = actions.isEmpty && experiment.firstTick(after: atOnce, atMost: 0, where: goal.isReached) != nil
      opening = isPrompt ? atOnce : inputs + [next]
      actions.append(next)
    }
  }

  private func nextAction(in state: Cluster, after done: [Input]) -> Input? {
    guard state.isQuorumAlive else { return nil }
    // The nodes whose timers expire first may keep failing, so the one with the best log campaigns.
    guard let next = state.leader == nil ? state.referenceNode.map(Input.campaign) : action(state) else { return nil }
    if case .propose = next { return state.isSettled || done.isEmpty ? next : nil }
    return done.last == next ? nil : next
  }
}
