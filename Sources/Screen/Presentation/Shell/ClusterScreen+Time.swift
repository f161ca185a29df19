import ClusterViewBuilder
import Lessons
import Narration
import Races
import Raft
import RaftRecording
import Runs
import Simulation
import Traces

// What moves the cursor besides keys: the executable, the clock, and events from outside.
extension ClusterScreen {
  /// Moves to an event of the current branch or run.
  package mutating func seek(to event: Int) { perform(session.seek(to: event)) }

  /// Moves to an event. In a lesson, also turns to the page that the event belongs to.
  package mutating func show(event: Int) {
    guard let position = lesson?.reader.position(ofEvent: event) else { return seek(to: event) }
    show(stop: position)
    if event != cursor { dispatch(.go(to: Bookmark(branch: 0, event: event))) }
  }

  /// Goes to the first event that violated an invariant and explains it.
  package mutating func explainViolation() {
    guard let event = simulatedRun?.cluster.violations.first?.event else { return }
    perform(session.seek(to: event) + [.main(.why)])
  }

  package mutating func autoplay(_ isOn: Bool) { perform(session.autoplay(isOn, reader: reader)) }

  /// The time until the next automatic update, in milliseconds, or nil if the screen is idle.
  package var wakeAfterMilliseconds: Int? {
    if let timedDialog { return stack[timedDialog].wakeAfterMilliseconds }
    if let race { return race.wakeAfterMilliseconds(session.playback) }
    if isComparing { return 1 }
    return panes.views.wakeAfterMilliseconds ?? session.playback.wakeAfterMilliseconds(of: session.run, surroundings)
  }

  /// Advances playback and animations, and returns whether the screen needs to be redrawn.
  package mutating func elapse(milliseconds: Int) -> Bool {
    if let timedDialog {
      defer { finishWork(at: timedDialog) }
      return stack[timedDialog].elapse(milliseconds: milliseconds)
    }
    if let needsRedraw = race?.elapse(milliseconds: milliseconds, in: &session) { return needsRedraw }
    if panes.views.wakeAfterMilliseconds != nil { return panes.views.elapse(milliseconds: milliseconds) }
    let hasCompared = isComparing
    if hasCompared, let run = session.run { cache.backgroundRace.work(on: run) }
    return supervising { screen in
      let update = screen.session.elapse(milliseconds: milliseconds, screen.surroundings)
      screen.perform(update.actions)
      if update.needsRedraw { screen.panes.revalidateSelection(in: &screen.session) }
      return update.needsRedraw || hasCompared
    }
  }

  /// On a stage, an action plays on to its result.
  mutating func playOn() {
    guard traits.playsOn, let run = session.run, run.input(of: cursor)?.isIntervention == true else { return }
    session.playback.playSequel(in: run)
  }

  private var isComparing: Bool { cache.showsSummary && !cache.backgroundRace.isComplete }

  private var timedDialog: Int? { stack.lastIndex { $0.wakeAfterMilliseconds != nil } }

  private var surroundings: Playback.Surroundings {
    let turnsPages = reader != nil && session.playback.autoplay.isRunning
    return Playback.Surroundings(
      keys: keyMap, hasOverlay: turnsPages ? hasDialogOrView : isCovered, hasLesson: reader != nil,
      showsCountdown: session.presenter.viewer.showsPressedKeys)
  }

  private mutating func finishWork(at position: Int) {
    guard let result = stack[position].result else { return }
    input.refusal = nil
    supervising { screen in
      screen.stack.removeSubrange(position...)
      screen.perform(result)
    }
  }

  /// Appends new events from a live cluster, and returns whether the screen needs to be redrawn.
  package mutating func follow(_ steps: [RecordedStep], _ state: LiveState) -> Bool {
    let textBefore = session.liveText
    let start = session.bookmark
    let actions = session.follow(steps, state, hasDialog: stack.contains { $0.unwrapped(as: PromptOverlay.self) == nil })
    perform(actions)
    if session.bookmark != start, let run = session.run { session.playback.news.follow(from: start, in: run) }
    let hasChanged = !steps.isEmpty || !actions.isEmpty
    if hasChanged { dispatch(.followCursor) }
    return hasChanged || session.liveText != textBefore
  }

  /// Records that the real nodes have accepted a command.
  package mutating func faultApplied(_ fault: FaultCommand) {
    guard let state = session.live?.state else { return }
    session.live?.faults.note(fault)
    _ = follow([RecordedStep(node: fault.nodes.first ?? session.selection.node, time: 0, event: fault.event)], state)
    dispatch(.echo(":\(fault.shownText)   applied to the live cluster"))
  }

  /// Appends the next batch of events while long recordings are being loaded.
  package mutating func readMore(_ steps: [RecordedStep], isAtEnd: Bool) { perform(session.readMore(steps, isAtEnd: isAtEnd)) }

  /// Replaces a trace's runs after more input has been read. An empty list keeps the runs.
  package mutating func update(_ runs: [TraceRun], isLive: Bool) {
    clearCaches()
    perform(session.update(runs, isLive: isLive))
  }
}
