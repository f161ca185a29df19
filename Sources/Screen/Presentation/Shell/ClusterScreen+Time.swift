import ClusterViewBuilder
import Lessons
import Narration
import Races
import Raft
import RaftRecording
import Runs
import Simulation
import Traces

// What moves the cursor besides keys: the executable and the clock.
extension ClusterScreen {
  /// Moves to an event of the current branch or run.
  package mutating func seek(to event: Int) { perform(session.seek(to: event)) }

  /// Goes to the first event that violated an invariant and explains it.
  package mutating func explainViolation() {
    guard let event = simulatedRun?.cluster.violations.first?.event else { return }
    perform(session.seek(to: event) + [.main(.why)])
  }

  package mutating func autoplay(_ isOn: Bool) { perform(session.autoplay(isOn)) }

  /// The time until the next automatic update, in milliseconds, or nil if the screen is idle.
  package var wakeAfterMilliseconds: Int? {
    if let timedDialog { return stack[timedDialog].wakeAfterMilliseconds }
    if !showsRun { return frontMode?.wakeAfterMilliseconds(in: session) }
    if isFilmMoving { return openingFilm?.wakeAfterMilliseconds(surroundings) }
    if isComparing { return 1 }
    return panes.views.wakeAfterMilliseconds ?? session.playback.wakeAfterMilliseconds(of: session.run, surroundings)
  }

  /// Advances playback and animations, and returns whether the screen needs to be redrawn.
  package mutating func elapse(milliseconds: Int) -> Bool {
    if let timedDialog {
      defer { finishWork(at: timedDialog) }
      return stack[timedDialog].elapse(milliseconds: milliseconds)
    }
    if !showsRun, let position = frontPosition { return modes.all[position].elapse(milliseconds: milliseconds, in: &session) }
    if isFilmMoving {
      let around = surroundings
      return openingFilm?.elapse(milliseconds: milliseconds, around) == true
    }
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

  private var isFilmMoving: Bool { showsOpeningFilm && isAnimationEnabled }

  private var isComparing: Bool { cache.showsSummary && !cache.backgroundRace.isComplete }

  private var timedDialog: Int? { stack.lastIndex { $0.wakeAfterMilliseconds != nil } }

  private var surroundings: Playback.Surroundings {
    let hasPages = rules.page != nil
    let isTurningPages = hasPages && session.playback.autoplay.isRunning
    return Playback.Surroundings(
      keys: keyMap, hasOverlay: isTurningPages ? hasDialogOrView : isCovered, turnsPages: hasPages,
      showsCountdown: session.presenter.viewer.showsPressedKeys, showsHeadline: !traits.showsPage)
  }

  private mutating func finishWork(at position: Int) {
    guard let result = stack[position].result else { return }
    input.refusal = nil
    supervising { screen in
      // The user may be in the middle of a line.
      var prompt = screen.stack.last?.unwrapped(as: PromptOverlay.self)
      prompt?.problem = nil
      screen.stack.removeSubrange(position...)
      screen.perform(result)
      if let prompt { screen.stack.append(AnyDialog(prompt)) }
    }
  }
}
