import Raft
import Runs
import Simulation

/// A race between a fast-track cluster and a classic cluster that can be rewound, and repeated with the same or different ``RaceOptions``.
///
/// It starts just before the first proposal of the run that it is made from. The rest of that run, and the user's commands, are its steps.
package struct RepeatableRace: Sendable {
  private struct Step: Sendable {
    var command: Command
    /// Set if the step comes from the original run.
    var original: RaceInput?
    /// The time since the previous step, in microseconds.
    var gap: UInt64
    /// Whether the clusters were idle before the step. If so, a replay waits for both to become idle, which may take longer with different
    /// network settings.
    var followedIdle: Bool
    /// Whether a fault follows while the step is under way. It has to catch both clusters at the same stage.
    var isInterrupted: Bool = false
  }

  private struct Checkpoint: Sendable {
    let race: Race
    let stepCount: Int
    let stepTime: UInt64
  }

  /// How long to wait for the next message in a race that makes no progress.
  private static let idleEventCountMax: Int = 2000
  /// This many steps take a few tens of milliseconds.
  private static let stepsPerSlice: Int = 50
  /// A jump of up to this many steps is over too soon to show its progress.
  private static let instantStepCountMax: Int = 100

  package private(set) var race: Race
  package private(set) var options: RaceOptions
  /// The number of the original run's inputs that the race cannot repeat.
  package private(set) var omissionCount: Int = 0
  /// The run that the race was made from.
  package let origin: Run
  /// The same at the end of its branch.
  package let finishedOrigin: Run
  /// The steps that a long jump has yet to take. ``work()`` takes some of them.
  package private(set) var backlog: Int = 0
  private var settlesAfterBacklog: Bool = false
  /// Earlier states of the race, so that stepping back need not replay it all.
  private var checkpoints: [Checkpoint] = []
  /// The number of the original run's events before its first proposal.
  private let openingCount: Int
  private var start: Race
  /// The steps that have been taken, each with the race's play count just before it.
  private var taken: [(step: Step, playCount: Int)] = []
  private var pending: ArraySlice<Step> = []
  private var lastStepTime: UInt64
  private var lastStepPlayCount: Int

  package init(replaying run: Run, comparesAllModes: Bool = true) {
    origin = run
    options = RaceOptions(for: run.settings)
    options.comparesAllModes = comparesAllModes
    var end = run
    end.seek(to: end.eventCount)
    finishedOrigin = end
    let inputs = RaceInput.all(in: end, through: end.eventCount)
    omissionCount = inputs.count { $0.isOmitted }
    let repeated = inputs.drop { !$0.isProposal }.filter { !$0.isOmitted }
    openingCount = repeated.first.map { $0.event - 1 } ?? run.eventCount
    start = Race(replaying: run, options: options, eventCount: openingCount)
    race = start
    lastStepTime = start.time
    lastStepPlayCount = start.playCount
    var previous = end.hasManyRequests() ? start.time : repeated.first?.time ?? 0
    for original in repeated {
      if !original.isProposal && !original.followedIdle { pending[pending.endIndex - 1].isInterrupted = true }
      let gap = original.time - min(previous, original.time)
      pending.append(Step(command: Command(for: original.input), original: original, gap: gap, followedIdle: original.followedIdle))
      previous = original.time
    }
  }

  /// Whether the race has no proposals and no steps are waiting.
  package var isEmpty: Bool { pending.isEmpty && race.proposalCount == 0 }
  package var proposalCount: Int { race.proposalCount }
  package var hasPendingSteps: Bool { !pending.isEmpty }

  /// The node of the first of the original run's proposals that is still to be repeated.
  package var nextProposer: NodeID? { pending.lazy.compactMap { $0.original?.proposer }.first }
  /// Whether all steps have been taken and both clusters are idle.
  package var isFinished: Bool { pending.isEmpty && race.isFinished }
  /// The simulated time of whatever ``playForward()`` does next, in microseconds.
  package var nextDue: UInt64 { isStepDue ? race.time : race.nextDue }

  var isOver: Bool { backlog == 0 && race.isOver }

  /// The race with its results. While the lanes rest, it includes what the other modes have yet to finish.
  package var outcome: Race {
    let isResting = pending.first.map { waitsForIdle($0) && race.isAtRest } ?? isOver
    var outcome = race
    if isResting { outcome.settleHiddenLanes() }
    return outcome
  }

  private var isStepDue: Bool { pending.first.map { race.time >= lastStepTime + $0.gap && (!waitsForIdle($0) || race.isAtRest) } ?? false }

  /// On the run's own network, many requests are repeated at their exact times, so that the same ones collide.
  private func keepsTime(_ step: Step) -> Bool { step.original != nil && options.network == nil && finishedOrigin.hasManyRequests() }

  private func waitsForIdle(_ step: Step) -> Bool { step.followedIdle && !keepsTime(step) }

  /// Runs a command in both clusters now. The steps that are waiting follow it.
  package mutating func perform(_ command: Command) throws(CommandFailure) {
    let step = Step(command: command, gap: race.time - min(lastStepTime, race.time), followedIdle: race.isAtRest)
    let playCount: Int = race.playCount
    var next: Race = race
    try next.perform(command)
    race = next
    if !pending.isEmpty { pending[pending.startIndex].gap -= min(pending[pending.startIndex].gap, step.gap) }
    note(step, playCount: playCount)
  }

  /// Takes the next step if it is due. Otherwise, applies the next event.
  ///
  /// - Returns: The step's command, or nil if no step was due.
  package mutating func playForward() -> Command? {
    guard isStepDue else {
      race.playForward()
      return nil
    }
    take(pending.removeFirst())
    return taken.last?.step.command
  }

  /// Plays until the messages in flight in both clusters have arrived. If there are none, plays until there are, or all is over.
  package mutating func playWave() {
    let wave = [race.fast, race.classic].map { $0.cluster.network.sentCount }
    func isMoving(sentUpTo numbers: [MessageNumber]) -> Bool {
      zip([race.fast.cluster, race.classic.cluster], numbers).contains { cluster, last in
        cluster.network.messages.contains { $0.number <= last && !$0.isHeartbeat && cluster.network.status(of: $0) == .inFlight }
      }
    }
    guard isMoving(sentUpTo: wave) else {
      for _ in 0..<Self.idleEventCountMax where !isFinished && !isMoving(sentUpTo: [.max, .max]) { _ = playForward() }
      return
    }
    while isMoving(sentUpTo: wave) { _ = playForward() }
  }

  /// Undoes the last event or step by replaying the race from a checkpoint.
  package mutating func stepBack() {
    var steps: [(step: Step, playCount: Int)] = taken
    var target: Int = race.playCount - 1
    if race.playCount == lastStepPlayCount {
      guard let last = steps.popLast() else { return }
      pending.insert(last.step, at: pending.startIndex)
      target = last.playCount
    }
    restart(keepingSteps: steps.count)
    for (step, playCount) in steps.dropFirst(taken.count) {
      while race.playCount < playCount { race.playForward() }
      take(step)
    }
    while race.playCount < target { race.playForward() }
  }

  /// Takes the next step, if any, and those that interrupted it, and then runs both clusters until they are idle.
  package mutating func settle() {
    jump(over: 1 + interruptionCount(after: 1), thenSettling: true)
  }

  /// Takes the steps up to the original run's cursor, and runs both clusters until they are idle.
  package mutating func catchUp() {
    let count = pending.prefix { $0.original?.event ?? .max <= origin.cursor }.count
    // A crash that interrupted the last proposal belongs to its result.
    jump(over: count + interruptionCount(after: count), thenSettling: true)
  }

  private func interruptionCount(after count: Int) -> Int { pending.dropFirst(count).prefix { !$0.followedIdle }.count }

  /// Takes all remaining steps, unless they are too many to take at once.
  package mutating func skipToLastStep() {
    if pending.count <= Self.instantStepCountMax { jump(over: pending.count, thenSettling: false) }
  }

  /// Starts a jump to the end of the race.
  package mutating func jumpToEnd() { jump(over: pending.count, thenSettling: true) }

  private mutating func jump(over stepCount: Int, thenSettling settles: Bool) {
    backlog = stepCount
    settlesAfterBacklog = settles
    work()
    while backlog > 0 && stepCount <= Self.instantStepCountMax { work() }
  }

  /// Goes on with a long jump, briefly enough for a caller to show progress and read keys.
  package mutating func work() {
    for _ in 0..<min(backlog, Self.stepsPerSlice) {
      backlog -= 1
      skipToNextStep()
    }
    guard backlog == 0 && settlesAfterBacklog else { return }
    race.settle()
    while pending.isEmpty && !race.isOver { race.playForward() }
  }

  package mutating func abandonJump() { backlog = 0 }

  /// A proposal's place among the requests of the original run.
  package func originalPosition(of row: RaceRow) -> Int? {
    row.originalEvent.flatMap { event in finishedOrigin.cluster.requestHistory.records.firstIndex { $0.event == event } }
  }

  /// The proposals that are still to be repeated.
  package var pendingProposalCount: Int { pending.count { $0.original?.isProposal == true } }

  /// Goes back to before the first proposal. Playing forward repeats the steps.
  package mutating func rewind() {
    pending = ArraySlice(taken.map { $0.step } + Array(pending))
    restart()
  }

  /// Changes the options and repeats the steps that had been taken. If both clusters were idle, the replay runs until they are again.
  package mutating func change(_ change: (inout RaceOptions) -> Void) {
    let wasIdle = backlog > 0 ? settlesAfterBacklog : race.isAtRest
    let stepCount = taken.count + backlog
    change(&options)
    start = Race(replaying: origin, options: options, eventCount: openingCount)
    rewind()
    jump(over: stepCount, thenSettling: wasIdle)
  }

  /// What a switch leads to: the mode that the run does not have, and from there back to the run's own settings.
  package var otherRules: RaceOptions.Rules? {
    guard options.rules == nil else { return nil }
    return origin.settings.options.isRecommended ? .paper : .recommended
  }

  package mutating func adopt(_ rules: RaceOptions.Rules?) {
    let settings = origin.settings
    change { $0.adopt(rules, over: settings) }
  }

  /// Goes back to the last checkpoint within so many steps, or to the start.
  private mutating func restart(keepingSteps count: Int = 0) {
    checkpoints.removeAll { $0.stepCount > count }
    taken = Array(taken.prefix(checkpoints.last?.stepCount ?? 0))
    race = checkpoints.last?.race ?? start
    lastStepTime = checkpoints.last?.stepTime ?? start.time
    lastStepPlayCount = race.playCount
    backlog = 0
  }

  private mutating func skipToNextStep() {
    guard let step = pending.first else { return }
    if !keepsTime(step) { race.play(until: lastStepTime + step.gap) }
    if waitsForIdle(step) { race.settle() }
    take(pending.removeFirst())
  }

  private mutating func take(_ step: Step) {
    let time = lastStepTime + step.gap
    if keepsTime(step) && time > 0 { race.play(until: time - 1) }
    let playCount: Int = race.playCount
    if let original = step.original, keepsTime(step) {
      race.transfer(original, at: time)
    } else if let original = step.original {
      race.play(until: race.time)
      if step.isInterrupted && waitsForIdle(step) { race.alignClocks() }
      if waitsForIdle(step) { race.settleHiddenLanes() }
      if original.isProposal { race.lineUp() }
      race.transfer(original)
    } else {
      // A command may no longer apply, such as restarting a node that is running.
      try? race.perform(step.command)
    }
    note(step, playCount: playCount)
  }

  private mutating func note(_ step: Step, playCount: Int) {
    taken.append((step, playCount))
    lastStepTime = max(race.time, keepsTime(step) ? lastStepTime + step.gap : 0)
    lastStepPlayCount = race.playCount
    guard taken.count % Self.stepsPerSlice == 0 else { return }
    let end = taken.count + backlog
    checkpoints.removeAll { !Self.keepsCheckpoint(after: $0.stepCount, of: end) }
    guard Self.keepsCheckpoint(after: taken.count, of: end) else { return }
    checkpoints.append(Checkpoint(race: race, stepCount: taken.count, stepTime: lastStepTime))
  }

  /// Each checkpoint is as large as the race so far, so their spacing doubles with their distance from its end.
  private static func keepsCheckpoint(after stepCount: Int, of end: Int) -> Bool {
    var spacing = stepsPerSlice
    while 2 * spacing < end - stepCount { spacing *= 2 }
    return stepCount % spacing == 0
  }
}

extension RepeatableRace {
  package init(replaying run: Run, to position: RacePosition) {
    self.init(replaying: run)
    if options != position.options {
      options = position.options
      start = Race(replaying: run, options: options, eventCount: openingCount)
      restart()
    }
    for added in position.addedSteps {
      let place = pending.startIndex + min(added.position, pending.count)
      if place < pending.endIndex { pending[place].gap -= min(pending[place].gap, added.gap) }
      pending.insert(Step(command: added.command, gap: added.gap, followedIdle: added.followedIdle), at: place)
    }
    jump(over: min(position.takenCount, pending.count), thenSettling: position.eventCount == nil)
    guard let eventCount = position.eventCount else { return }
    while backlog > 0 { work() }
    for _ in 0..<eventCount { race.playForward() }
  }

  package var position: RacePosition {
    var position = RacePosition(options: options, takenCount: taken.count + backlog)
    for (place, step) in (taken.map { $0.step } + Array(pending)).enumerated() where step.original == nil {
      let added = RacePosition.AddedStep(position: place, gap: step.gap, followedIdle: step.followedIdle, command: step.command)
      position.addedSteps.append(added)
    }
    if backlog == 0 && !race.isFinished { position.eventCount = race.playCount - lastStepPlayCount }
    return position
  }
}
