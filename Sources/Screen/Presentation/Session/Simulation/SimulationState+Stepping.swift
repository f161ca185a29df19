import Explanations
import Raft
import Runs
import Simulation

extension SimulationState {
  /// How far to simulate in search of the next milestone: many election timeouts, but few enough events to feel instant.
  private static let eventCountToMilestoneMax: Int = 500
  private static let stepCountMax: Int = 10_000
  static let waitingForCluster: [ScreenAction] = [.pause, .inform("This is the latest event. Waiting for the cluster.")]

  mutating func stepForward(times: Int) -> [ScreenAction] {
    var feedback: [ScreenAction] = []
    for _ in 0..<min(times, Self.stepCountMax) {
      if run.isAtLiveHead { return Self.waitingForCluster }
      if isBeforeUndoneAction { leaveUndoneAction() }
      let isNew = run.isAtHead
      let record = run.stepForward()
      if let violation = record.violations.first { return ScreenAction.stopping(at: violation) }
      if run.isAtWatchHit { return watchStop(after: record.number - 1) }
      if isNew { feedback = [.echo(":\(Command(for: record.input))")] }
    }
    return feedback
  }

  /// Simulates new events until `count` milestones have occurred, or until none is in sight.
  mutating func simulate(milestones count: Int) -> [ScreenAction] {
    if run.isAtLiveHead { return Self.waitingForCluster }
    var feedback: [ScreenAction] = []
    for _ in 0..<count {
      let start = run.cursor
      guard let record = run.stepToMilestone(eventCountMax: Self.eventCountToMilestoneMax) else { return drain(since: start) }
      if let violation = record.violations.first { return ScreenAction.stopping(at: violation) }
      if run.isAtWatchHit { return watchStop(after: start) }
      feedback = [.echo(":step \(run.cursor - start)")]
    }
    return feedback
  }

  /// Delivers the messages that follow a commit. They lead to no milestone, but the cluster is not idle until they have arrived.
  private mutating func drain(since start: Int) -> [ScreenAction] {
    while run.cursor - start < Self.eventCountToMilestoneMax && run.nextStepInput() != .tick(nil) {
      run.stepForward()
      if run.isAtWatchHit { return watchStop(after: start) }
    }
    return [run.cursor > start ? .echo(":step \(run.cursor - start)") : .inform(standstillText)]
  }

  /// Moves along the branch towards an event. Returns nil unless the watched condition has stopped that.
  mutating func stopAtWatch(onWayTo event: Int) -> [ScreenAction]? {
    guard run.watched != nil else { return nil }
    let start = run.cursor
    run.advance(to: event)
    return run.watchHit(after: start) == nil ? nil : [.followCursor] + watchStop(after: start)
  }

  /// Says why no milestone lies ahead.
  var standstillText: String {
    if run.cluster.isSettled && !run.cluster.hasOpenRequests {
      return "The cluster is idle. Press \(keys.name(of: .propose)) to propose a value."
    }
    let state = run.cluster.isQuorumAlive ? "Nothing changes in the next \(Self.eventCountToMilestoneMax) events" : "There is no quorum"
    return "\(state). Press \(keys.name(of: .whyNot)) to see what is missing."
  }

  /// Goes to the end of the branch. From the end of a simulated branch of a live cluster, returns to the cluster.
  mutating func goToEnd() -> [ScreenAction] {
    guard run.isLive, run.branch != 0, run.isAtHead else { return [.go(to: Bookmark(branch: run.branch, event: run.eventCount))] }
    run.checkout(0)
    return [.inform("Returned to the live cluster. Press \(keys.name(of: .branches)) to list simulated branches.")]
  }

  /// Goes back to just before the user's last action. Letting time pass does not count as one, and neither does a talk's script.
  mutating func undo() -> [ScreenAction] {
    if let actions = undoEdit() { return actions }
    let watch = Command.watch(run.watched)
    if run.undoWatch() {
      undoneWatches.append((watch, undone.count))
      return [.inform("Undid :\(watch). Press \(keys.name(of: .redo)) to redo.")]
    }
    if let revision = run.revisionToUndo {
      undone.append(run.bookmark)
      run.go(to: revision.origin)
      return [.inform("Undid :\(revision.command). Press \(keys.name(of: .redo)) to redo.")]
    }
    var event = run.cursor
    let scripted = scriptedEventCount
    while event > scripted, run.input(of: event)?.isIntervention != true { event -= 1 }
    if scriptEnd != nil && event <= scripted { return undoTime(backTo: event) }
    guard event > 0, !history.isOpening(event, in: run), let input = run.input(of: event) else {
      let recorded = "Events from real nodes cannot be undone. Press \(keys.name(of: .back)) to step back."
      return [.problem(run.settings.isRecorded ? recorded : "Nothing to undo.")]
    }
    let action = history.entry(containing: event, in: run)
    let eventCount = action.end.event - action.start
    let severalEvents = action.command.map { ":" + $0 } ?? "your last action (\(eventCount) events)"
    let name = eventCount == 1 ? ":\(Command(for: input))" : severalEvents
    undone.append(action.end)
    run.seek(to: action.start)
    shortenScript()
    return [.inform("Undid \(name). Press \(keys.name(of: .redo)) to redo.")]
  }

  /// Takes back a detour in which only time has passed.
  private mutating func undoTime(backTo event: Int) -> [ScreenAction] {
    guard event < run.cursor else { return [.inform("Nothing to undo: the earlier commands belong to the script.")] }
    undone.append(run.bookmark)
    run.seek(to: event)
    shortenScript()
    return [.clearNotice]
  }

  mutating func redo() -> [ScreenAction] {
    if let actions = redoEdit() { return actions }
    if undoneWatches.last?.placeCount == undone.count, let command = undoneWatches.popLast()?.command {
      return perform("\(command)") { run throws(CommandFailure) in try run.perform(command) }
    }
    guard let place = undone.popLast() else { return [.problem("Nothing to redo.")] }
    return [.clearNotice, .go(to: place)]
  }
}
