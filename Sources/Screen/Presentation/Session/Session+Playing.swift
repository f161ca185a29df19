import Runs
import Simulation

extension Session {
  mutating func elapse(milliseconds: Int, _ around: Playback.Surroundings) -> Playback.Update {
    let simulated = content.simulation?.lend { playback.elapse(milliseconds: milliseconds, in: &$0.run, around) }
    return simulated ?? playback.elapse(milliseconds: milliseconds, replaying: source, around)
  }

  /// Starts or stops autoplay. At the end of a run or a talk, it begins again.
  ///
  /// - Parameter reader: The open lesson or talk, whose pages autoplay turns.
  mutating func autoplay(_ isOn: Bool, reader: LessonReader?) -> [ScreenAction] {
    playback.play.isPlaying = false
    playback.autoplay = Autoplay()
    guard isOn else { return [.inform("autoplay is off")] }
    if reader?.attempt != nil { return [.problem("An exercise has no recorded events to play.")] }
    if !isLesson && source.eventCount == 0 { return [.problem("there are no events to play; :open NAME opens a scenario")] }
    var rewinding: [ScreenAction] = []
    if reader == nil && cursor == source.eventCount { rewinding = seek(to: 0) }
    if let reader, reader.isTalk, reader.isLastPage { rewinding = [.read(.page(0))] }
    return rewinding + [.resumeAutoplay, Playback.autoplayNotice(keys), .showNewest]
  }

  mutating func resumeAutoplay() -> [ScreenAction] {
    playback.autoplay.isOn = true
    guard isReadOnly else { return [.read(.resume)] }
    playback.wait(source.autoplayStep)
    return []
  }

  mutating func playOrPause() -> [ScreenAction] {
    let isFollowing = !playback.play.isPlaying && !playback.autoplay.isOn && run?.isAtLiveHead == true
    let keyMap = preferences.keyMap
    if isFollowing, let actions = live?.togglePause(keyMap) { return actions }
    let feedback = playback.togglePlaying(keys)
    if playback.play.isPlaying { content.simulation?.leaveUndoneAction() }
    return playback.autoplay.isRunning ? [.resumeAutoplay, feedback] : [feedback]
  }

  /// Moves through a lesson or a talk. A move by the user also pauses autoplay, and leaves the other panes.
  mutating func read(_ step: LessonNavigation, with reader: inout LessonReader) -> [ScreenAction] {
    selection.isChosen = false
    let isAnimated = playback.isAnimated
    let actions = withRun { reader.navigate(step, in: &$0, isAnimated: isAnimated) }
    if step == .autoplay || step == .resume { return actions }
    return [.pauseAutoplay, .focus(reader.isTalk ? .cluster : .lesson)] + actions
  }

  /// Calls `step`. If that takes a single step or a wave, animates the deliveries.
  mutating func animating(isWave: Bool, _ step: (inout Session) -> [ScreenAction]) -> [ScreenAction] {
    guard playback.isMovingPicture, !playback.play.isPlaying, let before = run else { return step(&self) }
    let time = playback.shownTime(at: before.bookmark) ?? before.cluster.time
    let actions = step(&self)
    guard cursor > before.cursor, let record = run?.record(of: cursor) else { return actions }
    if isWave {
      playback.motion = Motion(waveAfter: before, from: time, endingWith: record)
    } else if cursor == before.cursor + 1 {
      playback.motion = Motion(before: before, from: time, record)
    }
    return actions
  }
}
